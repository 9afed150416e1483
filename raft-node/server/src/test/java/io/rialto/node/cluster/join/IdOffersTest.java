package io.rialto.node.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class IdOffersTest {
  private long nanos;

  private final IdOffers offers =
      new IdOffers(
          new Ticker() {
            @Override
            public long read() {
              return nanos;
            }
          });

  @Test
  void eachAddressGetsAnIdOfItsOwnUntilTheOffersExpire() {
    assertThat(offers.offer("a:1", List.of("n1"))).isEqualTo("n2");
    assertThat(offers.offer("b:1", List.of("n1"))).isEqualTo("n3");
    assertThat(offers.offer("a:1", List.of("n1"))).isEqualTo("n2");

    nanos += TimeUnit.MILLISECONDS.toNanos(JoinLimits.ID_OFFER_MILLIS + 1L);

    assertThat(offers.offer("c:1", List.of("n1", "n2"))).isEqualTo("n3");
  }
}
