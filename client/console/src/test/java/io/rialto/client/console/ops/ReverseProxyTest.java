package io.rialto.client.console.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReverseProxyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "192.0.2.9 | 198.51.100.1 | 192.0.2.9",
        "127.0.0.1 | 198.51.100.1 | 198.51.100.1",
        "127.0.0.1 | 203.0.113.5, 198.51.100.1 | 198.51.100.1",
        "127.0.0.1 | 203.0.113.5, 2001:db8::1, 10.0.0.2 | 2001:db8::1",
        "127.0.0.1 | 203.0.113.5, localhost | 127.0.0.1",
        "127.0.0.1 | 999.1.1.1 | 127.0.0.1",
        "127.0.0.1 | 1:2 | 127.0.0.1"
      })
  void aVisitorCannotChooseItsAddress(String peer, String header, String client)
      throws UnknownHostException {
    ReverseProxy proxy = ReverseProxy.of("", List.of("127.0.0.1", "10.0.0.2"));

    assertThat(proxy.client(InetAddress.getByName(peer), List.of(header.split(","))))
        .isEqualTo(InetAddress.getByName(client));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, 10.255.3.4, true",
    "10.0.0.0/8, 11.0.0.1, false",
    "10.0.0.0/8, a00::1, false",
    "10.244.16.0/20, 10.244.31.255, true",
    "10.244.16.0/20, 10.244.32.0, false",
    "10.1.2.3/32, 10.1.2.3, true",
    "fd00::/8, fd12::1, true",
    "fd00::/8, fe80::1, false",
    "fd00::/8, 253.0.0.1, false",
    "::1, ::1, true"
  })
  void aRangeTrustsExactlyItsAddresses(String range, String peer, boolean isTrusted)
      throws UnknownHostException {
    ReverseProxy proxy = ReverseProxy.of("", List.of(range));

    assertThat(proxy.client(InetAddress.getByName(peer), List.of("198.51.100.1")))
        .isEqualTo(InetAddress.getByName(isTrusted ? "198.51.100.1" : peer));
  }

  @ParameterizedTest
  @CsvSource({
    "HTTPS://Example.com:443/Rialto/, https://example.com/Rialto",
    "http://example.com:80, http://example.com",
    "https://[::1]:8443/a/b, https://[::1]:8443/a/b"
  })
  void aPublicUrlIsWrittenAsBrowsersDo(String given, String url) {
    assertThat(ReverseProxy.of(given, List.of()).publicUrl()).isEqualTo(url);
  }

  @ParameterizedTest
  @CsvSource({
    "example.com, ::1",
    "https://example.com/a;b, ::1",
    "https://u@example.com, ::1",
    "https://example.com:99999, ::1",
    "https://example.com/a/../b, ::1",
    "https://example.com/?a, ::1",
    "'', 10.0.0.0/33",
    "'', 10.0.0.1/8",
    "'', 10.0.0.0/",
    "'', 10.0.0.0/-1",
    "'', 10.0.0.1-10.0.0.9",
    "'', localhost/8",
    "'', localhost",
    "'', 1.2.3.4."
  })
  void aMalformedOptionIsNamed(String url, String trusted) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ReverseProxy.of(url, List.of(trusted)))
        .withMessageStartingWith(url.isEmpty() ? "--trusted-proxies" : "--public-url");
  }
}
