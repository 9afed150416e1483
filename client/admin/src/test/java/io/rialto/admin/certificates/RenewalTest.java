package io.rialto.admin.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewalTest {
  private static final List<String> HOSTS = List.of("127.0.0.1", "node.test");

  @TempDir private Path folder;

  private List<String> startInDays(int days) throws IOException {
    List<String> said = new ArrayList<>();
    Renewal.renewIfDue(folder, Instant.now().plus(Duration.ofDays(days)), said::add);
    return said;
  }

  @Test
  void anExpiredCertificateIsRenewedOnceForItsHostsByItsCa() throws IOException {
    CertificateMaker.make(folder, HOSTS, Duration.ofMinutes(1));
    Files.delete(folder.resolve("clients-ca.key"));
    String ca = Files.readString(folder.resolve("nodes-ca.crt"));

    assertThat(startInDays(0)).singleElement().asString().startsWith("renewed");
    assertThat(startInDays(300)).isEmpty();
    assertThat(CertificateMaker.hosts(folder)).isEqualTo(HOSTS);
    assertThat(folder.resolve("nodes-ca.crt")).hasContent(ca);
  }

  @Test
  void theConsolesIsRenewedTooAndBeforeItExpires() throws IOException {
    CertificateMaker.make(folder, HOSTS);
    CertificateMaker.makeForConsole(folder, List.of("console.test"));
    Path console = folder.resolve("console.crt");
    String before = Files.readString(console);

    assertThat(startInDays(350)).hasSize(2).allMatch(line -> line.startsWith("renewed"));
    assertThat(console).content().isNotEqualTo(before);
    assertThat(CertificateMaker.hostsOf(console)).containsExactly("console.test");
  }

  @Test
  void whatCannotBeRenewedWarnsAndThenRefuses() throws IOException {
    CertificateMaker.make(folder, HOSTS);
    Files.delete(folder.resolve("nodes-ca.key"));
    String remedy = "./rialto certs " + folder;

    assertThat(startInDays(350)).singleElement().asString().contains("expires on", remedy);
    assertThatThrownBy(() -> startInDays(366))
        .hasMessageContainingAll("expired on", "nodes-ca.key is missing", remedy);
    assertThatThrownBy(() -> startInDays(3_651))
        .hasMessageContainingAll("nodes-ca.crt expired", remedy);
  }

  @Test
  void anExpiredCaSignsNothing() throws IOException {
    CertificateMaker.make(folder, HOSTS, Duration.ofMinutes(1));
    String expired = Files.readString(folder.resolve("node.crt"));
    Files.writeString(folder.resolve("nodes-ca.crt"), expired);

    assertThatThrownBy(() -> CertificateMaker.make(folder, HOSTS))
        .hasMessageContaining("nodes-ca.crt expired on");
    assertThat(folder.resolve("node.crt")).hasContent(expired);
  }
}
