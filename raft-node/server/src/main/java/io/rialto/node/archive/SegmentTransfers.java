package io.rialto.node.archive;

import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.rows.StateReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Uploads a segment, and checks one against this replica's own rows. Blocks; for one thread. */
final class SegmentTransfers {
  /** The pause before another copy of a damaged upload doubles from a second up to this. */
  private static final int SEGMENT_COPY_MILLIS_MAX = 86_400_000;

  private static final int NAME_HASH_DIGITS = 16;

  private final ArchiveStores stores;
  private final Scratch scratch;
  private final Pause nextCopy;
  private long copyPauseMillis;

  SegmentTransfers(ArchiveStores stores, Scratch scratch) {
    this.stores = stores;
    this.scratch = scratch;
    nextCopy = stores.newPause();
  }

  /**
   * Stores both objects and reads them back. The name follows from the content and the cluster
   * incarnation, so another attempt finds its own objects, and a restored cluster never takes the
   * name of its predecessor's. An object that is there is not overwritten: if it is damaged, the
   * next name is used.
   */
  Segment upload(StateReader rows, ArchiveState state, long firstIndex, long lastIndex)
      throws IOException {
    try (Scratch.File events = scratch.newFile();
        Scratch.File users = scratch.newFile()) {
      Segment.Content content;
      try (OutputStream eventsOut = compressing(events);
          OutputStream usersOut = compressing(users)) {
        content = SegmentWriter.write(rows, firstIndex, lastIndex, eventsOut, usersOut);
      }
      for (int copy = 1; ; copy++) {
        try {
          Segment segment =
              store(state, content, name(rows, content, copy), events.path(), users.path());
          copyPauseMillis = 0;
          nextCopy.begin(0);
          return segment;
        } catch (ArchiveException fault) {
          if (fault.kind() != ArchiveException.Kind.LOST
              || !mayTry(state, name(rows, content, copy + 1))) {
            throw fault;
          }
        }
      }
    }
  }

  /** Nothing is ever deleted, so a store that damages everything gets ever fewer copies. */
  private boolean mayTry(ArchiveState state, String name) throws IOException {
    if (stores
        .call(stores.current(state), store -> store.head(name + ArchiveObject.EVENTS))
        .isPresent()) {
      return true;
    }
    if (!nextCopy.isOver()) {
      return false;
    }
    copyPauseMillis = Math.min(SEGMENT_COPY_MILLIS_MAX, Math.max(1_000, 2 * copyPauseMillis));
    nextCopy.begin(copyPauseMillis);
    return true;
  }

  private Segment store(
      ArchiveState state, Segment.Content content, String name, Path events, Path users)
      throws IOException {
    ObjectStore store = stores.current(state);
    long eventsBytes =
        stores.call(store, to -> putIfAbsent(to, name + ArchiveObject.EVENTS, events));
    long usersBytes = stores.call(store, to -> putIfAbsent(to, name + ArchiveObject.USERS, users));
    Segment segment = new Segment(content, state.currentStore(), name, eventsBytes, usersBytes);
    readBack(state, segment);
    return segment;
  }

  /** Returns the stored size: another version may have compressed the same content differently. */
  private static long putIfAbsent(ObjectStore store, String key, Path file) throws IOException {
    Optional<ObjectStore.Head> there = store.head(key);
    if (there.isPresent()) {
      return there.get().bytes();
    }
    store.put(key, file);
    return Files.size(file);
  }

  /** Throws unless the store holds exactly this replica's events under the segment's name. */
  void check(StateReader rows, ArchiveState state, Segment segment) throws IOException {
    readBack(state, segment);
    Segment.Content content = segment.content();
    if (!SegmentWriter.describe(rows, content.firstIndex(), content.lastIndex()).equals(content)) {
      throw new IOException(
          stores.current(state).nameOf(segment.name()) + " differs from this node's events");
    }
  }

  private void readBack(ArchiveState state, Segment segment) throws IOException {
    for (ArchiveObject object : ArchiveObject.of(segment)) {
      read(state, object);
    }
  }

  /** Throws unless the object can be read from the store, and is intact. */
  private void read(ArchiveState state, ArchiveObject object) throws IOException {
    try (Scratch.File copy = scratch.newFile()) {
      stores.download(state, object, copy.path());
    } catch (ArchiveException fault) {
      // A lifecycle rule can freeze an object before every voter has read it.
      if (fault.kind() == ArchiveException.Kind.COLD) {
        stores.isReadable(state, object, true);
      }
      throw fault;
    }
  }

  private static String name(StateReader rows, Segment.Content content, int copy) {
    return String.format(
        Locale.ROOT,
        "audit/%019d-%019d-%s-%s%s",
        content.firstIndex(),
        content.lastIndex(),
        content.eventsSha256().substring(0, NAME_HASH_DIGITS),
        StoreClaim.nameOf(ClusterLife.idIn(rows)),
        copy == 1 ? "" : "-" + copy);
  }

  static OutputStream compressing(Scratch.File file) throws IOException {
    return Compression.compressing(Files.newOutputStream(file.path()));
  }
}
