package io.rialto.node.repair;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Limits the repairs in 24 hours, across restarts: a dying disk would be rebuilt without end. */
final class RepairBudget {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final Path file;
  private final int perDay;
  private final InstantSource clock;

  RepairBudget(Path dataDirectory, int perDay, InstantSource clock) {
    file = DataFile.REPAIRS.in(dataDirectory);
    this.perDay = perDay;
    this.clock = clock;
  }

  /** Why no repair may begin; empty if one may. */
  Optional<String> objection() throws IOException {
    if (perDay == 0) {
      return Optional.of("automatic repair is switched off (--repairs-per-day 0)");
    }
    return recent().size() < perDay
        ? Optional.empty()
        : Optional.of(
            "this node has used its "
                + perDay
                + " repairs of the last 24 hours (--repairs-per-day): replace its disk");
  }

  void spend() throws IOException {
    List<String> times = new ArrayList<>(recent());
    times.add(Long.toString(clock.millis()));
    DurableFiles.write(file, String.join("\n", times) + "\n");
  }

  /** A time far in the future comes from a wrong clock, and must not block repairs until then. */
  private List<String> recent() throws IOException {
    return Files.notExists(file)
        ? List.of()
        : Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
            .filter(
                line ->
                    line.matches("\\d{1,18}")
                        && Math.abs(clock.millis() - Long.parseLong(line)) < DAY_MILLIS)
            .toList();
  }
}
