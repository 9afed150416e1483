package io.rialto.node.health;

import io.rialto.proto.cluster.HostFigures;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The computer's temperature: of all sensors the one that is closest to its own bound, since a disk
 * is hot where a processor is cool. Virtual machines and containers mostly have none.
 */
final class Sensors {

  private static final double MILLIDEGREES = 1_000;

  /** For a sensor that does not say how hot it may get. */
  private static final double USUAL_BOUND = 95;

  /** Sensors that are not connected tell such temperatures. */
  private static final double COLDEST = -40;

  private static final double HOTTEST = 150;

  private final Path root;

  Sensors(Path root) {
    this.root = root;
  }

  private record Reading(double celsius, double bound) {
    double below() {
      return bound - celsius;
    }
  }

  void read(HostFigures.Builder figures) {
    List<Reading> readings = new ArrayList<>();
    for (Path chip : below("sys/class/hwmon", "hwmon*")) {
      for (Path input : matching(chip, "temp*_input")) {
        String sensor = input.getFileName().toString().replace("_input", "");
        reading(input, chip.resolve(sensor + "_crit")).ifPresent(readings::add);
      }
    }
    for (Path zone : below("sys/class/thermal", "thermal_zone*")) {
      reading(zone.resolve("temp"), criticalTrip(zone)).ifPresent(readings::add);
    }
    readings.stream()
        .min(Comparator.comparingDouble(Reading::below))
        .ifPresent(
            closest ->
                figures
                    .setTemperatureCelsius(closest.celsius())
                    .setTemperatureMaxCelsius(closest.bound()));
  }

  private static Path criticalTrip(Path zone) {
    return matching(zone, "trip_point_*_type").stream()
        .filter(type -> TextFile.lines(type).contains("critical"))
        .findFirst()
        .map(type -> type.resolveSibling(type.getFileName().toString().replace("_type", "_temp")))
        .orElse(zone.resolve("no_critical_trip_point"));
  }

  private static Optional<Reading> reading(Path temperature, Path bound) {
    return celsius(temperature)
        .map(now -> new Reading(now, celsius(bound).filter(most -> most > 0).orElse(USUAL_BOUND)));
  }

  private static Optional<Double> celsius(Path file) {
    return TextFile.number(file)
        .map(millidegrees -> millidegrees / MILLIDEGREES)
        .filter(degrees -> degrees > COLDEST && degrees < HOTTEST);
  }

  private List<Path> below(String directory, String names) {
    return matching(root.resolve(directory), names);
  }

  private static List<Path> matching(Path directory, String names) {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, names)) {
      paths.forEach(found::add);
    } catch (IOException none) {
      return List.of();
    }
    return List.copyOf(found);
  }
}
