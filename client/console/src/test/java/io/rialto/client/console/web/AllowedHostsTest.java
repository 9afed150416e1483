package io.rialto.client.console.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.console.ops.ConsoleOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedHostsTest {

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, , , rebound.example:7400, false",
    "0.0.0.0, , , rebound.example., false",
    "0.0.0.0, , , 10.0.0.1.rebound.example, false",
    "0.0.0.0, , , localhost:7400, true",
    "0.0.0.0, , , console:7400, true",
    "0.0.0.0, , , 10.0.0.1:7400, true",
    "0.0.0.0, , , [fd00::1]:7400, true",
    "0.0.0.0, , , b.example:7400, true",
    "0.0.0.0, , Rialto.example, rialto.example:7400, true",
    "0.0.0.0, tls, , rialto.example, true",
    "0.0.0.0, tls, rialto.example, rebound.example, false",
    "127.0.0.1, , , console, false",
    "127.0.0.1, , rialto.example, rialto.example.:7400, true",
    "127.0.0.1, , ' rialto.example.', rialto.example, true",
    "127.0.0.1, , rialto.example, rialto.example, true"
  })
  void onlyNamesThatNoOtherSiteControlsAreAllowed(
      String listen, Path certificate, String allowed, String host, boolean isAllowed) {
    assertThat(hosts(listen, certificate, allowed).contains(host)).isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://rialto.example", "rialto.example/", "*.example", "*", ""})
  void anEntryThatNoHostCouldMatchIsRefused(String entry) {
    assertThatThrownBy(() -> hosts("127.0.0.1", null, entry))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("--allowed-hosts: '" + entry + "'");
  }

  private static AllowedHosts hosts(String listen, Path certificate, String allowed) {
    ConsoleOptions options =
        new ConsoleOptions(
            new InetSocketAddress(listen, 0),
            certificate,
            true,
            List.of("http://b.example:7400"),
            "",
            null,
            null,
            allowed == null ? List.of() : List.of(allowed));
    return new AllowedHosts(options);
  }
}
