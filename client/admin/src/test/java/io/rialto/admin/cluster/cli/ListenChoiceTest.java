package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ConsoleListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ListenChoiceTest {
  @TempDir Path directory;

  private ListenChoice choose(String... options) throws IOException {
    ListenChoice choice = CommandLine.populateCommand(new ListenChoice(), options);
    choice.choose(directory, false);
    return choice;
  }

  @ParameterizedTest
  @CsvSource({
    "--listen=0.0.0.0, links need their address",
    "--listen=127.0.0.1:7443, without a port",
    "--listen=, not a host name",
    "--certificate=tls, needs --listen",
    "--listen=off --certificate=tls, needs --listen",
    "--listen=127.0.0.1 --certificate=missing, console.crt is not there"
  })
  void optionsThatCannotWorkAreRefused(String options, String reason) {
    assertThatThrownBy(() -> choose(options.split(" ", -1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theAddressIsRememberedAndExcludesAPublicUrl() throws IOException {
    assertThat(choose().isUsed()).isFalse();
    new ConsoleListener("127.0.0.1", Optional.empty()).save(directory);

    assertThat(choose().isUsed()).isTrue();
    assertThat(choose("--listen=off").isUsed()).isFalse();
    assertThatThrownBy(() -> new ListenChoice().choose(directory, true))
        .hasMessageContaining("not both");
  }

  @Test
  void settingsThatNoLongerWorkSayHowToGoOn() throws IOException {
    new ConsoleListener("127.0.0.1", Optional.of(directory.resolve("gone"))).save(directory);
    assertThatThrownBy(() -> choose())
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("--listen off");

    Files.writeString(directory.resolve("console-listen.json"), "{");
    assertThatThrownBy(() -> choose()).hasMessageContaining("is damaged");
    assertThat(choose("--listen=127.0.0.1").isUsed()).isTrue();
  }
}
