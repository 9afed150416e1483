package io.rialto.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.admin.cluster.ProcessMark;
import io.rialto.launcher.LauncherCheckout.Ended;
import io.rialto.launcher.LauncherCheckout.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the launcher builds, who waits for whom, and what is to be seen of it. */
class LauncherBuildTest {
  private static final int BUILD_FAILED = 121;
  private static final String[] MAVEN_SAYS = {
    "echo '[INFO] Downloading from central: https://repo.example/a/b/1/b-1.pom'",
    "echo '[INFO] Building proto 0.1.0-SNAPSHOT                      [1/2]'",
    "echo '[INFO] --- compiler:3.14.1:compile (default-compile) @ proto ---'",
    "echo '[INFO] Building jar: /somewhere/proto.jar'",
    "echo '[INFO] Building chaos 0.1.0-SNAPSHOT                      [2/2]'",
  };

  @TempDir private Path folder;

  @Test
  void whoMayNotWriteUsesWhatIsBuilt() throws Exception {
    LauncherCheckout checkout = LauncherCheckout.built(folder.resolve("checkout"));
    List<Path> before = checkout.files();

    Ended ended = checkout.runWithoutWriting(checkout.launcher("summary", "alice"));

    assertThat(ended.exitCode()).isZero();
    assertThat(ended.output()).contains("rialto.jar summary alice").doesNotContain(".jsa");
    assertThat(ended.errors()).isEmpty();
    assertThat(checkout.files()).isEqualTo(before);
  }

