package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive, unpacked. */
class ArchiveIT {
  private static final String SOMEBODY = "12345:12345";
  private static final Pattern LIBRARY =
      Pattern.compile("\\((.*?)\\) .*\\([^:()]+:([^:]+):([^ ]+) - ");

  private static Path folder;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    folder = Box.unpackArchive();
  }

  @Test
  @Tag("full")
  @Tag("extended")
  void theDemoRunsInAnEmptyContainerForSomebodyWhoMayWriteNowhereButToTmp()
      throws IOException, InterruptedException {
    try (Box box =
        Box.start(
            baseImage(),
            "--read-only",
            "--tmpfs",
            "/tmp:exec",
            "--volume",
            folder + ":/opt/rialto:ro")) {
      assertThat(box.run(SOMEBODY, "echo >/opt/rialto/here").exitCode()).isNotZero();

      assertThat(box.ok(SOMEBODY, "cd /tmp && /opt/rialto/rialto demo"))
          .contains("Nothing was lost, nothing was doubled.");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft-node", "node-tools", "quote-proxy", "console"})
  void aServerHasNoTestToolsOnItsClassPath(String program) throws IOException {
    Path programs = folder.resolve("programs");
    List<String> libraries;
    try (JarFile jar = new JarFile(programs.resolve(program + ".jar").toFile())) {
      libraries = List.of(jar.getManifest().getMainAttributes().getValue("Class-Path").split(" "));
    }

    assertThat(libraries)
        .allSatisfy(library -> assertThat(programs.resolve(library)).isRegularFile())
        .anyMatch(library -> library.matches("lib/guava-.*-jre.jar"))
        .noneMatch(
            library ->
                library.matches(
                    "lib/(guava-.*-android|testcontainers|docker-java|checker-0|bench|faults|cluster|demo).*"));
  }

  @Test
  void rocksDbHasNativeCodeForLinuxAndMacOsOnTwoArchitectures() throws IOException {
    try (DirectoryStream<Path> jars =
            Files.newDirectoryStream(folder.resolve("programs/lib"), "rocksdbjni-*");
        JarFile jar = new JarFile(jars.iterator().next().toFile())) {
      assertThat(
              jar.stream().map(JarEntry::getName).filter(name -> name.startsWith("librocksdbjni")))
          .containsExactlyInAnyOrder(
              "librocksdbjni-linux64.so",
              "librocksdbjni-linux64-musl.so",
              "librocksdbjni-linux-aarch64.so",
              "librocksdbjni-linux-aarch64-musl.so",
              "librocksdbjni-osx-x86_64.jnilib",
              "librocksdbjni-osx-arm64.jnilib");
    }
  }

  @Test
  void helpNeedsNoCheckout() throws IOException, InterruptedException {
    Box.Ended help =
        Box.onThisMachine(List.of(folder.resolve("rialto").toString(), "--help", "--all"));

    assertThat(help.exitCode()).as(help.words()).isZero();
    assertThat(help.words()).contains("cluster recover", "quote-simulator");
  }

  @Test
  void everyLibraryHasItsLicenceBesideIt() throws IOException {
    Path licences = folder.resolve("licences");
    String others = Files.readString(licences.resolve("OTHERS.txt"));
    List<String> libraries =
        Files.readAllLines(licences.resolve("THIRD-PARTY.txt")).stream()
            .filter(line -> line.startsWith("     ("))
            .toList();

    assertThat(libraries).isNotEmpty();
    assertThat(libraries)
        .allSatisfy(
            line -> {
              Matcher library = LIBRARY.matcher(line);
              assertThat(library.find()).isTrue();
              String text = "texts/" + library.group(2) + "-" + library.group(3) + "-jar";
              assertThat(
                      library.group(1).contains("Apache")
                          || others.contains(library.group(2))
                          || Files.isDirectory(licences.resolve(text)))
                  .isTrue();
            });
  }

  @Test
  void theListOfLicencesNamesRatisAndBothCopiesOfNetty() throws IOException {
    String list = Files.readString(folder.resolve("licences/THIRD-PARTY.txt"));

    assertThat(list)
        .contains(
            "(org.apache.ratis:ratis-server:",
            "io.netty:netty-codec-http2:jar:4.1.",
            "io.grpc:grpc-netty:jar:");
    assertThat(
            Pattern.compile("\\(io\\.netty:[\\w-]+:4\\.2\\.(\\d+)")
                .matcher(list)
                .results()
                .map(netty -> Integer.parseInt(netty.group(1)))
                .distinct())
        .as("4.2.18 is a security release")
        .singleElement()
        .matches(patch -> patch >= 18);
  }

  /** What the image of the programs starts from. */
  private static String baseImage() throws IOException {
    return Files.readAllLines(folder.resolve("Dockerfile")).stream()
        .filter(line -> line.startsWith("FROM "))
        .findFirst()
        .orElseThrow()
        .substring("FROM ".length());
  }
}
