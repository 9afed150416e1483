package io.rialto.node.inspect;

import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.offline.Checkpoint;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.StoreException;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the calls of a log that a given jar is not known to have applied. */
final class OtherJars {

  private OtherJars() {}

  /** From the first such call in a range to the last; empty if there is none. */
  static Optional<Range> callsIn(History history, Range range, String digest, Path work)
      throws IOException {
    NavigableMap<Long, String> changes = new TreeMap<>();
    List<Long> calls = new ArrayList<>();
    history
        .log()
        .forEach(
            0,
            history.lastIndex(),
            stored -> {
              LogEntry entry = EntryText.parsed(stored).orElse(LogEntry.getDefaultInstance());
              if (entry.getJarPart().getLast()) {
                changes.put(stored.index(), entry.getJarPart().getDigest());
              }
              if (range.contains(stored.index()) && hasCall(entry)) {
                calls.add(stored.index());
              }
            });
    history.takeovers().all().forEach(jar -> changes.put(jar.logIndex(), jar.digest()));
    changes.put(
        0L, firstJar(history, changes.isEmpty() ? Long.MAX_VALUE : changes.firstKey(), work));
    if (changes.size() == 1 && changes.get(0L).isEmpty()) {
      // Before storage format 6, only the user knows the jar.
      return Optional.empty();
    }
    calls.removeIf(index -> changes.floorEntry(index).getValue().equals(digest));
    return calls.isEmpty()
        ? Optional.empty()
        : Optional.of(new Range(calls.get(0), calls.get(calls.size() - 1)));
  }

  private static boolean hasCall(LogEntry entry) {
    return entry.getOperationsList().stream()
        .anyMatch(
            operation ->
                operation.getSessionCommand().getCommand().hasCall()
                    || operation.getRequestCommand().getCommand().hasCall());
  }

  /** The digest of the jar before the log's first change; empty if no checkpoint tells. */
  private static String firstJar(History history, long changeIndex, Path work) {
    for (Checkpoint checkpoint : history.checkpoints()) {
      if (checkpoint.index() < changeIndex) {
        try {
          return CheckpointMark.read(checkpoint.layOut(work), StoredCode::digestIn);
        } catch (IOException | StoreException e) {
          history.discard(checkpoint, e);
        }
      }
    }
    return "";
  }
}
