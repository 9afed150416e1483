package io.rialto.node.archive.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoreAddressTest {
  private static final List<String> STARTS = List.of("s3://bucket", "s3://", "S3:", "/", "");
  private static final List<String> PIECES =
      List.of("/", "/", "/", "a", "logs", ".", "..", "-", " ", "\n", "\0", ":", "?", "%2e", "ü");

  @Test
  void anyTextIsRefusedOrNamesAPlaceThatItsObjectsStayIn() throws IOException {
    Random random = new Random(1);
    int buckets = 0;
    for (int round = 0; round < 20_000; round++) {
      StringBuilder text = new StringBuilder(STARTS.get(random.nextInt(STARTS.size())));
      random.ints(random.nextInt(6), 0, PIECES.size()).forEach(at -> text.append(PIECES.get(at)));
      StoreAddress address;
      try {
        address = new StoreAddress(text.toString(), "", "");
      } catch (IllegalArgumentException refused) {
        assertThat(refused).as("%s", text).hasMessageContaining("s3://BUCKET/PREFIX");
        continue;
      }
      assertThat(new StoreAddress(address.url(), "", "")).as("%s", text).isEqualTo(address);
      try (ObjectStore store = address.open()) {
        if (StoreAddress.isUrl(text.toString())) {
          buckets++;
          assertThat(store.nameOf("key"))
              .isEqualTo(address.url() + "/key")
              .doesNotContain("/../", "/./");
        } else {
          assertThat(store.nameOf("key")).startsWith("/").endsWith("/key");
        }
      }
    }
    assertThat(buckets).isGreaterThan(500);
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://me:secret@store", "store:9000", "https://store/secret"})
  void aMalformedEndpointIsRefusedWithoutRepeatingIt(String endpoint) {
    assertThatThrownBy(() -> new StoreAddress("s3://bucket", endpoint, ""))
        .hasMessage("the S3 endpoint is not http://HOST[:PORT] or https://HOST[:PORT]");
  }
}
