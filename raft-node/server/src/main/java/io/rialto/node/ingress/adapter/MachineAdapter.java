package io.rialto.node.ingress.adapter;

import com.google.protobuf.ByteString;
import io.rialto.node.ingress.auth.Identity;
import io.rialto.node.ingress.reads.AuditXml;
import io.rialto.node.ingress.watch.WatchReplies;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryCap;
import io.rialto.node.sequencer.ExternalInput;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SettingGate;
import io.rialto.proto.cluster.CompareSchemasReply;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.FieldNames;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.MissingPrice;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.WatchRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What a node's port does otherwise for each machine. Any thread. */
public interface MachineAdapter {

  /** What a watcher does not know yet. */
  interface News {

    /** How many accounts or rows have changed. */
    int count();

    /** As {@link MachineAdapter#tellAll}, of these alone. */
    boolean tell(Set<String> users, WatchReplies replies);
  }

  /** Writes blocks as {@link MachineAdapter#dump} does, and adds field names. */
  record NamedDump(FieldNames names, BiConsumer<AuditBlock, AuditXml> writer) {}

  /** Why a command of a sound shape is kept out of the log; null if it is not. */
  Refusal fault(Command command);

  /** Why a query's schema fingerprint does not fit the code of a view; null if it does. */
  default Refusal schemaFault(ByteString fingerprint, StateView view) {
    return null;
  }

  /** The digest of the jar that {@link #fault(Command)} checks against from now on, or empty. */
  default String jarInForce() {
    return "";
  }

  /** That of the jar in force in a view; empty for a built-in state machine. */
  default Optional<GetSchemaReply> schema(StateView view) {
    return Optional.empty();
  }

  /** What the state machine keeps in the heap without a bound of its own. */
  default List<HeapShare<Command>> heapShares() {
    return List.of();
  }

  /** An invalid command as earlier code may have applied it; empty if it was never valid. */
  default Optional<MachineCommand> formerlyValid(Command command) {
    return Optional.empty();
  }

  /** What the sender of a well-formed command is told if it is done; usually empty. */
  default String warning(Command command, Identity sender) {
    return "";
  }

  /** Why a watch is refused; empty if it is not. */
  Optional<String> fault(WatchRequest request);

  Reply reply(Result result);

  /** Answers a query; throws {@link IllegalArgumentException} if the machine has no such one. */
  QueryReply.Builder query(AskedQuery query);

  /**
   * The same for a caller who will wait: {@code awaited} may be told the key prefixes to wait for.
   */
  default QueryReply.Builder query(AskedQuery query, Consumer<List<String>> awaited) {
    return query(query);
  }

  /**
   * Completes when a query is to be answered: at once, unless it is a long poll or needs data from
   * outside.
   */
  default CompletableFuture<Prefetched> whenDue(MachineCall query, Identity asker) {
    return CompletableFuture.completedFuture(Prefetched.NOTHING);
  }

  /** Writes those of a block's events that a request asks for. */
  void dump(AuditBlock block, DumpLogRequest request, AuditXml xml);

  /** Empty unless the request asks for field names, and the plain dump lacks them. */
  default Optional<NamedDump> namedDump(StateView view, DumpLogRequest request) {
    return Optional.empty();
  }

  /** What an upgrade would break; empty if no schema is stored. Blocks while it loads jars. */
  default Optional<CompareSchemasReply> compareSchemas(StateView view) {
    return Optional.empty();
  }

  /** What has changed behind a log index; empty if that lies too far back. */
  Optional<News> newsBehind(StateView view, long index);

  /**
   * Tells a watcher of these users, or with none of all, everything; false if there was no use in
   * going on.
   */
  boolean tellAll(StateView view, Set<String> users, WatchReplies replies);

  /** Adds the state machine's part to a node's status. */
  void describe(Standing standing, NodeStatus.Builder status);

  /** The version that an upgrade reports; 0 if the storage format says it all. */
  default int version() {
    return 0;
  }

  default ExternalInput input() {
    return ExternalInput.NONE;
  }

  /** A new one, for the sequencer. */
  EntryCap newEntryCap();

  default SettingGate settings() {
    return SettingGate.OPEN;
  }

  /** Begins the periodic work, which ends with the timer. */
  default void start(Sequencer sequencer, ScheduledExecutorService timer) {}

  /** The sequencer has stopped. */
  default void close() {}

  // Every node serves trading's gRPC methods and metrics. Another state machine has nothing to show
  // there.

  default Optional<Summary> summary(StateView view, String user) {
    return Optional.empty();
  }

  /** Why a user's open orders get no prices, as far as this node knows. */
  default List<MissingPrice> missingPrices(StateView view, String user) {
    return List.of();
  }

  /** Where the event feed goes on after summaries out of this view; empty if there is none. */
  default String eventCursor(StateView view) {
    return "";
  }

  /** Visits the users who have a summary, until the visitor returns false. */
  default void users(StateView view, Predicate<String> visitor) {}

  default List<LatestQuote> priceHistory(StateView view, String symbol) {
    return List.of();
  }

  default QuoteFigures quotes() {
    return QuoteFigures.getDefaultInstance();
  }

  /** Fails with a {@link Refusal}. */
  default CompletableFuture<Void> switchToExchangeSymbols(Sequencer sequencer) {
    return CompletableFuture.failedFuture(
        new RefusedException(Refusal.invalid("a custom state machine has no stock symbols")));
  }
}
