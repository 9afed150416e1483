package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The unit by which systemd runs a node. */
class NodeUnitTest {
  private static final Path UNIT = Path.of("src/main/debian/units/rialto-node.service");
  private static final String PREVENTING = "RestartPreventExitStatus=";

  /** After these docs/reference/exit-codes.md asks nobody to look before a restart. */
  private static final Set<ExitCode> RESTARTED =
      EnumSet.of(ExitCode.OK, ExitCode.UNEXPECTED, ExitCode.ADDRESS, ExitCode.ENGINE);

  @Test
  void itsNodeStartsAgainOnlyAfterExitCodesThatAllowIt() throws IOException {
    List<String> prevented =
        Files.readAllLines(UNIT).stream()
            .filter(line -> line.startsWith(PREVENTING))
            .flatMap(line -> Arrays.stream(line.substring(PREVENTING.length()).split(" ")))
            .toList();

    for (ExitCode code : ExitCode.values()) {
      assertThat(prevented.contains(Integer.toString(code.number())))
          .as("%s is one after which a person looks first", code)
          .isEqualTo(!RESTARTED.contains(code));
    }
  }
}
