package io.rialto.node.archive;

import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the current store hold an archived segment. An object that it lacks is copied from an
 * earlier store or written again from this node's rows, and an index also from its events. Every
 * source is checked against the catalog's SHA-256, and every copy is read back. Blocks;
 * thread-safe.
 */
final class SegmentRepair {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final ArchiveStores stores;
  private final StoreClaim claim;
  private final Scratch scratch;

  /**
   * A segment that the current store does not hold.
   *
   * @param isElsewhere an earlier store has it, but it cannot be copied now
   */
  record Gap(LogRanges.Range range, String reason, boolean isElsewhere) {}

  SegmentRepair(
      ReplicatedMachine machine,
      ArchivePeers peers,
      ArchiveStores stores,
      StoreClaim claim,
      Scratch scratch) {
    this.machine = machine;
    this.peers = peers;
    this.stores = stores;
    this.claim = claim;
    this.scratch = scratch;
  }

  /** Only voters write to the store, and only while archiving is on. */
  boolean mayWrite(ArchiveState state) {
    return state.afterMillis() > 0 && peers.voters().contains(peers.nodeId());
  }

  /**
   * Empty if the current store holds the segment now; throws if that store cannot be used.
   *
   * @param readsContent false to trust an object of the right size
   */
  Optional<Gap> ensure(ArchiveState state, Segment segment, boolean readsContent)
      throws IOException {
    List<Gap> gaps = new ArrayList<>();
    for (ArchiveObject object :
        List.of(ArchiveObject.events(segment), ArchiveObject.users(segment))) {
      if (readsContent || !hasRightSize(state, object)) {
        try (Scratch.File file = scratch.newFile()) {
          stores.verify(state, object, file.path());
        } catch (ArchiveException fault) {
          fault.rethrowUnless(ArchiveException.Kind.LOST);
          repair(state, segment, object, fault).ifPresent(gaps::add);
        }
      }
    }
    return gaps.stream().findFirst();
  }

  private boolean hasRightSize(ArchiveState state, ArchiveObject object) throws IOException {
    return head(state, object).filter(head -> head.bytes() == object.bytes()).isPresent();
  }

  private Optional<ObjectStore.Head> head(ArchiveState state, ArchiveObject object)
      throws IOException {
    return stores.call(stores.current(state), store -> store.head(object.key()));
  }

  private Optional<Gap> repair(
      ArchiveState state, Segment segment, ArchiveObject object, ArchiveException fault)
      throws IOException {
    StringBuilder reason = new StringBuilder(fault.getMessage());
    boolean mayWrite = mayWrite(state);
    boolean isElsewhere = false;
    try (Scratch.File copy = scratch.newFile()) {
      for (int place : ArchiveStores.earlier(state)) {
        ObjectStore earlier = stores.of(state.stores().get(place));
        try {
          if (!stores.isReadable(earlier, object, mayWrite) || !mayWrite) {
            isElsewhere = true;
            reason.append("; there is a copy at ").append(earlier.nameOf(object.key()));
            continue;
          }
          stores.download(earlier, object, copy.path());
        } catch (ArchiveException neither) {
          reason.append("; ").append(neither.getMessage());
          continue;
        }
        put(state, object, copy);
        return Optional.empty();
      }
      if (mayWrite
          && (fromRows(segment, object, copy) || fromEvents(state, segment, object, copy))) {
        put(state, object, copy);
        LOG.warn("{}, and has been written again", fault.getMessage());
        return Optional.empty();
      }
    }
    return Optional.of(new Gap(segment.range(), reason.toString(), isElsewhere));
  }

  private boolean fromRows(Segment segment, ArchiveObject object, Scratch.File copy)
      throws IOException {
    boolean isIndex = object.equals(ArchiveObject.users(segment));
    OutputStream nowhere = OutputStream.nullOutputStream();
    try (StateView view = machine.view();
        OutputStream out = SegmentTransfers.compressing(copy)) {
      SegmentWriter.write(
          view,
          segment.range().first(),
          segment.range().last(),
          isIndex ? nowhere : out,
          isIndex ? out : nowhere);
    }
    return SegmentReader.isIntact(copy.path(), object.sha256());
  }

  private boolean fromEvents(
      ArchiveState state, Segment segment, ArchiveObject object, Scratch.File copy)
      throws IOException {
    try {
      if (!object.equals(ArchiveObject.users(segment))
          || !stores.verify(state, ArchiveObject.events(segment), copy.path())) {
        return false;
      }
    } catch (ArchiveException fault) {
      fault.rethrowUnless(ArchiveException.Kind.LOST);
      return false;
    }
    byte[] index = SegmentWriter.indexOf(Files.newInputStream(copy.path()));
    try (OutputStream out = SegmentTransfers.compressing(copy)) {
      out.write(index);
    }
    return SegmentReader.isIntact(copy.path(), object.sha256());
  }

  private void put(ArchiveState state, ArchiveObject object, Scratch.File copy) throws IOException {
    claim.require(state);
    if (head(state, object).isPresent()) {
      // If the store garbles transfers, the object may be intact, and writing would destroy it.
      claim.requireRoundTrip(state);
    }
    stores.call(
        stores.current(state),
        store -> {
          store.put(object.key(), copy.path());
          return null;
        });
    stores.download(stores.current(state), object, copy.path());
  }
}
