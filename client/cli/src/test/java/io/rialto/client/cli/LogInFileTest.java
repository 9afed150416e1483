package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets a system property")
class LogInFileTest {
  private static final String HOME = "rialto.home";

  @TempDir private Path home;
  private String formerHome;

  @BeforeEach
  void moveHome() {
    formerHome = System.setProperty(HOME, home.toString());
  }

  @AfterEach
  void restoreHome() {
    if (formerHome == null) {
      System.clearProperty(HOME);
    } else {
      System.setProperty(HOME, formerHome);
    }
  }

  @Test
  void aLoginIsFoundUnderAnyOfItsEndpointsInAnyOrder() throws IOException {
    at("a:1", "b:1", "c:1").put("root", "secret");

    assertThat(at("c:1", "b:1", "a:1").token(null)).isEqualTo("secret");
    assertThat(at("d:1", "c:1").token("ROOT")).isEqualTo("secret");
    assertThat(at("d:1", "a:2").token(null)).isEmpty();
  }

  @Test
  void aLoginThatAnEarlierReleaseStoredUnderTheFirstEndpointIsFound() throws IOException {
    Files.writeString(
        Files.createDirectories(folder()).resolve("b_1.json"),
        "{\"latest\": \"root\", \"tokens\": {\"root\": \"secret\"}}");

    assertThat(at("a:1", "b:1").token(null)).isEqualTo("secret");
  }

  @Test
  void aFileThatAnEditorSavedIsRead() throws IOException {
    Files.writeString(
        Files.createDirectories(folder()).resolve("a_1.json"),
        "\ufeff{\"latest\": \"root\", \"tokens\": {\"root\": \" secret\\n\"}}\r\n");

    assertThat(at("a:1").token(null)).isEqualTo("secret");
  }

  @Test
  void aDamagedTokenOrFileIsReportedWithoutTheToken() throws IOException {
    at("a:1").put("root", "s3cr\net");
    assertThatIOException()
        .isThrownBy(() -> at("a:1").token(null))
        .withMessageContaining("the stored login of root")
        .withMessageNotContaining("s3cr");

    Files.writeString(folder().resolve("a_1.json"), "s3cret");
    assertThatIOException()
        .isThrownBy(() -> at("a:1").token(null))
        .withMessageNotContaining("s3cr")
        .withNoCause();
  }

  @Test
  void aLoginUnderAClusterIdIsNotSentToEndpoints() throws IOException {
    LogInFile.of("rialto").put("root", "secret");

    assertThat(at("a:1").token(null)).isEmpty();
  }

  @Test
  void theLatestLoginCountsWhicheverEndpointHasIt() throws IOException {
    at("a:1", "b:1", "c:1").put("root", "expired");
    at("a:1").put("alice", "hers");
    ageAll();
    at("b:1").put("root", "fresh");

    assertThat(at("a:1", "b:1", "c:1").token(null)).isEqualTo("fresh");
    assertThat(at("c:1", "b:1", "a:1").token("root")).isEqualTo("fresh");
    assertThat(at("c:1", "b:1", "a:1").token("alice")).isEqualTo("hers");
  }

  @Test
  void aLogoutLeavesNoTokenAndMakesNobodyElseTheLatest() throws IOException {
    at("a:1", "b:1").put("root", "secret");
    at("a:1", "b:1").put("alice", "hers");
    at("b:1").put("root", "secret");
    ageAll();
    at("a:1").put("alice", "newer");

    at("b:1", "a:1").remove("alice");

    assertThat(at("a:1", "b:1").token(null)).isEmpty();
    assertThatIOException().isThrownBy(() -> at("a:1", "b:1").token("alice"));
    assertThat(at("a:1", "b:1").token("root")).isEqualTo("secret");
  }

  @Test
  void aLoginThatCannotBeStoredNamesItsFile() throws IOException {
    Files.createSymbolicLink(home.resolve(".rialto"), home.resolve("unmounted"));

    assertThatIOException()
        .isThrownBy(() -> at("a:1").put("root", "secret"))
        .withMessageContaining("cannot store the login in " + folder().resolve("a_1.json"));
  }

  private static LogInFile at(String... endpoints) {
    return LogInFile.of(List.of(endpoints));
  }

  private Path folder() {
    return home.resolve(".rialto/logins");
  }

  private void ageAll() throws IOException {
    try (Stream<Path> files = Files.list(folder())) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
      }
    }
  }
}
