package io.rialto.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenewalWatchTest {

  @Test
  void anExpiryIsLoggedWhenItHappensAndThenDaily() {
    Instant end = Instant.parse("2030-06-15T12:00:00Z");
    List<String> log = new ArrayList<>();
    RenewalWatch watch = new RenewalWatch(Path.of("node.crt"), () -> {}, () -> end, log::add);

    for (long seconds : new long[] {-31 * 86_400, -20, -10, 10, 20, 86_420}) {
      watch.look(end.plusSeconds(seconds));
    }

    assertThat(log).hasSize(3).allMatch(line -> line.endsWith("./rialto certs"));
    assertThat(log.get(0)).contains("expires on " + end);
    assertThat(log.subList(1, 3)).allMatch(line -> line.contains("expired on " + end));
  }
}
