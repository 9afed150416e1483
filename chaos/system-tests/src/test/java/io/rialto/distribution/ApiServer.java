package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.Ports;
import io.rialto.chaos.cluster.GuardedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A Kubernetes API server with its etcd, on loopback. Nothing acts on what it stores. */
final class ApiServer implements AutoCloseable {
  private final Path programs;
  private final Path folder;
  private final List<GuardedServer> servers = new ArrayList<>();

  /**
   * @param programs the folder with kube-apiserver, kubectl and helm
   */
  ApiServer(Path programs, Path folder) {
    this.programs = programs;
    this.folder = folder;
  }

  void start() throws IOException, InterruptedException {
    List<Integer> ports = Ports.free(3);
    String etcd = "http://127.0.0.1:" + ports.get(0);
    String token = UUID.randomUUID().toString();
    Files.writeString(folder.resolve("tokens.csv"), token + ",test,1,system:masters\n");
    Files.writeString(
        folder.resolve("kubeconfig"),
        """
        clusters: [{name: t, cluster: {server: "https://127.0.0.1:%d", certificate-authority: certs/apiserver.crt}}]
        users: [{name: t, user: {token: "%s"}}]
        contexts: [{name: t, context: {cluster: t, user: t}}]
        current-context: t
        """
            .formatted(ports.get(2), token));
    ok("openssl genrsa -out accounts.key 2048");
    serve(
        "etcd",
        "--data-dir=etcd --listen-client-urls="
            + etcd
            + " --advertise-client-urls="
            + etcd
            + " --listen-peer-urls=http://127.0.0.1:"
            + ports.get(1));
    serve(
        programs.resolve("kube-apiserver").toString(),
        "--etcd-servers="
            + etcd
            + " --secure-port="
            + ports.get(2)
            + " --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none"
            + " --cert-dir=certs --token-auth-file=tokens.csv --authorization-mode=RBAC"
            + " --service-account-issuer=https://127.0.0.1 --service-account-key-file=accounts.key"
            + " --service-account-signing-key-file=accounts.key --service-cluster-ip-range=10.96.0.0/24");
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> ok("kubectl get --raw /readyz"));
  }

  private void serve(String program, String options) throws IOException {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of(options.split(" ")));
    servers.add(
        new GuardedServer(command, folder.resolve(Path.of(program).getFileName() + ".log")));
  }

  /** Runs a script in its folder, in which kubectl and helm know this server and no other. */
  Box.Ended run(String script) throws IOException, InterruptedException {
    return Box.onThisMachine(
        List.of(
            "env",
            "-C",
            folder.toString(),
            "HOME=" + folder,
            "KUBECONFIG=" + folder.resolve("kubeconfig"),
            "PATH=" + programs + ":" + System.getenv("PATH"),
            "bash",
            "-eo",
            "pipefail",
            "-c",
            script));
  }

  String ok(String script) throws IOException, InterruptedException {
    Box.Ended ended = run(script);
    assertThat(ended.exitCode()).as(ended.lastLines()).isZero();
    return ended.words();
  }

  @Override
  public void close() throws IOException {
    for (GuardedServer server : servers) {
      server.close();
    }
  }
}
