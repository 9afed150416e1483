package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the page "Three machines" says, word for word but for the addresses. */
@Tag("full")
@Tag("suite-packages")
class ThreeMachinesIT {
  private static final Path PAGE = Path.of("../../docs/operating/three-machines.md");
  private static final Pattern COMMANDS = Pattern.compile("```bash\n(.*?)```", Pattern.DOTALL);
  private static final String NETWORK = "rialto-three-machines";
  private static final String ADDRESSES = "10.80.0.";
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String ROOT = "root";

  /** Where the commands are typed. */
  private static final String FOLDER = "/trial";

  private static final String CLUSTER = " --endpoints 10.80.0.11:7001 --tls tls";

  private final List<Box> machines = new ArrayList<>();
  private Box yours;

  @BeforeEach
  void begin() throws IOException, InterruptedException {
    Box.docker("network", "create", "--subnet", ADDRESSES + "0/24", NETWORK);
    yours = boot(10, "--volume=" + Box.built(".deb") + ":" + FOLDER + "/rialto_trial_all.deb:ro");
    yours.ok(ROOT, "dpkg --install " + FOLDER + "/*.deb && ssh-keygen -q -N '' -f ~/.ssh/id");
    yours.ok(
        ROOT,
        "printf 'IdentityFile ~/.ssh/id\\nStrictHostKeyChecking accept-new\\n' >~/.ssh/config");
    String key = yours.ok(ROOT, "cat ~/.ssh/id.pub").strip();
    for (int number = 1; number <= 4; number++) {
      Box machine = boot(10 + number);
      machines.add(machine);
      machine.ok(ROOT, "mkdir -p ~/.ssh && echo '" + key + "' >~/.ssh/authorized_keys");
    }
  }

  private static Box boot(int address, String... options) throws IOException, InterruptedException {
    List<String> all =
        new ArrayList<>(List.of("--network=" + NETWORK, "--ip=" + ADDRESSES + address));
    all.addAll(List.of(options));
    Box machine = Box.boot(DebianPackageIT.DEBIAN, all.toArray(String[]::new));
    await()
        .atMost(PATIENCE)
        .until(() -> machine.run(ROOT, "systemctl is-active ssh").exitCode() == 0);
    return machine;
  }

  @AfterEach
  void end() throws IOException, InterruptedException {
    for (Box machine : machines) {
      machine.close();
    }
    if (yours != null) {
      yours.close();
    }
    Box.docker("network", "rm", NETWORK);
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void becomeAClosedClusterWithCertificatesConsoleAndBackupsAndOneIsReplaced(@TempDir Path folder)
      throws IOException, InterruptedException {
    String commands =
        COMMANDS
            .matcher(Files.readString(PAGE))
            .results()
            .map((MatchResult block) -> block.group(1))
            .collect(Collectors.joining())
            .replace("10.0.0.", ADDRESSES);
    Path script = Files.writeString(folder.resolve("page.sh"), commands);
    yours.take(script, FOLDER + "/page.sh");

    String said = yours.ok(ROOT, "cd " + FOLDER + " && bash -eux page.sh");

    String summary = "cd " + FOLDER + " && rialto summary alice" + CLUSTER;
    assertThat(said).contains("n1", "n2", "n3", "root is logged in as administrator");
    assertThat(said).contains("replaced n2");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(yours.ok(ROOT, "cd " + FOLDER + " && rialto cluster status" + CLUSTER))
                    .contains(
                        "n2.2", ADDRESSES + "14:7001", "the 3 that answer hold identical state")
                    .doesNotContain(ADDRESSES + "12"));
    assertThat(yours.ok(ROOT, "cd " + FOLDER + " && rialto transfers list alice" + CLUSTER))
        .contains("10000.00");
    assertThat(yours.ok(ROOT, summary)).contains("ABC");
    assertThat(yours.run("nobody", summary).words()).contains("NOT_LOGGED_IN");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(machines.get(2).ok(ROOT, "ls /var/lib/rialto/backups/backups"))
                    .contains(".txt"));
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                yours.run(ROOT, "bash -c ': </dev/tcp/" + ADDRESSES + "11/7400'").exitCode() == 0);

    DebianFirstStartIT.loseVolume(machines.get(0));
    DebianFirstStartIT.requireRefusal(machines.get(0));
  }
}
