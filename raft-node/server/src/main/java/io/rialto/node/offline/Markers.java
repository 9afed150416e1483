package io.rialto.node.offline;

import io.rialto.node.directory.DamageRecord;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.raft.HashDispute;
import io.rialto.node.raft.apply.DisputeFile;
import io.rialto.node.repair.RestartRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * All markers in a stopped node's directory. Each is either damage or a note, so a tool that prints
 * both misses none.
 *
 * @param damage from those that say that data is lost or corrupt
 * @param notes what the others say, by a label such as {@code diverged}
 */
public record Markers(Set<DataFile> present, List<String> damage, Map<String, String> notes) {
  static Markers in(Path directory) throws IOException {
    Set<DataFile> present = EnumSet.noneOf(DataFile.class);
    List<String> damage = new ArrayList<>();
    Map<String, String> notes = new LinkedHashMap<>();
    for (DataFile marker : DataFile.with(DataFile.Trait.MARKER)) {
      String text = DirectoryMark.of(marker, directory).reason();
      if (text == null) {
        continue;
      }
      present.add(marker);
      String label = marker.fileName().toLowerCase(Locale.ROOT).replace('_', ' ');
      switch (marker) {
        case LOG_INCOMPLETE -> damage.add("not recovered since " + text);
        case REBUILDING ->
            damage.add(
                "a rebuild is in progress, so the log may be partial. The old files are in "
                    + RestartRepair.setAside(directory));
        case DAMAGED ->
            new DamageRecord(directory)
                .summary()
                .ifPresent(known -> damage.add("the node has recorded damage: " + known));
        case DISPUTED -> notes.put(label, dispute(directory));
        default -> notes.put(label, text);
      }
    }
    return new Markers(present, damage, notes);
  }

  public boolean has(DataFile marker) {
    return present.contains(marker);
  }

  /** A damaged marker must not keep a recovery from the replica. */
  private static String dispute(Path directory) {
    try {
      return DisputeFile.in(directory).map(HashDispute::finding).orElseThrow();
    } catch (IOException damaged) {
      return damaged.getMessage();
    }
  }
}
