package io.rialto.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.launcher.LauncherCheckout.Ended;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher where Rialto is installed: nothing to build, nothing to write to, no compiler. */
class LauncherInstalledTest {
  private static final int USAGE = 2;

  @TempDir private Path folder;
  private LauncherCheckout installed;
  private Path home;

  @BeforeEach
  void install() throws Exception {
    installed = LauncherCheckout.installed(folder.resolve("installed"));
    home = Files.createDirectory(folder.resolve("home"));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  @Test
  void whatItKeepsIsTheUsersOwn() throws Exception {
    List<Path> before = installed.files();

    Ended ended = installed.runWithoutWriting(launcher("summary", "alice"));

    assertThat(ended.exitCode()).as(ended.errors()).isZero();
    assertThat(ended.output())
        .contains("-Drialto.state=" + home.resolve(".local/state/rialto"))
        .contains("-jar " + installed.root().resolve("programs/rialto.jar") + " summary alice");
    assertThat(home.resolve(".cache/rialto/archives")).isNotEmptyDirectory();
    assertThat(installed.files()).isEqualTo(before);
  }

  @Test
  void foldersThatTheUserHasChosenAreTakenIfTheyAreWhole() throws Exception {
    ProcessBuilder launcher = launcher("summary", "alice");
    launcher.environment().put("XDG_STATE_HOME", home.resolve("state").toString());
    launcher.environment().put("XDG_CACHE_HOME", "relative");

    Ended ended = installed.runWithoutWriting(launcher);

    assertThat(ended.output()).contains("-Drialto.state=" + home.resolve("state/rialto"));
    assertThat(home.resolve(".cache/rialto")).isDirectory();
  }

  @Test
  void archivesOfAnEarlierBuildAreMadeAnewThoughItsFilesAreNoOlder() throws Exception {
    String preparing = "preparing quick starts";
    assertThat(installed.runWithoutWriting(launcher("summary")).errors()).contains(preparing);
    assertThat(installed.runWithoutWriting(launcher("summary")).errors()).isEmpty();

    installed.write("programs/build", "another\n");

    assertThat(installed.runWithoutWriting(launcher("summary")).errors()).contains(preparing);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "quote-proxy", "quote-simulator", "console"})
  void aServiceStartsAtOnceAndLeavesNothing(String verb) throws Exception {
    Ended ended = installed.runWithoutWriting(launcher(verb));

    assertThat(ended.exitCode()).isZero();
    assertThat(ended.errors()).isEmpty();
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void itIsFoundThroughALinkFromAnyFolder() throws Exception {
    Path link = Files.createDirectory(folder.resolve("bin")).resolve("rialto");
    Files.createSymbolicLink(link, Path.of("../installed/rialto"));
    ProcessBuilder launcher = launcher("quote-proxy").directory(home.toFile());
    launcher.command().set(0, link.toString());

    assertThat(installed.runWithoutWriting(launcher).output())
        .contains("-jar " + installed.root().resolve("programs/quote-proxy.jar"));
  }

  @Test
  void itRunsBelowALinkedFolderAsMacOsHasOne() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("var"), folder);
    LauncherCheckout below = LauncherCheckout.installed(link.resolve("below"));

    assertThat(below.run(below.launcher("quote-proxy")).output())
        .contains("-jar " + below.root().resolve("programs/quote-proxy.jar"));
  }

  @Test
  void theSimulationIsSaidToNeedTheSources() throws Exception {
    Ended ended = installed.runWithoutWriting(launcher("simulate"));

    assertThat(ended.exitCode()).isEqualTo(USAGE);
    assertThat(ended.errors()).contains("checkout");
  }

  private ProcessBuilder launcher(String... arguments) {
    ProcessBuilder launcher = installed.launcher(arguments);
    launcher.environment().keySet().removeIf(name -> name.startsWith("XDG_"));
    launcher.environment().put("HOME", home.toString());
    return launcher;
  }
}
