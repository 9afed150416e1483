package io.rialto.admin.cluster;

import io.rialto.admin.ExitCodes;
import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.KnownClusters;
import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes a copied directory a new cluster incarnation, as {@code cluster recover} does. New ports
 * would not be enough: the Raft log and the join records hold the original's addresses, and the
 * archive, backup folders and saved logins know a cluster by its id.
 */
final class ClusterCopy {

  /** They lead to the original's console. */
  private static final List<String> CONSOLE_FILES =
      List.of("helper.json", "public-url", ConsoleListener.FILE, Ports.CONSOLE_FILE);

  private final Relocation relocation;
  private final Path directory;
  private final Path data;
  private final ClusterFile copied;

  /** Takes the copied node directories, which may be somebody's only saved state. */
  private final Path aside;

  ClusterCopy(Relocation relocation) {
    this.relocation = relocation;
    directory = relocation.directory().path();
    data = relocation.data();
    copied = relocation.file();
    aside = data.resolve("copied-from-" + copied.clusterId());
  }

  boolean hasBegun() {
    return Files.exists(aside);
  }

  void separate(Programs programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    requireOwnData();
    if (!Files.isDirectory(data)) {
      throw relocation.lacksData();
    }
    // The lock of cluster up does not exclude other users and installations.
    try (RandomAccessFile lock =
        new RandomAccessFile(data.resolve(ProcessLedger.LOCK).toFile(), "rw")) {
      if (lock.getChannel().tryLock() == null || isAdopted()) {
        throw new ClusterException(
            "another cluster up is starting " + directory + ": wait for it to end");
      }
      requireNoOtherCluster();
      separateAlone(programs, progress);
    }
  }

  private boolean isAdopted() {
    return ClusterDirectory.find(directory)
        .filter(now -> !now.stored().clusterId().equals(copied.clusterId()))
        .isPresent();
  }

  /** Only what an interrupted adoption has made may be replaced, and that has no database yet. */
  private void requireNoOtherCluster() throws IOException {
    List<Path> own = StoredCluster.nodesOf(copied.clusterId(), data);
    for (Path node : StoredCluster.nodeDirectories(data)) {
      boolean isReplaced = Files.exists(aside.resolve(node.getFileName()));
      if (isReplaced && !own.contains(node) && Files.exists(node.resolve("live"))) {
        throw new ClusterException(
            String.format(
                Locale.ROOT,
                "%s has run in another cluster than %s describes: move that file away to start this data, or copy the original into a new directory",
                node,
                directory.resolve(ClusterFile.NAME)));
      }
    }
  }

  private void separateAlone(Programs programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    List<Path> sources = new ArrayList<>(StoredCluster.nodesOf(copied.clusterId(), data));
    if (sources.stream().anyMatch(node -> Files.exists(aside.resolve(node.getFileName())))) {
      throw new ClusterException(
          data + " mixes two copies: copy the original into a new directory");
    }
    sources.addAll(StoredCluster.nodesOf(copied.clusterId(), aside));
    if (sources.isEmpty()) {
      throw relocation.lacksData();
    }
    requireNoLinks(sources);
    ClusterPlan plan = new ClusterPlan(directory, data, 1, 1, 1, false);
    plan.refuseForeignFiles();
    Optional<ClusterDirectory> original = relocation.directory().original();
    if (original.filter(ClusterDirectory::isSettled).isPresent()) {
      // An earlier release may have started it, and its ports must stay free.
      KnownClusters.remember(original.get().path());
    }
    progress.accept(directory + " is a copy: making it a separate cluster");
    Path made = data.resolve(".recover-copy");
    recover(sources, made, programs, progress);
    StoredCluster next = StoredCluster.below(made).orElseThrow();
    if (!Files.exists(directory.resolve(ClusterFile.NAME))) {
      // Only the data was copied. This file lets the next start resume.
      DurableFiles.createPrivateDirectory(directory);
      // Without a ledger, the directory would pass for a folder for the original's clients.
      forgetProcesses();
      relocation.directory().stored().save(directory);
    }
    replaceNodes(next);
    ClusterFile file = layOut(plan.withTls(copied.tls() != null).withMachine(jar(made)), next);
    Folders.delete(made);
    forgetProcesses();
    if (file.tls() != null && !Files.exists(Path.of(file.tls()))) {
      ClusterLayout.makeCertificates(file);
    }
    relocation.save(file);
    progress.accept(
        "the copy has its own id and ports, and none of the original's logins, API keys,"
            + " invitations, read replicas or public URL; the data as it was copied is in "
            + aside);
  }

  private void requireOwnData() throws IOException {
    ClusterDirectory found = relocation.directory();
    Path former = Path.of(found.original().orElse(found).stored().dataDirectory());
    boolean isLinked =
        Files.exists(data)
            && data.startsWith(directory)
            && !data.toRealPath().startsWith(directory.toRealPath());
    boolean mayBeOthers = found.original().isPresent() || !data.startsWith(directory);
    if (isLinked || (mayBeOthers && ClusterDirectory.isSame(former, data))) {
      throw new ClusterException(
          directory
              + " is a copy, but its data in "
              + data
              + " is the original's: copy that too, and name the copy with --data");
    }
  }

