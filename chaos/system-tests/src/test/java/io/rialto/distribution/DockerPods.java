package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Does for single pods what a kubelet and the cluster's DNS would: runs a pod template's containers
 * in Docker, with their commands, variables, mounts, user, limits and names.
 */
final class DockerPods {
  private static final String DOMAIN = ".rialto.svc.cluster.local";
  private static final String SUBNET = "10.79.0.";

  private final String network;
  private final Path folder;
  private final Map<String, JsonNode> objects = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>();
  private int lastAddress = 10;

  /**
   * @param items the namespace's objects, as the API server has them
   */
  DockerPods(String network, Path folder, JsonNode items) {
    this.network = network;
    this.folder = folder;
    items.forEach(
        item ->
            objects.put(
                item.get("kind").asString() + "/" + item.at("/metadata/name").asString(), item));
  }

  void makeNetwork() throws IOException, InterruptedException {
    remove();
    docker(List.of("network", "create", "--internal", "--subnet", SUBNET + "0/24", network));
  }

  JsonNode object(String kindAndName) {
    return objects.get(kindAndName);
  }

  /** The kind and name of a component's Job, whose name ends in a hash. */
  String job(String component) {
    return objects.keySet().stream()
        .filter(name -> name.startsWith("Job/rialto-" + component + "-"))
        .findAny()
        .orElseThrow();
  }

  /** Starts a pod at an address that none has had. Its claims outlast it. */
  void start(String workload, String pod) throws IOException, InterruptedException {
    run(workload, pod, "--detach");
  }

  /** Runs a job's pod to its end, which must be good; returns its output. */
  String complete(String workload, String pod) throws IOException, InterruptedException {
    return run(workload, pod, "--rm");
  }

  private String run(String workload, String pod, String mode)
      throws IOException, InterruptedException {
    JsonNode template = object(workload).findValue("template");
    JsonNode spec = template.get("spec");
    for (JsonNode container : spec.path("initContainers")) {
      docker(command(List.of("--rm", "--network=none"), spec, container, pod));
    }
    addresses.put(pod, SUBNET + ++lastAddress);
    List<String> options =
        new ArrayList<>(
            List.of(
                mode,
                "--name=" + network + pod,
                "--network=" + network,
                "--ip=" + addresses.get(pod),
                "--hostname=" + spec.path("hostname").asString(pod)));
    for (String service : servicesOf(template.at("/metadata/labels"))) {
      options.add("--network-alias=" + service + DOMAIN);
      if (service.equals(object(workload).at("/spec/serviceName").asString())) {
        options.add("--network-alias=" + pod + "." + service + DOMAIN);
      }
    }
    return docker(command(options, spec, spec.at("/containers/0"), pod));
  }

  private List<String> servicesOf(JsonNode labels) {
    return objects.values().stream()
        .filter(item -> item.get("kind").asString().equals("Service"))
        .filter(
            service -> labels.properties().containsAll(service.at("/spec/selector").properties()))
        .map(service -> service.at("/metadata/name").asString())
        .toList();
  }

  private List<String> command(List<String> options, JsonNode spec, JsonNode container, String pod)
      throws IOException {
    List<String> words =
        new ArrayList<>(List.of("run", "--label=" + network, "--read-only", "--cap-drop=ALL"));
    words.addAll(options);
    words.add(
        "--user="
            + spec.at("/securityContext/runAsUser")
            + ":"
            + spec.at("/securityContext/runAsGroup"));
    words.add("--memory=" + container.at("/resources/limits/memory").asString().replace("i", ""));
    for (JsonNode mount : container.get("volumeMounts")) {
      Path volume = volume(spec, mount.get("name").asString(), pod);
      words.add(
          "--volume="
              + volume
              + ":"
              + mount.get("mountPath").asString()
              + (mount.path("readOnly").asBoolean() ? ":ro" : ""));
    }
    List<String> arguments = new ArrayList<>();
    container.path("command").forEach(word -> arguments.add(word.asString()));
    if (!arguments.isEmpty()) {
      words.add("--entrypoint=" + arguments.remove(0));
    }
    container.path("args").forEach(word -> arguments.add(word.asString()));
    for (JsonNode variable : container.path("env")) {
      if (variable.has("value")) {
        words.add(
            "--env=" + variable.get("name").asString() + "=" + variable.get("value").asString());
        continue;
      }
      assertThat(variable.at("/valueFrom/fieldRef/fieldPath").asString())
          .isEqualTo("metadata.name");
      arguments.replaceAll(word -> word.replace("$(" + variable.get("name").asString() + ")", pod));
    }
    // The tests' JVM flags, from this process. ComposeIT runs the image with its own.
    words.add("--env=RIALTO_JVM_OPTIONS");
    words.add(container.get("image").asString());
    words.addAll(arguments);
    return words;
  }

