package io.rialto.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PasswordThreadTest {
  /** As release 9b0dc7b computes it. */
  private static final String HASH =
      "012420446fa21bdad3dc49f5c543336536e8848efdadd84aa714567ee7b78a6d";

  @Test
  void theFirstPasswordAndLaterOnesAreHashedAsStoredOnesWere() {
    try (PasswordThread thread = new PasswordThread()) {
      for (int i = 0; i < 2; i++) {
        assertThat(thread.hash("nobody guesses this", new byte[16]).join())
            .asHexString()
            .isEqualToIgnoringCase(HASH);
      }
    }
  }
}
