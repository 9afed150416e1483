package io.rialto.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import io.rialto.node.access.service.CallScopedHashing;
import io.rialto.node.sequencer.RefusedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class PasswordThreadTest {
  /** As release 9b0dc7b computes it. */
  private static final String HASH =
      "012420446fa21bdad3dc49f5c543336536e8848efdadd84aa714567ee7b78a6d";

  private static final byte[] SALT = new byte[16];

  @Test
  void theFirstPasswordAndLaterOnesAreHashedAsStoredOnesWere() {
    try (PasswordThread thread = new PasswordThread()) {
      for (int i = 0; i < 2; i++) {
        assertThat(thread.hash("nobody guesses this", SALT).join())
            .asHexString()
            .isEqualToIgnoringCase(HASH);
      }
    }
  }

  @Test
  void theNewestGoesFirstAndCallsThatEndedGiveUpTheirPlaces() {
    List<String> hashed = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> busy = new CompletableFuture<>();
    CompletableFuture<Void> goOn = new CompletableFuture<>();
    try (PasswordThread thread =
        new PasswordThread(
            (password, salt) -> {
              busy.complete(null);
              goOn.join();
              hashed.add(password);
              return salt;
            })) {
      Hashing hashing = new CallScopedHashing(thread);
      hashing.hash("first", SALT);
      busy.join();
      CompletableFuture<byte[]> older = hashing.hash("older", SALT);
      try (Context.CancellableContext call = Context.current().withCancellation()) {
        for (int waiting = 1; waiting < PasswordThread.PASSWORDS_WAITING_MAX; waiting++) {
          call.run(() -> hashing.hash("abandoned", SALT));
        }
        assertThatThrownBy(hashing.hash("too many", SALT)::join)
            .hasCauseInstanceOf(RefusedException.class);
      }
      hashing.hash("newer", SALT);

      goOn.complete(null);
      older.join();
      assertThat(hashed).containsExactly("first", "newer", "older");
    }
  }
}
