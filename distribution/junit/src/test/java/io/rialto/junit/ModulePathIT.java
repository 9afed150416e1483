package io.rialto.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The example of the SDK's page, as a module of its own. */
@Tag("full")
@Tag("suite-clients")
class ModulePathIT {
  private static final Path PAGE = Path.of("../../docs/coding/sdk.md");
  private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  /** What only the tests have. */
  private static final Pattern FOR_TESTS =
      Pattern.compile(".*/(junit|assertj|awaitility|byte-buddy|hamcrest|opentest4j|apiguardian).*");

  @RegisterExtension
  static final RialtoCluster CLUSTER = new RialtoCluster(1).withExchangeSymbols();

  /** Here, to save a cluster: that of {@code RialtoClusterIT} has the defaults. */
  @Test
  void aClusterTakesItsSizeAndSymbolsFromItsOptions() {
    assertThat(CLUSTER.endpoints()).hasSize(1);
    assertThat(CLUSTER.client().add("carol", 1).kind()).isEqualTo(CommandResult.Kind.DONE);
    assertThat(CLUSTER.client().quote("carol", "AAPL").kind()).isEqualTo(CommandResult.Kind.DONE);
  }

  @Test
  void theExampleOfTheDocsRunsOnTheModulePath(@TempDir Path folder) throws Exception {
    Matcher example = EXAMPLE.matcher(Files.readString(PAGE));
    assertThat(example.find()).isTrue();
    Path source = folder.resolve("example/Example.java");
    Files.createDirectories(source.getParent());
    Files.writeString(source, "package example;\n" + example.group(1));
    Path module = folder.resolve("module-info.java");
    Files.writeString(module, "module example { requires io.rialto.client.sdk; }\n");
    String libraries =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.endsWith(".jar") && !FOR_TESTS.matcher(entry).matches())
            .collect(Collectors.joining(File.pathSeparator));
    Path classes = folder.resolve("classes");

    run("javac", "-p", libraries, "-d", classes, module, source);
    List<Object> command =
        new ArrayList<>(
            List.of(
                "java",
                "-p",
                classes + File.pathSeparator + libraries,
                "-m",
                "example/example.Example"));
    command.addAll(CLUSTER.endpoints());

    assertThat(run(command.toArray())).contains("the order is filled", " cents left");
  }

  private static String run(Object... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Arrays.stream(words).map(Object::toString).toList());
    command.set(0, Path.of(System.getProperty("java.home"), "bin", command.get(0)).toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }
}
