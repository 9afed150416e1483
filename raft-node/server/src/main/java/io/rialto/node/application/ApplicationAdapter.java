package io.rialto.node.application;

import com.google.protobuf.ByteString;
import io.grpc.ServerMethodDefinition;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.access.Identity;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryCap;
import io.rialto.node.sequencer.ExternalInput;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SettingGate;
import io.rialto.node.sequencer.Verdict;
import io.rialto.proto.cluster.CompareSchemasReply;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.FieldNames;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.WatchRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The half of an {@link Application} that serves clients. Any thread. */
public interface ApplicationAdapter {

  /** What a watcher does not know yet. */
  interface News {

    /** How many accounts or rows have changed. */
    int count();

    /** As {@link ApplicationAdapter#tellAll}, of these alone. */
    boolean tell(Set<String> users, WatchReplies replies);
  }

  /** Writes blocks as {@link ApplicationAdapter#dump} does, and adds field names. */
  record NamedDump(FieldNames names, BiConsumer<AuditBlock, AuditXml> writer) {}

  /** Its commands and queries as ordinary gRPC methods. Asked once. */
  DeclaredService service();

  /**
   * Parses and validates a command of a sound shape, once, and decides whether it may go on towards
   * the log. Must not block.
   */
  Verdict admit(Command command, Identity sender);

  /** Why a query's schema fingerprint does not fit the code of a view; null if it does. */
  default Refusal schemaFault(ByteString fingerprint, StateView view) {
    return null;
  }

  /** That of the jar in force in a view; empty for a built-in state machine. */
  default Optional<GetSchemaReply> schema(StateView view) {
    return Optional.empty();
  }

  /** What the state machine keeps in the heap without a bound of its own. */
  default List<HeapShare<Request>> heapShares() {
    return List.of();
  }

  /** An invalid command as earlier code may have applied it; empty if it was never valid. */
  default Optional<MachineCommand> formerlyValid(Command command) {
    return Optional.empty();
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

  /**
   * The gRPC methods that it answers itself. Each needs a row in the policy table, and is
   * authorized, forwarded and batched by that row like the node's own.
   */
  List<ServerMethodDefinition<?, ?>> methods(StateReads reads, Sequencer sequencer);

  /** Its own metrics. */
  default List<MeterBinder> metrics(Sequencer sequencer) {
    return List.of();
  }

  /** Begins the periodic work, which ends with the timer. */
  default void start(Sequencer sequencer, ScheduledExecutorService timer) {}

  /** The sequencer has stopped. */
  default void close() {}
}
