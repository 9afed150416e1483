package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class OutputFileTest {

  @TempDir Path folder;

  @Test
  void aPlainFileStaysAsItWasUntilAllIsWritten() throws IOException {
    Path file = Files.writeString(folder.resolve("out.xml"), "old");
    try (OutputFile out = OutputFile.open(file)) {
      out.write("new".getBytes(StandardCharsets.UTF_8));
      assertThat(file).hasContent("old");
    }
    assertThat(file).hasContent("old");
    assertThatOnlyThereIs(file);

    OutputFile.write(file, "new");
    assertThat(file).hasContent("new");
    assertThatOnlyThereIs(file);
  }

  @Test
  void aFileKeepsItsModeAndANewOneHasTheUsualOne() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "old");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    OutputFile.write(secret, "new");
    assertThat(mode(secret)).isEqualTo("rw-------");

    Path open = Files.writeString(folder.resolve("open"), "old");
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-rw-rw-"));
    OutputFile.write(open, "new");
    assertThat(mode(open)).isEqualTo("rw-rw-rw-");

    OutputFile.write(folder.resolve("new"), "new");
    Path usual = Files.createFile(folder.resolve("usual"));
    assertThat(mode(folder.resolve("new"))).isEqualTo(mode(usual));
  }

  @Test
  void whatRootWritesStaysItsOwners() throws Exception {
    Path file = Files.writeString(folder.resolve("out.xml"), "old");
    assumeTrue(run("chown", "12345:23456", file.toString()), "not run: chown needs root");
    OutputFile.write(file, "new");
    assertThat(file).hasContent("new");
    assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(12345);
    assertThat(Files.getAttribute(file, "unix:gid")).isEqualTo(23456);
  }

  @Test
  void aLinkStaysAndWhatItNamesIsWritten() throws IOException {
    Path target = Files.createDirectory(folder.resolve("far")).resolve("target");
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("far/target"));
    Path linkToLink = Files.createSymbolicLink(folder.resolve("far/back"), Path.of("../link"));
    for (Path named : new Path[] {link, linkToLink}) {
      OutputFile.write(named, "through " + named.getFileName());
      assertThat(named).isSymbolicLink();
      assertThat(target).hasContent("through " + named.getFileName());
      assertThat(Files.isSymbolicLink(target)).isFalse();
    }
  }

  @Test
  void aPipeIsWrittenThrough() throws Exception {
    Path pipe = folder.resolve("pipe");
    assumeTrue(run("mkfifo", pipe.toString()), "not run: there is no mkfifo");
    CompletableFuture<String> reader = CompletableFuture.supplyAsync(() -> read(pipe));
    OutputFile.write(pipe, "text");
    assertThat(reader.get(30, TimeUnit.SECONDS)).isEqualTo("text");
    assertThatOnlyThereIs(pipe);
  }

  @Test
  void aDeviceIsWrittenThrough() throws Exception {
    Path device = folder.resolve("null");
    assumeTrue(run("mknod", device.toString(), "c", "1", "3"), "not run: mknod needs root");
    OutputFile.write(device, "text");
    assertThat(Files.readAttributes(device, "isOther")).containsEntry("isOther", true);
    assertThatOnlyThereIs(device);
  }

  @Test
  void aFullDeviceIsNamed() throws Exception {
    Path device = folder.resolve("full");
    assumeTrue(run("mknod", device.toString(), "c", "1", "7"), "not run: mknod needs root");
    assertThatThrownBy(() -> OutputFile.write(device, "text"))
        .hasMessageStartingWith("cannot write " + device + ": ")
        .hasMessageEndingWith("; check the program that reads the output, or name a regular file");
  }

  @Test
  void aFullDiskLeavesTheOldFileAndNothingElse() throws Exception {
    assumeTrue(
        run("mount", "-t", "tmpfs", "-o", "size=64k", "rialto-test", folder.toString()),
        "not run: mounting a small disk needs root");
    try {
      Path file = Files.writeString(folder.resolve("out.xml"), "old");
      assertThatThrownBy(() -> OutputFile.write(file, "x".repeat(100_000)))
          .hasMessageStartingWith("cannot write " + file + ": ")
          .hasMessageEndingWith("; check that disk (df), or name a path on another disk");
      assertThat(file).hasContent("old");
      assertThatOnlyThereIs(file);
    } finally {
      run("umount", folder.toString());
    }
  }

  /** As containers have it. */
  @Test
  void aFileThatIsMountedByItselfInAFolderThatTakesNoneIsWritten() throws Exception {
    Path outside = Files.writeString(folder.resolve("outside"), "a longer text from before");
    Path inside = Files.createDirectory(folder.resolve("container"));
    Path file = Files.createFile(inside.resolve("out.xml"));
    assumeTrue(
        run("mount", "--bind", inside.toString(), inside.toString()),
        "not run: mounting needs root");
    try {
      assertThat(run("mount", "-o", "remount,bind,ro", inside.toString())).isTrue();
      assertThat(run("mount", "--bind", outside.toString(), file.toString())).isTrue();
      OutputFile.write(file, "new");
      assertThat(outside).hasContent("new");
    } finally {
      run("umount", file.toString());
      run("umount", inside.toString());
    }
  }

  @Test
  void whatCannotBeWrittenIsNamedWithWhatToDo() throws IOException {
    Path missing = folder.resolve("missing");
    assertThatThrownBy(() -> OutputFile.open(missing.resolve("out.xml")))
        .hasMessageContaining("cannot write " + missing.resolve("out.xml"))
        .hasMessageContaining("there is no folder " + missing + "; make it first");
    assertThatThrownBy(() -> OutputFile.open(folder))
        .hasMessage("cannot write " + folder + ": it is a folder; name a file in it");
    Path file = Files.createFile(folder.resolve("file")).toRealPath();
    assertThatThrownBy(() -> OutputFile.open(file.resolve("out.xml")))
        .hasMessageContaining("there is no folder " + file);
    assertThatThrownBy(() -> OutputFile.createFolder(file))
        .hasMessage("cannot write " + file + ": it is a file; name a folder");
    Path circle = Files.createSymbolicLink(folder.resolve("circle"), Path.of("circle"));
    assertThatThrownBy(() -> OutputFile.open(circle))
        .hasMessageContaining("links lead in a circle");
  }

  @Test
  void standardOutputHasSeveralNames() throws IOException {
    assertThat(OutputFile.isStandardOutput(Path.of("-"))).isTrue();
    assertThat(OutputFile.isStandardOutput(Path.of("/dev/stdout"))).isTrue();
    Path link = Files.createSymbolicLink(folder.resolve("log"), Path.of("/dev/stdout"));
    assertThat(OutputFile.isStandardOutput(link)).isTrue();

    assertThat(OutputFile.isStandardOutput(Path.of("./-"))).isFalse();
    assertThat(OutputFile.isStandardOutput(Path.of("/dev/stderr"))).isFalse();
    assertThat(OutputFile.isStandardOutput(folder.resolve("missing/out.xml"))).isFalse();
  }

  private void assertThatOnlyThereIs(Path file) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).containsExactly(file);
    }
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static boolean run(String... command) throws IOException, InterruptedException {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getInputStream().readAllBytes();
      return process.waitFor() == 0;
    } catch (IOException absent) {
      return false;
    }
  }
}
