package io.rialto.node.archive;

import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Tells this cluster's store from whatever else is found at its address. {@code archive set} leaves
 * a marker object named after the cluster incarnation, and nodes write only beside that marker. So
 * they write neither to an empty mount point nor, after a restore, to their predecessor's archive.
 * Blocks; thread-safe.
 *
 * <p>That marker is {@code clusters/life-<incarnation>}. A move adds one whose name ends in {@code
 * -store-<n>}, to find out whether two addresses are one store. {@code rialto-probe.txt} tests the
 * store before a damaged object is replaced.
 */
final class StoreClaim {
  private static final String MARKERS = "clusters/";
  private static final String LIFE = "life-";
  private static final String README = "rialto-archive.txt";
  private static final String TEXT =
      "Audit events of a Rialto cluster. Its nodes and backups no longer have them: delete nothing.\n";

  private final ReplicatedMachine machine;
  private final ArchiveStores stores;
  private final Scratch scratch;
  private final long restoredLife;
  private final DirectoryMark copy;

  /**
   * @param restoredLife the incarnation that a restore began, or 0. The rows name the predecessor
   *     until its first entry.
   */
  StoreClaim(
      ReplicatedMachine machine,
      ArchiveStores stores,
      Scratch scratch,
      long restoredLife,
      DirectoryMark copy) {
    this.machine = machine;
    this.stores = stores;
    this.scratch = scratch;
    this.restoredLife = restoredLife;
    this.copy = copy;
  }

  /** As a restored cluster's id ends. */
  static String nameOf(long life) {
    return LIFE + Long.toString(life, Character.MAX_RADIX);
  }

  private String name() {
    try (StateView view = machine.briefView()) {
      return nameOf(restoredLife == 0 ? ClusterLife.idIn(view) : restoredLife);
    }
  }

  /** Makes a store this cluster's; throws unless it can be written and read. */
  void take(ObjectStore store) throws IOException {
    if (!has(store, README)) {
      write(store, README);
    }
    write(store, MARKERS + name());
  }

  /** Throws unless the current store is this cluster's. */
  void require(ArchiveState state) throws IOException {
    ObjectStore store = stores.current(state);
    if (has(store, MARKERS + name())) {
      return;
    }
    Optional<Segment> segment = newest(state);
    String newest = segment.map(Segment::name).orElse("");
    boolean hasNewest = segment.isPresent() && hasOriginal(state, segment.get());
    boolean isSuccessor = newest.contains(LIFE) ? !newest.contains(name()) : restoredLife != 0;
    boolean isClaimed = !stores.call(store, in -> in.list(MARKERS)).isEmpty();
    // A cluster that was restored before markers existed has been writing there ever since.
    boolean isOlderThanMarkers =
        !isClaimed
            && copy.reason() == null
            && !newest.contains(LIFE)
            && (hasNewest || has(store, README));
    if ((hasNewest && !isSuccessor) || isOlderThanMarkers) {
      // Earlier releases left no marker, and a bucket's expiry rule deletes it.
      take(store);
      return;
    }
    throw new IOException(
        state.stores().get(state.currentStore()).url()
            + (isClaimed || hasNewest
                ? " belongs to another cluster or incarnation, so nothing is written to it. Run `archive set` to archive there, or `archive off` in a restore drill"
                : " is not this cluster's archive: "
                    + MARKERS
                    + name()
                    + " is missing. Mount the right store, or run `archive set` to accept this one"));
  }

  private Optional<Segment> newest(ArchiveState state) {
    try (StateView view = machine.briefView()) {
      return Segments.from(view, state.watermark(), 1).stream().findFirst();
    }
  }

  /** One object, or a move's copy, may have been in flight when another store took the address. */
  private boolean hasOriginal(ArchiveState state, Segment segment) throws IOException {
    return segment.store() == state.currentStore()
        && has(stores.current(state), ArchiveObject.events(segment).key())
        && has(stores.current(state), ArchiveObject.users(segment).key());
  }

  /** Throws unless the current store returns what is written to it. */
  void requireRoundTrip(ArchiveState state) throws IOException {
    write(stores.current(state), "rialto-probe.txt");
  }

  /**
   * A bit for each earlier store whose deletion would take the current one along: a parent, or the
   * same one behind a link, a second mount or another endpoint.
   */
  long aliases(ArchiveState state) throws IOException {
    require(state);
    String probe = MARKERS + name() + "-store-" + state.currentStore();
    write(stores.current(state), probe);
    String url = state.stores().get(state.currentStore()).url();
    long aliases = 0;
    for (int place : ArchiveStores.earlier(state)) {
      ArchiveState.Store earlier = state.stores().get(place);
      boolean isPrefix = (url + "/").startsWith(earlier.url() + "/");
      String key = isPrefix ? (url + "/" + probe).substring(earlier.url().length() + 1) : probe;
      boolean isAlias;
      try {
        ObjectStore store = stores.of(earlier);
        boolean areFolders = !StoreAddress.isUrl(url) && !StoreAddress.isUrl(earlier.url());
        isAlias =
            has(store, key)
                || (areFolders && realFolder(stores.current(state)).startsWith(realFolder(store)));
      } catch (IOException retiredAlready) {
        isAlias = isPrefix;
      }
      aliases |= isAlias ? 1L << place : 0;
    }
    return aliases;
  }

  private Path realFolder(ObjectStore store) throws IOException {
    return stores.call(store, in -> Path.of(in.nameOf("")).toRealPath());
  }

  private boolean has(ObjectStore store, String key) throws IOException {
    return stores.call(store, in -> in.head(key)).isPresent();
  }

  private void write(ObjectStore store, String key) throws IOException {
    try (Scratch.File sent = scratch.newFile();
        Scratch.File received = scratch.newFile()) {
      Files.writeString(sent.path(), TEXT);
      stores.call(
          store,
          to -> {
            to.put(key, sent.path());
            to.get(key, received.path());
            return null;
          });
      if (Files.mismatch(sent.path(), received.path()) >= 0) {
        throw new IOException(store.nameOf(key) + " is not read back as it was written");
      }
    }
  }
}
