package io.rialto.admin.certificates;

import io.grpc.util.CertificateUtils;
import io.rialto.client.cli.Reason;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Renews a local cluster's certificates before it starts. */
public final class Renewal {

  /** From then on, nodes warn. */
  private static final Duration AHEAD = Duration.ofDays(30);

  private Renewal() {}

  /**
   * Renews those that Rialto made and that expire within 30 days of {@code now}.
   *
   * @throws IOException that names the remedy, if the nodes are left without a valid certificate
   */
  public static void renewIfDue(Path folder, Instant now, Consumer<String> progress)
      throws IOException {
    Path ca = folder.resolve(TlsFolder.NODES_AUTHORITY);
    CertificateMaker.requireUnexpired(ca, Collections.max(ends(ca)), now);
    Path node = folder.resolve(TlsFolder.NODE);
    Instant end = ends(node).get(0);
    if (end.isBefore(now.plus(AHEAD))) {
      try {
        CertificateMaker.renewNode(folder);
        progress.accept("renewed " + node + ", which was valid until " + end);
      } catch (IOException failure) {
        String sentence =
            String.format(
                Locale.ROOT,
                "%s %s on %s and cannot be renewed (%s): replace it, or run ./rialto certs %s with the CAs' keys in place",
                node,
                end.isBefore(now) ? "expired" : "expires",
                end,
                Reason.of(failure),
                folder);
        if (end.isBefore(now)) {
          throw new IOException(sentence, failure);
        }
        progress.accept(sentence);
      }
    }
    renewConsole(folder, now, progress);
  }

  /** Sees to it that the folder has a self-signed console certificate for this host. */
  public static void keepConsoleValid(
      Path folder, String host, Instant now, Consumer<String> progress) throws IOException {
    Path console = folder.resolve(TlsFolder.CONSOLE);
    if (Files.exists(console) && CertificateMaker.hostsOf(console).contains(host)) {
      renewConsole(folder, now, progress);
    } else {
      CertificateMaker.makeForConsole(folder, List.of(host));
      progress.accept("made " + console + ", which is self-signed: browsers will warn about it");
    }
  }

  /** The cluster runs without this one, so a failure is only reported. */
  private static void renewConsole(Path folder, Instant now, Consumer<String> progress) {
    Path console = folder.resolve(TlsFolder.CONSOLE);
    try {
      if (Files.exists(console) && ends(console).get(0).isBefore(now.plus(AHEAD))) {
        CertificateMaker.makeForConsole(folder, CertificateMaker.hostsOf(console));
        progress.accept("renewed " + console + "; browsers must accept it again");
      }
    } catch (IOException failure) {
      progress.accept("the console's certificate was not renewed: " + Reason.of(failure));
    }
  }

  private static List<Instant> ends(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      List<Instant> ends =
          Stream.of(CertificateUtils.getX509Certificates(in))
              .map(certificate -> certificate.getNotAfter().toInstant())
              .toList();
      if (ends.isEmpty()) {
        throw new IOException(file + " holds no certificate");
      }
      return ends;
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }
}
