package io.rialto.node.backup.source;

import com.google.protobuf.ByteString;
import io.rialto.node.backup.retention.RetainedLog;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.raft.ratis.LogPiece;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.statemachine.Takeovers.Takeover;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.DamagedFileException;
import io.rialto.node.store.Directories;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What one backup takes from a node: a checkpoint, and the log up to an entry. The checkpoint's
 * files are linked aside while it is open, so that they stay however long sending takes. For one
 * thread.
 */
public final class BackupSource implements AutoCloseable {
  private static final int TRIES_MAX = 10;

  private final RetainedLog kept;
  private final Path links;
  private final Checkpoint checkpoint;
  private final long first;
  private final AppliedMark end;
  private final long clusterLife;

  /**
   * A copy of the whole state.
   *
   * @param term of the entry after which it was taken
   * @param index of that entry
   * @param mark what the state itself says: the machine's last entry up to there
   */
  public record Checkpoint(long term, long index, AppliedMark mark, List<HashedFile> files) {}

  /** A file that never changes. */
  public record HashedFile(Path path, long bytes, ByteString sha256) {}

  /** Is handed the pieces of the log in order; false ends it. */
  @FunctionalInterface
  public interface LogReader {
    boolean take(LogPiece piece) throws IOException;
  }

  /** This node's log lacks entries that the backup needs next. */
  public static final class GapException extends IOException {
    private static final long serialVersionUID = 1L;

    GapException(long index) {
      super("this node's log does not hold entry " + index + " any more");
    }
  }

  /**
   * @param newest the node's newest checkpoint
   * @param takeovers go with its files: the log cannot be replayed without them
   * @param after the last entry that the backup holds; 0 to begin anew
   * @param end the last entry that is wanted; it is on this node's disk
   * @param clusterLife the life of the cluster at that entry
   */
  BackupSource(
      RetainedLog kept,
      FileHashes hashes,
      StoredSnapshot newest,
      Collection<Takeover> takeovers,
      String name,
      long after,
      AppliedMark end,
      long clusterLife)
      throws IOException {
    this.kept = kept;
    this.links = kept.forCall(name);
    this.end = end;
    this.clusterLife = clusterLife;
    this.first = after == 0 ? newest.index() + 1 : after + 1;
    try {
      this.checkpoint = link(newest, takeovers, hashes);
      if (first <= end.index()) {
        holding(first);
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private Checkpoint link(StoredSnapshot newest, Collection<Takeover> takeovers, FileHashes hashes)
      throws IOException {
    Files.createDirectories(links);
    List<HashedFile> files = new ArrayList<>();
    for (Path file : newest.files()) {
      Path link = Files.createLink(links.resolve(file.getFileName()), file);
      files.add(new HashedFile(link, Files.size(link), hashes.of(link)));
    }
    for (Takeover takeover : takeovers) {
      files.add(
          new HashedFile(
              takeover.file(), Files.size(takeover.file()), ByteString.fromHex(takeover.digest())));
    }
    return new Checkpoint(newest.term(), newest.index(), CheckpointMark.read(links), files);
  }

  public Checkpoint checkpoint() {
    return checkpoint;
  }

  /** Where the log ends that belongs to it. */
  public AppliedMark end() {
    return end;
  }

  /** Tells this life of the cluster from others; 0 while the rows have the fourth form. */
  public long clusterLife() {
    return clusterLife;
  }

  /** The first entry of the log that belongs to it; behind {@link #end} if there is none. */
  public long first() {
    return first;
  }

  /**
   * Reads the log, piece by piece.
   *
   * @return whether the reader took all of it
   * @throws GapException if the node has let go of some of it meanwhile
   */
  public boolean readLog(LogReader reader) throws IOException {
    long next = first;
    while (next <= end.index()) {
      LogPiece piece = piece(next);
      if (!reader.take(piece)) {
        return false;
      }
      next = piece.end() + 1;
    }
    return true;
  }

  /** The engine gives a file another name when it is full, and deletes it when it is old. */
  private LogPiece piece(long next) throws IOException {
    for (int tries = 0; tries < TRIES_MAX; tries++) {
      LogSegment segment = holding(next);
      Optional<byte[]> bytes = RetainedLog.read(segment);
      if (bytes.isPresent()) {
        LogPiece piece = LogPiece.cut(bytes.get(), segment.start(), next, end.index());
        if (piece != null) {
          return piece;
        }
      }
    }
    throw new DamagedFileException(holding(next).file(), null);
  }

  private LogSegment holding(long index) throws IOException {
    return kept.holding(index).orElseThrow(() -> new GapException(index));
  }

  @Override
  public void close() throws IOException {
    Directories.deleteFully(links);
  }
}
