package io.rialto.chaos.experiments.figures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/**
 * What was measured, where and when.
 *
 * @param build the output of {@code rialto --version}, which names the commit
 * @param trained whether the nodes started with the output of {@code rialto train}
 * @param date in UTC
 */
public record Provenance(
    String build, int jdkMajor, String jdk, String cpu, int cores, boolean trained, String date) {

  private static final Path CPU_INFO = Path.of("/proc/cpuinfo");
  private static final Pattern MODEL = Pattern.compile("(?m)^model name\\s*: (.+)$");

  /** Whether both name the same committed code in the same environment, on whatever day. */
  boolean isComparableTo(Provenance other) {
    return !build.contains("-dirty")
        && other.equals(new Provenance(build, jdkMajor, jdk, cpu, cores, trained, other.date));
  }

  /** Of this JVM and host, today. */
  public static Provenance here(String build, boolean trained) throws IOException {
    String cpu =
        MODEL
            .matcher(Files.exists(CPU_INFO) ? Files.readString(CPU_INFO) : "")
            .results()
            .map(model -> model.group(1))
            .findFirst()
            .orElse(System.getProperty("os.arch"));
    return new Provenance(
        build,
        Runtime.version().feature(),
        System.getProperty("java.version"),
        cpu,
        Runtime.getRuntime().availableProcessors(),
        trained,
        LocalDate.now(ZoneOffset.UTC).toString());
  }
}
