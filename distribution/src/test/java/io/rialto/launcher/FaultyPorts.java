package io.rialto.launcher;

import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.util.CertificateUtils;
import io.rialto.admin.certificates.CertificateMaker;
import io.rialto.admin.cluster.Ports;
import io.rialto.metrics.PagePort;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Loopback ports at which a client fails, each for another cause. */
final class FaultyPorts implements Closeable {

  /** A port, the client's TLS directory or null, and a pattern for the cause and its remedy. */
  record Cause(String endpoint, Path tls, String pattern) {}

  private static final InetSocketAddress LOOPBACK = new InetSocketAddress("127.0.0.1", 0);

  private final List<Closeable> open = new ArrayList<>();

  List<Cause> permanent(Path folder) throws Exception {
    Path good = made(folder.resolve("good"), "127.0.0.1");
    Path other = made(folder.resolve("other"), "n1.example");
    Path expired = made(folder.resolve("expired"), "127.0.0.1");
    redate(expired.resolve("node.crt"), expired.resolve("nodes-ca.key"), 2020);
    Path early = made(folder.resolve("early"), "127.0.0.1");
    redate(early.resolve("node.crt"), early.resolve("nodes-ca.key"), 2099);
    Path oldClient = CertificateMaker.makeClient(good, "alice");
    redate(oldClient.resolve("client.crt"), good.resolve("clients-ca.key"), 2020);
    Path stranger = CertificateMaker.makeClient(other, "bob");
    Files.copy(
        good.resolve("nodes-ca.crt"),
        stranger.resolve("nodes-ca.crt"),
        StandardCopyOption.REPLACE_EXISTING);
    String secure = secure(good);
    String forNodes = grpc(NodeCertificates.of(new TlsFolder(good)).forNodes());
    String plain = grpc(InsecureServerCredentials.create());
    PagePort http = new PagePort(LOOPBACK, Map.of());
    open.add(http::close);
    return List.of(
        new Cause(secure(expired), expired, "certificate expired on .*Jun.*2020: .*rialto certs"),
        new Cause(secure(early), early, "not valid before .*Jun.*2099: .*clock"),
        new Cause(secure, other, "not from a trusted CA: .*nodes-ca.crt"),
        new Cause(secure(other), other, "for another host name: .*--hosts"),
        new Cause(forNodes, good, "requires a client certificate.*client address"),
        new Cause(secure, oldClient, "client.crt is valid from .* to 2020-06-16.*--client"),
        new Cause(secure, stranger, "refused the client certificate: .*--client"),
        new Cause(plain, good, "does not use TLS: omit --tls"),
        new Cause(secure, null, "the port uses TLS: give --tls"),
        new Cause(plain, null, "Raft port.*client address"),
        new Cause(endpoint(http.port()), null, "HTTP port: .*client address"));
  }

  /** Leased and not bound, because on macOS a bound port that does not listen is silent. */
  Cause refusing() throws IOException {
    return new Cause(endpoint(Ports.free(1).get(0)), null, "connection refused: start the node");
  }

  Cause silent() throws IOException {
    return new Cause(endpoint(listening().getLocalPort()), null, "no answer in time: check");
  }

  /** Like a node at its connection limit. */
  Cause closing(Path tls) throws IOException {
    ServerSocket port = listening();
    new Thread(
            new FutureTask<Void>(
                () -> {
                  while (true) {
                    port.accept().close();
                  }
                }))
        .start();
    return new Cause(endpoint(port.getLocalPort()), tls, "closed the connection: .*limit");
  }

  String grpc(ServerCredentials credentials, BindableService... services) throws IOException {
    NettyServerBuilder builder = NettyServerBuilder.forAddress(LOOPBACK, credentials);
    List.of(services).forEach(builder::addService);
    Server server = builder.build().start();
    open.add(server::shutdownNow);
    return endpoint(server.getPort());
  }

  private String secure(Path tls) throws IOException {
    return grpc(NodeCertificates.of(new TlsFolder(tls)).forEverybody());
  }

  private ServerSocket listening() throws IOException {
    ServerSocket port = new ServerSocket(0, 50, LOOPBACK.getAddress());
    open.add(port);
    return port;
  }

  private static String endpoint(int port) {
    return "127.0.0.1:" + port;
  }

  private static Path made(Path folder, String host) throws IOException {
    CertificateMaker.make(folder, List.of(host));
    return folder;
  }

  /** Signs a certificate again, for one day in June of a year. */
  private static void redate(Path file, Path caKey, int year) throws Exception {
    Instant begin = Instant.parse(year + "-06-15T12:00:00Z");
    X509CertificateHolder signed;
    try (InputStream in = Files.newInputStream(file);
        InputStream key = Files.newInputStream(caKey)) {
      X509Certificate old = CertificateUtils.getX509Certificates(in)[0];
      signed =
          new JcaX509v3CertificateBuilder(
                  old.getIssuerX500Principal(),
                  old.getSerialNumber(),
                  Date.from(begin),
                  Date.from(begin.plus(Duration.ofDays(1))),
                  old.getSubjectX500Principal(),
                  old.getPublicKey())
              .build(
                  new JcaContentSignerBuilder("SHA256withECDSA")
                      .build(CertificateUtils.getPrivateKey(key)));
    }
    try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
      out.writeObject(signed);
    }
  }

  @Override
  public void close() throws IOException {
    for (Closeable port : open) {
      port.close();
    }
  }
}
