package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaRuntimeTest {

  @Test
  void givenOptionsComeLast() {
    assertThat(nodeCommand(List.of("-XX:TieredStopAtLevel=1")))
        .anyMatch(word -> word.endsWith("server.flags"))
        .endsWith("-XX:TieredStopAtLevel=1", "-jar", "node.jar");
  }

  @ParameterizedTest
  @CsvSource({
    "-Da=b, true",
    "-Xmx1g, true",
    "-Xmx1073741824, true",
    "-Xmx1025M, false",
    "-Xmx2g, false",
    "-Xmx2g -Xmx600m, true",
    "-Xmx2g -XX:+UseSerialGC, true",
    "-XX:+UseMaximumCompactionOnSystemGC, true",
    "-XX:+UseZGC, false"
  })
  void theSerialCollectorIsForSmallHeapsUnlessOneIsNamed(String options, boolean isSerial) {
    List<String> command = nodeCommand(List.of(options.split(" ")));

    assertThat(command.contains("-XX:+UseSerialGC")).isEqualTo(isSerial);
    assertThat(command.contains("-XX:NewRatio=1")).isEqualTo(isSerial);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 4, -Da=b, true",
    "true, 1, -Xmx2g, true",
    "true, 5, -Da=b, false",
    "false, 2, -Da=b, false",
    "true, 2, -XX:TieredStopAtLevel=4, false",
    "true, 2, -XX:+TieredCompilation, false",
    "true, 2, -XX:-TieredCompilation, false",
    "true, 2, -XX:CompilationMode=high-only, false"
  })
  void fewCoresGetC1AloneUnlessCompilersAreNamed(
      boolean prefersC1, int cores, String option, boolean isC1) {
    List<String> flags = JavaRuntime.compilers(prefersC1, cores, List.of(option));

    assertThat(flags.contains("-XX:TieredStopAtLevel=1")).isEqualTo(isC1);
    assertThat(flags.isEmpty()).isEqualTo(!isC1);
  }

  @Test
  void theNodesOfAPlainPlanHaveBothCompilers() {
    assertThat(nodeCommand(List.of())).noneMatch(word -> word.startsWith("-XX:Tier"));
  }

  private static List<String> nodeCommand(List<String> options) {
    return new JavaRuntime("java", Path.of("root"), options)
        .nodeCommand(NodeRuntime.ofMinutes(List.of()), Path.of("node.jar"));
  }

  @Test
  void aSubcommandsOptionsReachTheProgramThatDoesItsWork() {
    List<String> command =
        new JavaRuntime("java", Path.of("root"), List.of())
            .nodeCommand(NodeRuntime.lasting(), Path.of("node.jar"), "Main");

    JavaRuntime.addOptions(command, List.of("-Xmx128m", "-XX:+UseG1GC"));

    assertThat(command)
        .endsWith("-Xmx128m", "-XX:+UseG1GC", "-cp", "node.jar", "Main")
        .doesNotContain("-Xms128m", "-XX:NewRatio=1", "-Xmx512m", "-XX:+UseSerialGC");
  }
}