  private Path volume(JsonNode spec, String name, String pod) throws IOException {
    for (JsonNode volume : spec.get("volumes")) {
      if (volume.get("name").asString().equals(name)) {
        if (volume.has("persistentVolumeClaim")) {
          return claim(volume.at("/persistentVolumeClaim/claimName").asString());
        }
        Path fresh = open(Files.createTempDirectory(folder, name));
        if (volume.has("secret")) {
          writeSecret(volume.get("secret"), fresh);
        }
        return fresh;
      }
    }
    return claim(name + "-" + pod);
  }

  private Path claim(String name) throws IOException {
    return open(Files.createDirectories(folder.resolve(name).resolve("lost+found")).getParent());
  }

  private static Path open(Path directory) throws IOException {
    return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  private void writeSecret(JsonNode source, Path directory) throws IOException {
    JsonNode data = object("Secret/" + source.get("secretName").asString()).get("data");
    Map<String, String> keysByPath = new HashMap<>();
    if (source.has("items")) {
      source
          .get("items")
          .forEach(item -> keysByPath.put(item.get("path").asString(), item.get("key").asString()));
    } else {
      data.propertyNames().forEach(key -> keysByPath.put(key, key));
    }
    for (Map.Entry<String, String> file : keysByPath.entrySet()) {
      Files.write(
          directory.resolve(file.getKey()),
          Base64.getDecoder().decode(data.get(file.getValue()).asString()));
    }
  }

  /** Deletes a stopped node's claim, so that its next pod gets an empty one. */
  void loseVolume(String pod) throws IOException {
    Files.move(folder.resolve("data-" + pod), folder.resolve("lost-" + pod + "-" + address(pod)));
  }

  /** Runs a line of shell in a pod, as {@code kubectl exec} does. */
  void exec(String pod, String line) throws IOException, InterruptedException {
    docker(List.of("exec", network + pod, "sh", "-c", line));
  }

  void awaitLog(String pod, String words) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(docker(List.of("logs", network + pod))).contains(words));
  }

  String address(String pod) {
    return addresses.get(pod);
  }

  /** Waits until all of its probes succeed. */
  void awaitProbes(String workload, String pod) {
    for (JsonNode probe : object(workload).findValues("httpGet")) {
      URI page =
          URI.create(
              "http://" + address(pod) + ":" + probe.get("port") + probe.get("path").asString());
      await(page + " of " + pod)
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofMillis(500))
          .pollDelay(Duration.ZERO)
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(() -> page.toURL().openStream().close());
    }
  }

  /** Kills it, and keeps its log. */
  void delete(String pod) throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve(pod + "-" + address(pod) + ".log"),
        Box.docker("logs", network + pod).words());
    Box.docker("rm", "--force", "--volumes", network + pod);
  }

  void remove() throws IOException, InterruptedException {
    for (String pod : addresses.keySet()) {
      delete(pod);
    }
    for (String left :
        Box.docker("ps", "--all", "--quiet", "--filter=label=" + network)
            .words()
            .lines()
            .toList()) {
      Box.docker("rm", "--force", "--volumes", left);
    }
    Box.docker("network", "rm", network);
  }

  private static String docker(List<String> words) throws IOException, InterruptedException {
    Box.Ended ended = Box.docker(words.toArray(String[]::new));
    assertThat(ended.exitCode()).as("%s: %s", words, ended.lastLines()).isZero();
    return ended.words();
  }
}
