package io.rialto.proto.shape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SecretTextTest {

  @Test
  void whatEditorsPutAroundASecretIsIgnored() {
    for (String saved : List.of("key", "key\n", "\ufeffkey\r\n", " \ufeff\tkey\u00a0")) {
      assertThat(SecretText.checkedToken(saved)).isEqualTo("key");
      assertThat(SecretText.forwardedToken(saved)).isEqualTo("key");
    }
    assertThat(SecretText.checkedToken("\ufeff\n")).isEmpty();
    assertThat(SecretText.checkedToken("k".repeat(4096) + "\n")).hasSize(4096);
  }

  @Test
  void aTokenThatNoHeaderCanHoldIsNeitherQuotedNorForwarded() {
    for (String bad : List.of("s3cr\net", "s3cr\0", "s3cr\177", "s3crét", "s3cr".repeat(1025))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> SecretText.checkedToken(bad))
          .withMessageNotContaining("s3cr");
      assertThat(SecretText.forwardedToken(bad)).isNotEmpty().doesNotContain("s3cr");
    }
  }

  @Test
  void anyForwardedTokenFitsAHeader() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      int[] points = random.ints(random.nextInt(5), 0, 170).toArray();
      String token = SecretText.forwardedToken(new String(points, 0, points.length));
      assertThat(token).matches("([!-~]([ -~]*[!-~])?)?").isEqualTo(SecretText.checkedToken(token));
    }
  }
}
