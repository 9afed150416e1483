package io.rialto.tls;

import io.grpc.util.AdvancedTlsX509KeyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/** The certificate that a console or gateway presents. It can be renewed while that serves. */
public final class ConsoleCertificate {
  private final TlsFolder folder;
  private final AdvancedTlsX509KeyManager own = new AdvancedTlsX509KeyManager();
  private volatile X509Certificate[] inUse;
  private volatile boolean isReloadFailed;

  /** Reads it; the exception's message names the file that is missing or wrong. */
  public ConsoleCertificate(TlsFolder folder) throws IOException {
    this.folder = folder;
    use(folder.certificates(TlsFolder.CONSOLE));
  }

  /** For a server's port. New connections get the certificate in use. */
  public SSLContext context() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS", FullHandshakes.PROVIDER);
      context.init(new KeyManager[] {own}, null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(file() + " cannot be used: " + e.getMessage(), e);
    }
  }

  /**
   * Reloads it every ten seconds, until the process ends.
   *
   * @param alarm is told, a line at a time, of refused files and daily of a near expiry
   */
  public void watch(Consumer<String> alarm) {
    new RenewalWatch(file(), this::reload, this::end, alarm).start();
  }

  /**
   * Uses the folder's files if they have changed. The new certificate must match its key, be valid
   * now and share a host name with the one in use.
   *
   * @throws IOException if they are refused; those in use stay
   */
  public synchronized void reload() throws IOException {
    boolean isFailed = true;
    try {
      X509Certificate[] found = folder.certificates(TlsFolder.CONSOLE);
      if (Arrays.equals(found, inUse)) {
        // A key that has changed alone would stop the next start.
        folder.key(TlsFolder.CONSOLE_KEY, found[0]);
      } else {
        Optional<String> fault =
            NodeCredentials.timeFault(file(), found[0])
                .or(() -> NodeCredentials.lostHost(file(), inUse[0], found[0], List.of()));
        if (fault.isPresent()) {
          throw new IOException(fault.get());
        }
        use(found);
      }
      isFailed = false;
    } finally {
      isReloadFailed = isFailed;
    }
  }

  private void use(X509Certificate[] chain) throws IOException {
    own.updateIdentityCredentials(chain, folder.key(TlsFolder.CONSOLE_KEY, chain[0]));
    inUse = chain;
  }

  /** Whether the latest {@link #reload} has refused the folder's files. */
  public boolean isReloadFailed() {
    return isReloadFailed;
  }

  /** When the first certificate in the chain in use expires. */
  public Instant end() {
    return Authorities.earliestEnd(Stream.of(inUse));
  }

  /** The hash of the public key in use, for curl's {@code --pinnedpubkey}. */
  public String pin() {
    return pinOf(inUse[0]);
  }

  static String pinOf(X509Certificate certificate) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(certificate.getPublicKey().getEncoded());
      return "sha256//" + Base64.getEncoder().encodeToString(hash);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no SHA-256", e);
    }
  }

  private Path file() {
    return folder.file(TlsFolder.CONSOLE);
  }
}