  @Test
  void whoMayNotWriteUsesTheArchivesToo() throws Exception {
    LauncherCheckout checkout = LauncherCheckout.built(folder.resolve("checkout"));
    checkout.script(
        "jdk/bin/java",
        """
        #!/bin/sh
        for argument; do
          case $argument in
            -XX:ArchiveClassesAtExit=*) echo classes >"${argument#*=}" ;;
          esac
        done
        echo "java $*"
        """);
    assertThat(checkout.run(checkout.launcher("summary", "alice")).exitCode()).isZero();

    Ended ended = checkout.runWithoutWriting(checkout.launcher("quote-proxy"));

    assertThat(ended.output()).contains("quote-proxy.jsa");
    assertThat(ended.errors()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "simulate"})
  void whoMayNotWriteIsToldSoWhereAVerbNeedsABuild(String verb) throws Exception {
    LauncherCheckout checkout =
        verb.equals("simulate")
            ? LauncherCheckout.built(folder.resolve("checkout"))
            : LauncherCheckout.fresh(folder.resolve("checkout"));

    Ended ended = checkout.runWithoutWriting(checkout.launcher(verb));

    assertThat(ended.exitCode()).isEqualTo(BUILD_FAILED);
    assertThat(ended.errors())
        .contains("to be built, but you cannot write to " + checkout.root())
        .hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%d", "%d/1/building"})
  void aLockWhoseProcessNumberHasPassedOnIsFree(String lock) throws Exception {
    LauncherCheckout checkout = LauncherCheckout.fresh(folder.resolve("checkout"));
    Path link = Files.createDirectory(checkout.root().resolve(".rialto")).resolve("build.lock");
    Files.createSymbolicLink(link, Path.of(lock.formatted(ProcessHandle.current().pid())));

    Ended ended = checkout.run(checkout.launcher("summary", "alice"));

    assertThat(ended.exitCode()).isZero();
    assertThat(ended.errors()).doesNotContain("waiting");
    assertThat(link.getParent()).isDirectoryNotContaining("glob:**build.lock*");
  }

  @Test
  void whoeverWaitsForABuildIsToldOnceForWhomAndDoesNotBuildAgain() throws Exception {
    LauncherCheckout checkout = LauncherCheckout.fresh(folder.resolve("checkout"));
    checkout.buildDoes("echo once >>builds", "until [ -e go ]; do sleep 0.1; done");
    Path rounds = checkout.write("rounds", "");
    checkout.script("bin/sleep", "#!/bin/sh\necho round >>" + rounds + "\nexec /bin/sleep 0.1\n");
    Running builds = checkout.start(checkout.launcher("summary", "alice"));
    await().until(() -> Files.exists(checkout.root().resolve("builds")));

    ProcessBuilder second = checkout.launcher("summary", "bob");
    second
        .environment()
        .merge("PATH", checkout.root().resolve("bin") + ":", (path, bin) -> bin + path);
    Running waits = checkout.start(second);
    await().atMost(Duration.ofSeconds(60)).until(() -> Files.readAllLines(rounds).size() > 2);
    checkout.write("go", "");

    assertThat(builds.end().exitCode()).isZero();
    Ended waited = waits.end();
    assertThat(waited.exitCode()).isZero();
    assertThat(waited.errors())
        .containsOnlyOnce("waiting for process " + builds.processId() + ", which is building");
    assertThat(checkout.root().resolve("builds")).hasContent("once");
  }

  @Test
  void aBuildSaysInALineWhichModuleItIsAt() throws Exception {
    LauncherCheckout checkout = LauncherCheckout.fresh(folder.resolve("checkout"));
    checkout.buildDoes(MAVEN_SAYS);

    Ended ended = checkout.run(checkout.launcher("summary", "alice"));

    assertThat(ended.errors())
        .containsSubsequence(
            "rialto: building proto (1 of 2)\n", "rialto: building chaos (2 of 2)\n")
        .doesNotContain("\r", "\u001b", "somewhere");
    assertThat(ended.output()).startsWith("java ").hasLineCount(1);
    assertThat(checkout.root().resolve(".rialto/build.log"))
        .content()
        .hasLineCount(MAVEN_SAYS.length);
  }

  @Test
  void onATerminalABuildShowsItsStepsInOneLine() throws Exception {
    Path terminal = Path.of("/usr/bin/script");
    assumeTrue(Files.isExecutable(terminal) && Files.exists(Path.of("/proc/self")), "no script(1)");
    LauncherCheckout checkout = LauncherCheckout.fresh(folder.resolve("checkout"));
    checkout.buildDoes(MAVEN_SAYS);
    ProcessBuilder launcher = checkout.launcher();
    launcher.command(terminal.toString(), "-qec", "./rialto summary alice", "/dev/null");
    launcher.environment().put("TERM", "xterm");

    String shown = checkout.run(launcher).output();

    String anew = "\r\u001b[K";
    assertThat(shown)
        .contains(
            anew + "rialto: starting Maven: downloading b-1.pom" + anew,
            anew + "rialto: building proto (1 of 2): compiler:compile" + anew)
        .contains(anew + "rialto: building chaos (2 of 2)" + anew + "rialto: preparing");
  }

  @Test
  void aBuildThatFailsShowsMavensErrors() throws Exception {
    LauncherCheckout checkout = LauncherCheckout.fresh(folder.resolve("checkout"));
    checkout.buildDoes("echo '[ERROR] no such letter'", "exit 1");

    Ended ended = checkout.run(checkout.launcher("summary", "alice"));

    assertThat(ended.exitCode()).isEqualTo(BUILD_FAILED);
    assertThat(ended.errors()).contains("[ERROR] no such letter", "the build failed");
    assertThat(checkout.root().resolve(".rialto")).isDirectoryNotContaining("glob:**build.lock*");
  }

  @Test
  void aLauncherThatIsStoppedWhileItRecordsLeavesNoProcess() throws Exception {
    LauncherCheckout checkout = LauncherCheckout.built(folder.resolve("checkout"));
    checkout.script("jdk/bin/java", "#!/bin/sh\nexec tail -f /dev/null\n");
    Process launcher = checkout.launcher("summary", "alice").start();
    Predicate<ProcessHandle> records =
        process -> process.info().commandLine().orElse("").endsWith("tail -f /dev/null");
    List<ProcessHandle> started =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> launcher.descendants().filter(records).toList(), both -> both.size() == 2);

    launcher.toHandle().destroy();

    assertThat(launcher.waitFor()).isEqualTo(143);
    await().atMost(Duration.ofMinutes(1)).until(() -> started.stream().noneMatch(records));
  }

  @Test
  void aKilledLauncherLeavesNoRecordingProcess() throws Exception {
    LauncherCheckout killed = LauncherCheckout.built(folder.resolve("killed"));
    killed.script(
        "jdk/bin/java", "#!/bin/sh\nmkfifo $$\necho $$ >>../../../../started\nread never <$$\n");
    Path started = killed.write("started", "");
    LauncherCheckout.Running launcher = killed.start(killed.launcher("--version"));
    await().atMost(Duration.ofMinutes(1)).until(() -> Files.readAllLines(started).size() == 2);
    List<ProcessMark> recording =
        Files.readAllLines(started).stream()
            .map(id -> ProcessMark.of(ProcessHandle.of(Long.parseLong(id)).orElseThrow()))
            .toList();

    ProcessHandle.of(launcher.processId()).orElseThrow().destroyForcibly();

    // The second one may be so new that nothing watches it yet.
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> recording.stream().anyMatch(process -> !process.isRunning()));
    } finally {
      recording.forEach(
          process ->
              ProcessHandle.of(process.processId()).ifPresent(ProcessHandle::destroyForcibly));
    }
  }
}
