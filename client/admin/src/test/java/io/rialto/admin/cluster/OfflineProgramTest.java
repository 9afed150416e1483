package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfflineProgramTest {

  @ParameterizedTest
  @CsvSource({"3, ' RIALTO_JVM_OPTIONS=-Xmx'", "137, exit code 137"})
  void aJvmThatDiedIsAFailureWithAReason(int exitCode, String reason) {
    StringWriter error = new StringWriter();

    assertThat(OfflineProgram.outcome(exitCode, new PrintWriter(error))).isOne();

    assertThat(error.toString()).contains(reason);
  }
}
