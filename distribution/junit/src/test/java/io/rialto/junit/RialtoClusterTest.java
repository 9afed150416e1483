package io.rialto.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What is refused before a process starts. {@code .ci/try-machine-parent} runs a jar. */
class RialtoClusterTest {

  @Test
  void aMissingJarIsAnsweredWithHowToPackageItFirst() {
    requireRefusal(new RialtoCluster().withMachine(Path.of("missing.jar")), "mvn verify");
  }

  @Test
  void aFileThatIsNoJarIsNamed() {
    requireRefusal(new RialtoCluster().withMachine(Path.of("pom.xml")), "pom.xml is not a jar");
  }

  @Test
  void aCustomStateMachineHasNoSymbols() {
    requireRefusal(
        new RialtoCluster().withMachine(Path.of("a.jar")).withExchangeSymbols(), "is for trading");
  }

  private static void requireRefusal(RialtoCluster cluster, String message) {
    assertThatThrownBy(() -> cluster.beforeAll(null)).hasMessageContaining(message);
  }
}