  /** Node directories are only read, so they alone may have hard links, as snapshots do. */
  private void requireNoLinks(List<Path> nodes) throws IOException {
    List<Path> roots = new ArrayList<>(nodes);
    roots.add(Path.of(copied.quoteProxy().data()));
    Folders.list(directory).stream()
        .filter(
            file ->
                file.getFileName()
                    .toString()
                    .matches("tls|targets|(cluster|processes)\\.json|.*\\.log"))
        .forEach(roots::add);
    for (Path root : roots.stream().filter(Files::exists).toList()) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.toList()) {
          if (Files.isSymbolicLink(file) || (!nodes.contains(root) && isHardLink(file))) {
            throw new ClusterException(
                file
                    + " is a link, so this copy may share it with the original: copy the directory"
                    + " again with cp -RLp");
          }
        }
      }
    }
  }

  static boolean isHardLink(Path file) throws IOException {
    return Files.isRegularFile(file) && (int) Files.getAttribute(file, "unix:nlink") > 1;
  }

  private void recover(List<Path> sources, Path made, Programs programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    if (Files.exists(made)) {
      Folders.delete(made);
    }
    List<String> words = new ArrayList<>(List.of("--copy", "--to=" + made));
    StoredCluster.jarOf(copied).ifPresent(jar -> words.add("--machine=" + jar));
    sources.forEach(source -> words.add(source.toString()));
    StringWriter out = new StringWriter();
    StringWriter error = new StringWriter();
    if (WorkerJvm.run(programs.recovery(words), new PrintWriter(out), new PrintWriter(error))
        != ExitCodes.DONE) {
      if (Files.exists(made)) {
        Folders.delete(made);
      }
      if (error.toString().contains("No space left on device")) {
        throw new ClusterException("the disk of " + data + " is full: free space, and repeat this");
      }
      throw new ClusterException(
          "the copy's data cannot be used ("
              + error.toString().strip().lines().reduce("", (earlier, later) -> later)
              + "): copy the original again while it is down, or use ./rialto cluster recover"
              + " --from "
              + sources.get(0));
    }
    out.toString()
        .lines()
        .filter(line -> line.matches("(recovered|WARNING|the new cluster).*"))
        .forEach(progress);
  }

  private void replaceNodes(StoredCluster next) throws IOException {
    DurableFiles.createPrivateDirectory(aside);
    relocation.directory().stored().save(aside);
    for (Path node : StoredCluster.nodesOf(copied.clusterId(), data)) {
      DurableFiles.move(node, aside.resolve(node.getFileName()));
    }
    for (String id : next.nodes()) {
      Path node = ClusterLayout.nodeData(data, id);
      if (Files.exists(node)) {
        // If its name is taken, an interrupted adoption has made it, and it never ran.
        Path kept = aside.resolve(id);
        DurableFiles.move(node, Files.exists(kept) ? next.data().resolve(".unused-" + id) : kept);
      }
      DurableFiles.move(next.data().resolve(id), node);
    }
  }

  /** The configured jar, or else the one that the state holds. */
  private Optional<Path> jar(Path made) throws IOException {
    Path recovered = made.resolve(StoredCluster.JAR);
    if (StoredCluster.jarOf(copied).isPresent() || !Files.exists(recovered)) {
      return Optional.ofNullable(copied.machine()).map(Path::of);
    }
    DurableFiles.move(recovered, data.resolve(StoredCluster.JAR));
    return Optional.of(data.resolve(StoredCluster.JAR));
  }

  /** The ports of a stopped cluster look free. Each try leases others, so the loop ends. */
  private ClusterFile layOut(ClusterPlan plan, StoredCluster next) throws IOException {
    Set<String> taken = new HashSet<>(endpoints(copied));
    KnownClusters.all().forEach(known -> taken.addAll(endpoints(known.stored())));
    ClusterFile file;
    do {
      file = ClusterLayout.onLoopback(plan, next.nodes()).withClusterId(next.clusterId());
    } while (!Collections.disjoint(taken, endpoints(file)));
    return copied.quoteSimulator() == null ? file.withQuoteSimulator(null) : file;
  }

  private static List<String> endpoints(ClusterFile file) {
    return ClusterLayout.members(file).stream()
        .flatMap(member -> ClusterLayout.endpoints(file, member).stream())
        .toList();
  }

  private void forgetProcesses() throws IOException {
    ProcessLedger former = ProcessLedger.load(directory, copied);
    new ProcessLedger(former.delayScale(), former.seed(), former.quotePolicy())
        .withC1(former.prefersC1())
        .afterBootstrap()
        .save(directory);
    for (String name : CONSOLE_FILES) {
      DurableFiles.delete(directory.resolve(name));
    }
    HealthPorts health = new HealthPorts(directory);
    health.forget("console");
    for (String member : ClusterLayout.members(copied)) {
      health.forget(member);
    }
  }
}
