package io.rialto.node.raft.ratis;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The readable entries of a Raft log that nobody writes. Unlike {@link LogScan} it goes on after
 * damage and gaps, and says where they are. It never writes to the log's files.
 */
public final class StoredLog {
  private final List<Piece> pieces = new ArrayList<>();
  private final List<String> damage = new ArrayList<>();
  private long lastIndex = -1;
  private long lastTerm;
  private boolean endsInDamage;

  /**
   * One entry.
   *
   * @param content what the state machine is given; null in a configuration entry
   * @param members the voters that a configuration entry names; empty in other entries
   */
  public record Stored(long index, long term, ByteString content, List<String> members) {}

  /** Consecutive log indexes, both ends included. */
  public record Range(long first, long last) {

    /** Joins the ranges that touch or overlap; they must be sorted by their first index. */
    public static List<Range> merged(List<Range> sorted) {
      List<Range> merged = new ArrayList<>();
      for (Range next : sorted) {
        Range before = merged.isEmpty() ? null : merged.get(merged.size() - 1);
        if (before != null && next.first <= before.last + 1) {
          merged.set(merged.size() - 1, new Range(before.first, Math.max(before.last, next.last)));
        } else {
          merged.add(next);
        }
      }
      return merged;
    }

    public boolean contains(long index) {
      return first <= index && index <= last;
    }

    @Override
    public String toString() {
      return first == last ? Long.toString(first) : first + " to " + last;
    }
  }

  /** Whole entries of a file, whose first entry has the index {@code start}. */
  private record Piece(Path file, long start, Range entries) {}

  private StoredLog() {}

  /**
   * Reads every segment and checks each entry's checksum.
   *
   * @param directories with segments of one log, which may overlap; missing ones are passed over
   * @param indexMax later entries do not count
   */
  public static StoredLog in(List<Path> directories, long indexMax) throws IOException {
    List<LogSegment> segments = new ArrayList<>();
    for (Path directory : directories) {
      segments.addAll(LogSegment.in(directory));
    }
    segments.sort(LogSegment.BY_START);
    StoredLog log = new StoredLog();
    for (LogSegment segment : segments) {
      if (segment.start() <= indexMax) {
        log.add(segment, indexMax);
      }
    }
    return log;
  }

  private void add(LogSegment segment, long indexMax) throws IOException {
    SegmentScan scan;
    try {
      scan = SegmentScan.read(segment.file(), segment.start());
    } catch (IOException unreadable) {
      damaged(segment, "cannot be read: " + unreadable);
      return;
    }
    long last = Math.min(scan.lastIndex(), indexMax);
    if (last >= segment.start()) {
      pieces.add(new Piece(segment.file(), segment.start(), new Range(segment.start(), last)));
      if (last > lastIndex) {
        lastIndex = last;
        lastTerm = scan.lastEntry().getTerm();
        endsInDamage = false;
      }
    }
    boolean isWhole =
        segment.open()
            ? scan.fault() == null || (scan.headerIsWhole() && !scan.entriesBehind())
            : scan.fault() == null && scan.lastIndex() == segment.end();
    if (!isWhole) {
      damaged(
          segment,
          "is damaged at byte "
              + scan.end()
              + ", after entry "
              + scan.lastIndex()
              + ": "
              + (scan.fault() == null ? "it ends too early" : scan.fault()));
    }
  }

  private void damaged(LogSegment segment, String how) {
    damage.add(segment.file() + " " + how);
    endsInDamage |= segment.open() || segment.end() > lastIndex;
  }

  /** The entries that can be read, in order. */
  public List<Range> ranges() {
    return Range.merged(pieces.stream().map(Piece::entries).toList());
  }

  /** A sentence for each damaged file. A torn end is no damage. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** Whether entries that cannot be read follow the last readable one. */
  public boolean endsInDamage() {
    return endsInDamage;
  }

  /** Of the last readable entry; -1 if there is none. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Of the last readable entry of the newest file; 0 if there is none. */
  public long lastTerm() {
    return lastTerm;
  }

  /** The last entry up to which the log goes on without a gap after this one; else this one. */
  public long reachFrom(long index) {
    return ranges().stream()
        .filter(range -> range.contains(index + 1))
        .mapToLong(Range::last)
        .findFirst()
        .orElse(index);
  }

  /** Visits the readable entries between two indexes, both included, in order and once each. */
  public void forEach(long first, long last, Consumer<Stored> visitor) throws IOException {
    for (Piece piece : within(first, last)) {
      SegmentScan.read(
          Files.readAllBytes(piece.file()),
          piece.start(),
          (entry, begin, end) -> {
            if (piece.entries().contains(entry.getIndex())) {
              visitor.accept(stored(entry));
            }
          });
    }
  }

  /** Writes the readable entries between two indexes into a directory, as closed segments. */
  public void copy(long first, long last, Path directory) throws IOException {
    DurableFiles.createDirectories(directory);
    for (Piece piece : within(first, last)) {
      LogPiece cut =
          LogPiece.cut(
              Files.readAllBytes(piece.file()),
              piece.start(),
              piece.entries().first(),
              piece.entries().last());
      if (cut == null) {
        throw new IOException(piece.file() + " has changed while it was read");
      }
      DurableFiles.write(directory.resolve(cut.name()), cut.bytes()::writeTo);
    }
  }

  /** Cut to the indexes, and so that none overlaps another. */
  private List<Piece> within(long first, long last) {
    List<Piece> within = new ArrayList<>();
    long next = first;
    for (Piece piece : pieces) {
      long from = Math.max(next, piece.entries().first());
      long to = Math.min(last, piece.entries().last());
      if (from <= to) {
        within.add(new Piece(piece.file(), piece.start(), new Range(from, to)));
        next = to + 1;
      }
    }
    return within;
  }

  private static Stored stored(LogEntryProto entry) {
    ByteString content =
        entry.hasStateMachineLogEntry()
            ? UnsafeByteOperations.unsafeWrap(
                entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
            : null;
    return new Stored(entry.getIndex(), entry.getTerm(), content, StoredReplica.voters(entry));
  }
}
