package io.rialto.client.console.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.console.ops.ConsoleLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineKeysTest {

  private static final long NOW = 1_800_000_000_000L;
  private static final Path NO_LIST = Path.of("target", "no-list");

  private final MachineKeys keys = new MachineKeys(new byte[] {1}, NO_LIST);

  @Test
  void anInvitationIsGoodForAWhileAndAFewMachines() {
    String invitation = keys.invitation(NOW);
    for (int machine = 0; machine < ConsoleLimits.INVITED_MAX; machine++) {
      assertThat(keys.accept(invitation, NOW + ConsoleLimits.INVITATION_MILLIS)).isPresent();
    }
    assertThat(keys.accept(invitation, NOW)).as("one too many").isEmpty();
    assertThat(keys.accept(keys.invitation(NOW), NOW + ConsoleLimits.INVITATION_MILLIS + 1))
        .as("too late")
        .isEmpty();
  }

  @Test
  void anEmptySecretFileIsNamed(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("machine-keys"));

    assertThatThrownBy(() -> MachineKeys.of(file)).hasMessageStartingWith(file + " is empty");
  }

  @Test
  void nothingElseIsAKey() {
    String key = keys.accept(keys.invitation(NOW), NOW).orElseThrow();
    assertThat(keys.machine(key, NOW)).isPresent();
    assertThat(new MachineKeys(new byte[] {2}, NO_LIST).machine(key, NOW))
        .as("another cluster's")
        .isEmpty();
    for (String wrong : new String[] {"", ".", key + "x", "x" + key, keys.invitation(NOW)}) {
      assertThat(keys.machine(wrong, NOW)).as(wrong).isEmpty();
    }
  }

  @Test
  void allConsolesOfAClusterKnowItsMachines(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("machine-keys");
    MachineKeys first = MachineKeys.of(file);
    String key = first.accept(first.invitation(NOW), NOW).orElseThrow();
    assertThat(MachineKeys.of(file).machine(key, NOW)).isPresent();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void aKeyExpires() {
    String key = keys.accept(keys.invitation(NOW), NOW).orElseThrow();
    long end = NOW + TimeUnit.DAYS.toMillis(ConsoleLimits.MACHINE_KEY_DAYS);
    assertThat(keys.machine(key, end)).isPresent();
    assertThat(keys.machine(key, end + 1)).isEmpty();
  }

  @Test
  void oneKeyIsRevokedAloneAlsoOneWithoutAnExpiry(@TempDir Path folder) throws IOException {
    Path list = folder.resolve("revoked");
    MachineKeys listed = new MachineKeys(new byte[] {1}, list);
    String other = listed.accept(listed.invitation(NOW), NOW).orElseThrow();
    String undated = "abcdefghijkl.IDggyNZ0lQxpq8jRYorUOeApTsUo9M8lnUz6eJ70Bkc";
    assertThat(listed.machine(undated, NOW)).hasValue("abcdefghijkl");
    Files.writeString(list, "abcdefghijkl\n");
    assertThat(listed.machine(undated, NOW)).isEmpty();
    assertThat(listed.machine(other, NOW)).isPresent();
  }
}
