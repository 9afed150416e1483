package io.rialto.node.inspect;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.rialto.machine.plugin.Schema;
import io.rialto.node.inspect.Replica.State;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.offline.Checkpoint;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.offline.History.Header;
import io.rialto.node.plugged.PluggedRows;
import io.rialto.node.plugged.Rules;
import io.rialto.node.raft.ratis.StoredLog;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.trading.TradingReplies;
import io.rialto.proto.cluster.Incarnations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Prints what one replica holds. */
record ReplicaReport(Replica replica, PrintWriter out) {

  /** Replays nothing, so it works on a replica that an entry halts. */
  void summary() {
    History history = replica.history();
    Map<Checkpoint, Header> headers = history.headers(replica.work());
    replica.facts().forEach(this::line);
    line("cluster id", replica.clusterId().isEmpty() ? "unknown" : replica.clusterId());
    line(
        "incarnation",
        replica.incarnation() == 0 ? "unknown" : Incarnations.text(replica.incarnation()));
    line("state machine", replica.machine().mark().toString());
    headers.values().stream()
        .findFirst()
        .ifPresent(newest -> line("storage format", Long.toString(newest.storageFormat())));
    headers.forEach((rows, header) -> line("rows", rows.name() + ": " + text(header.applied())));
    line("log entries", History.text(history.log().ranges()));
    line("reachable", History.text(history.reachable()));
  }

  /** Throws if the log holds none of the range. */
  void log(Range range) throws IOException {
    StoredLog log = replica.history().log();
    EntryText text = replica.machine().text();
    AtomicLong next = new AtomicLong(-1);
    log.forEach(
        range.first(),
        range.last(),
        stored -> {
          long expected = next.get() < 0 ? range.first() : next.get();
          if (stored.index() > expected) {
            out.println(new Range(expected, stored.index() - 1) + "  not in this log");
          }
          text.all(stored).forEach(out::println);
          next.set(stored.index() + 1);
        });
    if (next.get() < 0) {
      throw new IOException("no such entry. The log holds " + History.text(log.ranges()));
    }
  }

  /** A warning if {@link #log} has named the fields of a call that another jar may have applied. */
  Optional<String> doubtAboutNames(Range range) throws IOException {
    if (replica.machine().jar().isEmpty()) {
      return Optional.empty();
    }
    Code jar = new Code(Files.readAllBytes(replica.machine().jar().get().path()));
    return OtherJars.callsIn(replica.history(), range, jar.digest(), replica.work())
        .map(
            calls ->
                "inspect: the field names are those of jar "
                    + jar
                    + ", and may be wrong between log indexes "
                    + calls.first()
                    + " and "
                    + calls.last()
                    + ", where another jar may have been in force. Name that jar with --machine");
  }

  void account(String user, long index) throws IOException {
    if (!replica.machine().isTrading()) {
      throw new IOException(replica.machine().mark().name() + " has no accounts: use --rows");
    }
    try (State state = open(index)) {
      Summary account = AccountReader.summary(state.rows(), user);
      if (account == null) {
        throw new IOException("there is no account " + user + " at log index " + index);
      }
      out.print(TextFormat.printer().printToString(TradingReplies.summary(account)));
    }
  }

  void rows(String prefix, List<String> namedTypes, long index) throws IOException {
    if (replica.machine().isTrading()) {
      throw new IOException("--rows is for custom state machines: use --account");
    }
    try (State state = open(index)) {
      RowTypes types =
          namedTypes.isEmpty() ? RowTypes.NONE : RowTypes.of(namedTypes, schema(state));
      new PluggedRows(state.rows())
          .scanBytes(
              prefix,
              (key, row) -> {
                out.println(RowText.key(key) + "  " + types.text(key, row));
                return true;
              });
    }
  }

  /** That of the jar in force at the state's index, which need not be the one that was named. */
  private Schema schema(State state) throws IOException {
    Optional<Code> jar = StoredCode.in(state.rows());
    if (jar.isEmpty()) {
      Path named =
          replica
              .machine()
              .jar()
              .orElseThrow(() -> new IOException("the data stores no schema: name --machine"))
              .path();
      jar = Optional.of(new Code(Files.readAllBytes(named)));
    }
    line("field names", "of jar " + jar.get() + ", for the types that --row-type names");
    return Rules.schemaOf(jar.get());
  }

  /** Checks every block of every checkpoint; the log's checksums were checked when it was read. */
  void verify() {
    for (Checkpoint checkpoint : replica.history().checkpoints()) {
      try {
        checkpoint.open(replica.work()).close();
        line("verified", checkpoint.name());
      } catch (IOException damaged) {
        replica.history().discard(checkpoint, damaged);
      }
    }
    line("log entries", History.text(replica.history().log().ranges()));
    line("reachable", History.text(replica.history().reachable()));
  }

  /** A SHA-256 of each table's rows: equal replicas have equal ones at the same index. */
  void tableChecksums(long index) throws IOException {
    try (State state = open(index)) {
      long deletedUpTo = ArchiveState.in(state.rows()).deletedUpTo();
      if (deletedUpTo > 0) {
        line("audit log", "deleted up to log index " + deletedUpTo + " by the retention period");
      }
      for (Table table : Table.values()) {
        checksum(Segments.withoutArchived(state.rows()), table);
      }
    }
  }

  private void checksum(StateReader rows, Table table) {
    MessageDigest digest = sha256();
    AtomicLong count = new AtomicLong();
    rows.scan(
        table,
        new byte[0],
        null,
        (key, value) -> {
          digest.update(ByteBuffer.allocate(8).putInt(key.length).putInt(value.length).array());
          digest.update(key);
          digest.update(value);
          count.incrementAndGet();
          return true;
        });
    if (count.get() > 0) {
      line(table.name(), HexFormat.of().formatHex(digest.digest()) + "  rows: " + count);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** Prints the damage that has been found, and returns whether there is any. */
  boolean damage() {
    replica.history().damage().forEach(fault -> line("DAMAGE", fault));
    return !replica.history().damage().isEmpty();
  }

  private State open(long index) throws IOException {
    State state = replica.at(index);
    line("log index", index + ": " + text(state.rows().applied()) + "; from " + state.origin());
    return state;
  }

  private static String text(AppliedMark mark) {
    return Instant.ofEpochMilli(mark.logTimeMillis())
        + ", hash "
        + EntryText.hash(ByteString.copyFrom(mark.hash()));
  }

  private void line(String label, String value) {
    out.printf(Locale.ROOT, "%-15s %s%n", label, value);
  }
}
