package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.admin.cluster.Relocation.Kind;
import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.KnownClusters;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelocationTest {
  @TempDir private Path work;
  private Path a;
  private Path b;

  @BeforeEach
  void useOwnState() throws IOException {
    work = work.toRealPath();
    a = work.resolve("a");
    b = work.resolve("b");
    System.setProperty("rialto.state", work.resolve("state").toString());
  }

  @AfterEach
  void forgetState() {
    System.clearProperty("rialto.state");
  }

  @Test
  void noSubcommandGetsTheOriginalsAddressesFromACopyOrItsCopy() throws IOException {
    ClusterFile original = create(a);
    Path c = copy(copy(a, b), work.resolve("c"));

    for (Path copy : List.of(b, c)) {
      assertThatThrownBy(() -> ClusterFile.load(copy))
          .hasMessageContainingAll("is a copy of " + a, "cluster up --cluster " + copy);
      assertThatThrownBy(() -> adopt(copy, null, Kind.MOVED))
          .hasMessageContaining("without --moved");
    }
    assertThat(ClusterFile.load(a)).isEqualTo(original);
  }

  @Test
  void aFolderWithOnlyTheFileLeadsToTheClusterAndNeverReplacesIt() throws IOException {
    ClusterFile original = create(a);
    original.save(b);
    copy(a.resolve("tls"), b.resolve("tls"));

    assertThat(ClusterFile.load(b)).isEqualTo(original);
    assertThat(ProcessCluster.open(b, null, line -> {}).directory()).isEqualTo(a);
    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContaining("holds no node");

    Files.move(a, work.resolve("out-of-sight"));
    assertThat(ClusterFile.load(b)).isEqualTo(original);
    assertThatThrownBy(() -> ProcessCluster.open(b, null, line -> {}).launch("n1"))
        .hasMessageContaining("was started in " + a);
    assertThatThrownBy(() -> adopt(b, null, Kind.MOVED)).hasMessageContaining("holds no node");
  }

  @Test
  void aRunningClustersDirectoryServesClientsUnderAnyName() throws IOException {
    ClusterFile original = create(a);
    Files.move(a, b);
    Path group = Files.createDirectories(b.resolve("n1/raft/group"));

    try (RandomAccessFile lock = new RandomAccessFile(group + "/in_use.lock", "rw")) {
      assertThatThrownBy(() -> ClusterFile.load(b)).hasMessageContaining("moved or copied");
      lock.getChannel().lock();
      assertThat(ClusterFile.load(b)).isEqualTo(original);
    }
  }

  @Test
  void theOnlyDataIsNotTakenForACopy() throws Exception {
    ClusterFile original = create(a);
    copy(a, b);
    Folders.delete(a.resolve("n1"));

    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContainingAll("--moved", "--copied");
    adopt(b, null, Kind.MOVED);

    assertThat(ClusterFile.load(b).clusterId()).isEqualTo(original.clusterId());
  }

  @Test
  void aCopyThatRanOnTheOriginalsDataDoesNotSilentlyGoBackToItsOwn() throws IOException {
    ClusterFile original = create(a);
    ProcessLedger.load(copy(a, b), original)
        .with("n1", new ProcessMark(Integer.MAX_VALUE - 1, System.currentTimeMillis() + 60_000))
        .save(b);

    assertThatThrownBy(() -> adopt(b, null, null))
        .hasMessageContaining("was last started on the data in " + a);
  }

  @Test
  void aCopyThatHasRunKeepsItsDataWhenTheOriginalsFileIsCopiedAgain() throws IOException {
    ClusterFile original = create(a);
    Path aside = Files.createDirectory(copy(a, b).resolve("copied-from-" + original.clusterId()));
    copy(a.resolve("n1"), aside.resolve("n1"));
    Files.writeString(b.resolve("n1/identity.properties"), "node=n1\ncluster=adopted");
    Path database = Files.createDirectory(b.resolve("n1/live"));

    assertThatThrownBy(() -> adopt(b, null, null))
        .hasMessageContaining("has run in another cluster");
    assertThat(database).exists();
  }

  @Test
  void theSlowerOfTwoStartsDoesNotAdoptAgain() throws IOException {
    ClusterFile original = create(a);
    Relocation slower = Relocation.of(copy(a, b), Optional.empty()).orElseThrow();
    original.withClusterId("adopted").save(b);

    assertThatThrownBy(() -> slower.adopt(Optional.empty(), null, line -> {}))
        .hasMessageContaining("another cluster up");
  }

  @Test
  void onlyTheEntriesOfClustersThatAreGoneAreDeleted() throws IOException {
    create(a);
    Path folder = Files.createDirectories(work.resolve("state/directory-of-mine"));
    Path gone = Files.writeString(work.resolve("state/directory-of-gone"), b.toString());

    KnownClusters.remember(a);

    assertThat(folder).exists();
    assertThat(gone).doesNotExist();
    assertThat(KnownClusters.all()).extracting(ClusterDirectory::path).containsExactly(a);
  }

  @Test
  void aCopyThatRelease030AdoptedIsKnownBesideItsOriginal() throws IOException {
    Path fixture = Path.of("src/test/resources/fixtures/copy-0.3.0");
    try (Stream<Path> files = Files.walk(fixture)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = work.resolve(fixture.relativize(file));
        Files.createDirectories(target.getParent());
        Files.writeString(
            target, Files.readString(file).replace("/tmp/release-0.3.0", work.toString()));
      }
    }
    Path original = work.resolve("original");
    Path copy = work.resolve("locks");

    assertThat(KnownClusters.all())
        .allMatch(ClusterDirectory::isSettled)
        .extracting(ClusterDirectory::path)
        .containsExactly(original, copy);

    // Without the adoption's last step, only the folder copied-from-ID says what this is.
    ClusterFile.load(original).save(copy);
    assertThat(Relocation.of(copy, Optional.empty()).orElseThrow().kind()).contains(Kind.COPIED);
  }

  @Test
  void aSecondNameIsNoCopy() throws IOException {
    create(a);
    Files.createSymbolicLink(b, a);

    assertThat(Relocation.of(b, Optional.of(b))).isEmpty();
    assertThat(ProcessCluster.open(b, null, line -> {}).directory()).isEqualTo(a);
  }

  @Test
  void aMoveChangesOnlyPaths() throws Exception {
    ClusterFile file = create(a).withMachine(a.resolve("shop.jar").toString());
    file.save(a);
    String key = Files.createFile(a.resolve("key")).toString();
    new PriceSettings(Map.of("--prices", List.of("finnhub"), "--prices-key-file", List.of(key)))
        .save(file);
    String text = Files.readString(a.resolve(ClusterFile.NAME));
    Files.move(a, b);

    adopt(b, null, null);

    assertThat(b.resolve(ClusterFile.NAME)).hasContent(text.replace(a.toString(), b.toString()));
    assertThat(PriceSettings.of(ClusterFile.load(b)).words())
        .containsExactlyInAnyOrder("--prices=finnhub", "--prices-key-file=" + b.resolve("key"));
  }

  @Test
  void aDirectoryWhoseOriginalIsGoneStartsAsMovedWithAWarning() throws Exception {
    ClusterFile original = create(a);
    copy(a, b);
    Folders.delete(a);
    ProcessCluster viewed = Relocation.view(b, null, line -> {});
    viewed.stop();
    assertThat(viewed.file().dataDirectory()).isEqualTo(b.toString());
    List<String> lines = new ArrayList<>();

    Relocation.of(b, Optional.of(b)).orElseThrow().adopt(Optional.empty(), null, lines::add);

    assertThat(lines.get(0)).startsWith("WARNING");
    assertThat(ClusterFile.load(b).clusterId()).isEqualTo(original.clusterId());
  }

  @Test
  void aDirectoryWithAnArchiveIsNotTakenForAMove() throws Exception {
    ClusterFile original = create(a);
    Files.createDirectory(a.resolve("n1/archive-cache"));
    copy(a, b);
    Files.move(a, work.resolve("c"));

    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContainingAll("--moved", "--copied");

    adopt(b, null, Kind.MOVED);
    assertThat(ClusterFile.load(b).endpoints()).isEqualTo(original.endpoints());
    assertThatThrownBy(() -> adopt(work.resolve("c"), null, null))
        .hasMessageContaining("has since run in " + b);
  }

  @Test
  void aCopyThatCouldReachItsOriginalIsNotTakenForAMove() throws IOException {
    ClusterFile original = create(a);
    copy(a, b);
    Files.delete(a.resolve(ClusterFile.NAME));
    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContaining("may still hold");
    Folders.delete(a);

    // A configuration entry whose only voter is n1, and then n2.
    Path voters = Files.createDirectories(b.resolve("n1/raft/g/current")).resolve("raft-meta.conf");
    Files.write(voters, new byte[] {34, 6, 10, 4, 10, 2, 'n', '1'});
    assertThat(kind(b)).contains(Kind.MOVED);
    Files.write(voters, new byte[] {34, 6, 10, 4, 10, 2, 'n', '2'});
    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContaining("run elsewhere");
    // And one with n2 as a read replica.
    Files.write(voters, new byte[] {34, 6, 26, 4, 10, 2, 'n', '2'});
    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContaining("run elsewhere");

    Files.createLink(work.resolve("link"), b.resolve("n1/identity.properties"));
    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContaining("are links");

    ProcessLedger.load(b, original).with("n1", ProcessMark.of(ProcessHandle.current())).save(b);
    try (RandomAccessFile lock = new RandomAccessFile(b + "/n1/raft/g/in_use.lock", "rw")) {
      lock.getChannel().lock();
      assertThat(kind(b)).isEmpty();
    }
    assertThatThrownBy(() -> adopt(b, null, Kind.MOVED)).hasMessageContaining("still runs");
    assertThatThrownBy(() -> Relocation.view(b, null, line -> {}))
        .hasMessageContaining("or copied");
  }

  @Test
  void aCopyThatIsPutBackIsTheClusterUnlessTheOriginalWentOnElsewhere() throws Exception {
    ClusterFile original = create(a);
    Path saved = copy(a, work.resolve("saved"));
    Files.move(a, b);
    Files.move(saved, a);
    assertThat(ClusterFile.load(a)).isEqualTo(original);
    assertThat(kind(b)).contains(Kind.COPIED);

    Files.move(a, saved);
    adopt(b, null, null);
    Files.move(saved, a);
    assertThatThrownBy(() -> ClusterFile.load(a)).hasMessageContaining("has since run in " + b);
    assertThatThrownBy(() -> adopt(a, null, null))
        .hasMessageContainingAll("has since run in " + b, "--moved", "--copied");

    ProcessLedger stopped = ProcessLedger.load(b, original);
    stopped.with("n1", ProcessMark.of(ProcessHandle.current())).save(b);
    assertThatThrownBy(() -> adopt(a, null, Kind.MOVED)).hasMessageContaining("still runs");
    stopped.save(b);
    adopt(a, null, Kind.MOVED);
    assertThat(ClusterFile.load(a)).isEqualTo(original);
    assertThat(kind(b)).isEmpty();
  }

  @Test
  void separateDataFollowsAMoveAndIsNeverShared() throws Exception {
    Path data = work.resolve("data");
    ClusterFile original = create(data);
    copy(a, b);
    assertThatThrownBy(() -> adopt(b, null, null)).hasMessageContaining("is the original's");

    Path moved = Files.move(data, work.resolve("moved"));
    adopt(a, moved, null);
    assertThat(ClusterFile.load(a).tls()).isEqualTo(original.tls());
    assertThat(ClusterFile.load(a).node("n1").data()).isEqualTo(moved.resolve("n1").toString());
    assertThatThrownBy(() -> adopt(b, moved, null)).hasMessageContaining("is the original's");
    assertThat(kind(copy(moved, work.resolve("data-only")))).contains(Kind.COPIED);
  }

  @Test
  void aCopyWithLinksIntoTheOriginalIsRefused() throws IOException {
    create(a);
    for (String name : List.of("n1", "tls", "quote-proxy/quote-keys.txt")) {
      Path link = copy(a, b).resolve(name);
      Folders.delete(link);
      if (Files.isDirectory(a.resolve(name))) {
        Files.createSymbolicLink(link, a.resolve(name));
      } else {
        Files.createLink(link, a.resolve(name));
      }
      assertThatThrownBy(() -> adopt(b, null, null)).hasMessageStartingWith(link + " is a link");
      Folders.delete(b);
    }
  }

  @Test
  void noOtherConsoleTakesThePortBehindAReverseProxy() throws IOException {
    create(a);
    KnownClusters.remember(a);
    int next = Ports.forConsole() + 1;
    Files.writeString(a.resolve("public-url"), "https://contest.test/\n");
    Files.writeString(a.resolve(Ports.CONSOLE_FILE), next + "\n");

    assertThat(Ports.forConsole()).isNotEqualTo(next);
  }

  private ClusterFile create(Path data) throws IOException {
    ClusterPlan plan = new ClusterPlan(a, data, 1, 1, 1, false).withTls(true);
    ClusterFile file = ProcessCluster.create(plan, null, line -> {}).file();
    Files.writeString(
        Files.createDirectory(data.resolve("n1")).resolve("identity.properties"),
        "node=n1\ncluster=" + file.clusterId());
    Files.createDirectory(data.resolve("quote-proxy"));
    Files.createFile(Programs.quoteKeys(file));
    startedAt(System.currentTimeMillis());
    return file;
  }

  private void startedAt(long millis) throws IOException {
    ProcessLedger.load(a, ClusterFile.load(a))
        .with("n1", new ProcessMark(Integer.MAX_VALUE, millis))
        .save(a);
  }

  private static Optional<Kind> kind(Path place) throws IOException {
    return Relocation.of(place, Optional.empty()).orElseThrow().kind();
  }

  private static void adopt(Path place, Path data, Kind stated) throws Exception {
    Relocation.of(place, Optional.ofNullable(data))
        .orElseThrow()
        .adopt(Optional.ofNullable(stated), null, line -> {});
  }

  private static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
    return to;
  }
}
