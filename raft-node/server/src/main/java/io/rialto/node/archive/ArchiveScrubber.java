package io.rialto.node.archive;

import com.google.common.primitives.Ints;
import com.google.common.util.concurrent.RateLimiter;
import io.rialto.node.archive.SegmentRepair.Gap;
import io.rialto.node.machine.chassis.ArchiveHoldings.Move;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.Finding;
import io.rialto.proto.archive.MoveProgress;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the current store with the catalog, has what it lacks repaired, and reports the rest.
 *
 * <p>Every node checks the store's marker, the newest segment, and whatever its readers have
 * missed. The leader also sweeps the whole catalog by size. A move is a sweep that reads every
 * object, and so copies those that only an earlier store has. It is finished when another sweep
 * then finds no gap.
 *
 * <p>{@link #look} is for one thread, and blocks. The other methods are for any thread.
 *
 * <p>A sweep that reads objects, and so a move, keeps to {@link
 * ArchiveLimits#ARCHIVE_READ_BYTES_PER_SECOND}, apart from what readers download.
 */
final class ArchiveScrubber {
  /**
   * The pause between two checks of archived segments is a second per segment, but at least this.
   */
  static final int ARCHIVE_CHECK_MILLIS_MIN = 30_000;

  /** And at most this. */
  private static final int ARCHIVE_CHECK_MILLIS_MAX = 86_400_000;

  /**
   * How often the leader reads one archived segment in full, to find damage that keeps the size.
   */
  static final int ARCHIVE_SAMPLE_MILLIS = 600_000;

  /** Segments that are checked before the policy is read again. */
  static final int ARCHIVE_CHECK_SEGMENTS = 16;

  private static final Logger LOG = LoggerFactory.getLogger(ArchiveScrubber.class);
  private static final long MILLIS_PER_SEGMENT = 1_000;

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final SegmentRepair repair;
  private final StoreClaim claim;
  private final Backoff probing;
  private final Backoff checking;
  private final Pause probe;
  private final Pause recheck;
  private final Pause sweep;
  private final Pause sample;
  private final RateLimiter rate = RateLimiter.create(ArchiveLimits.ARCHIVE_READ_BYTES_PER_SECOND);

  /** By the last log index of their segments, as are the suspects. */
  private final NavigableMap<Long, Gap> gaps = new ConcurrentSkipListMap<>();

  private final NavigableSet<Long> suspects = new ConcurrentSkipListSet<>();
  private LogRanges adopted = LogRanges.NONE;
  private long sweptUpTo;
  private long readUpTo;
  private boolean hasReadAll;

  /** Null until the first look. */
  private volatile Progress progress;

  private record Progress(int store, Move move) {
    boolean isOf(ArchiveState state) {
      return store == state.currentStore() && move.number() == state.holdings().move().number();
    }
  }

  ArchiveScrubber(
      ReplicatedMachine machine,
      ArchivePeers peers,
      SegmentRepair repair,
      StoreClaim claim,
      ArchiveStores stores) {
    this.machine = machine;
    this.peers = peers;
    this.repair = repair;
    this.claim = claim;
    probing = new Backoff("probing the archive's store", stores.newPause());
    checking = new Backoff("checking the archive", stores.newPause());
    probe = stores.newPause();
    recheck = stores.newPause();
    sweep = stores.newPause();
    sample = stores.newPause();
    sample.begin(ARCHIVE_SAMPLE_MILLIS);
  }

  /** Has the segment that ends at this log index read soon. */
  void suspect(long lastIndex) {
    suspects.add(lastIndex);
  }

  /** Whether it has taken over what this node reported before it started. */
  boolean hasLooked() {
    return progress != null;
  }

  Move move(ArchiveState state) {
    Progress own = progress;
    Move logged = state.holdings().move();
    return own != null && own.isOf(state) && own.move.upToIndex() > logged.upToIndex()
        ? own.move
        : logged;
  }

  boolean isMoving(ArchiveState state) {
    return state.stores().size() > 1 && !move(state).isFinished();
  }

  /** What this node has found missing. */
  LogRanges missing(ArchiveState state) {
    return new LogRanges(losses(state).map(Gap::range).toList());
  }

  private Stream<Gap> losses(ArchiveState state) {
    return gaps.values().stream().filter(gap -> isLoss(state, gap));
  }

  private boolean isLoss(ArchiveState state, Gap gap) {
    return !(gap.isElsewhere() && isMoving(state))
        && !state.holdings().declaredLost().contains(gap.range().last());
  }

  private static boolean isAccepted(ArchiveState state, Gap gap) {
    return !gap.isElsewhere() && state.holdings().declaredLost().contains(gap.range().last());
  }

  /** Empty if this node has found nothing wrong. */
  String fault(ArchiveState state) {
    String failure = probing.fault().isEmpty() ? checking.fault() : probing.fault();
    return losses(state)
        .findFirst()
        .map(
            gap ->
                LossText.of(missing(state)) + ": " + (failure.isEmpty() ? gap.reason() : failure))
        .orElse(failure);
  }

  void look(ArchiveState state) {
    if (progress == null) {
      for (Segment segment :
          segmentsIn(LossText.parse(state.faults().getOrDefault(peers.nodeId(), "")))) {
        gaps.put(
            segment.range().last(),
            new Gap(segment.range(), "found before this node started", false));
      }
    }
    if (progress == null || !progress.isOf(state)) {
      progress = new Progress(state.currentStore(), state.holdings().move());
      sweptUpTo = 0;
      readUpTo = 0;
      hasReadAll = false;
      List.of(probe, recheck, sweep).forEach(pause -> pause.begin(0));
    }
    gaps.values().removeIf(gap -> isAccepted(state, gap));
    if (probe.isOver()) {
      probing.attempt(state, () -> probe(state));
    }
    chooseSuspects(state);
    checking.attempt(
        state,
        () -> {
          checkSuspects(state);
          if (machine.leadership().leading() && sweep.isOver()) {
            sweep(state);
          }
        });
  }

  private void probe(ArchiveState state) throws IOException {
    if (repair.mayWrite(state)) {
      claim.require(state);
    }
    if (state.watermark() > 0 && !state.holdings().declaredLost().contains(state.watermark())) {
      check(state, segmentsFrom(state.watermark(), 1), false);
    }
    probe.begin(ARCHIVE_CHECK_MILLIS_MIN);
  }

  private void chooseSuspects(ArchiveState state) {
    boolean leads = machine.leadership().leading();
    if (recheck.isOver()) {
      suspects.addAll(gaps.keySet());
      adopted = LogRanges.NONE;
      recheck.begin(pauseMillis(gaps.size()));
    }
    // The leader checks what others report, and a node checks again what others have found intact.
    LogRanges reported =
        leads ? LossText.missing(state, peers.voters()) : state.holdings().missing();
    segmentsIn(reported.minus(adopted)).stream()
        .map(segment -> segment.range().last())
        .filter(end -> leads && !gaps.containsKey(end))
        .forEach(this::suspect);
    gaps.keySet().stream().filter(adopted.minus(reported)::contains).forEach(this::suspect);
    adopted = reported;
    if (leads && state.watermark() > 0 && sample.isOver()) {
      try (StateView view = machine.view()) {
        // Log time says whose turn it is, so that another leader continues the round.
        List<Long> ends = Segments.ends(view, 0, state.watermark());
        suspect(
            ends.get(
                Math.floorMod(
                    view.applied().logTimeMillis() / ARCHIVE_SAMPLE_MILLIS, ends.size())));
      }
      sample.begin(ARCHIVE_SAMPLE_MILLIS);
    }
  }

  private void checkSuspects(ArchiveState state) throws IOException {
    List<Long> ends = suspects.stream().limit(ARCHIVE_CHECK_SEGMENTS).toList();
    check(state, ends.stream().flatMap(end -> segmentsFrom(end, 1).stream()).toList(), true);
    ends.forEach(suspects::remove);
  }

  private void sweep(ArchiveState state) throws IOException {
    boolean moves = isMoving(state) && repair.mayWrite(state);
    boolean reads = moves && !hasReadAll;
    readUpTo = Math.max(readUpTo, move(state).upToIndex());
    if (moves) {
      claim.require(state);
    }
    List<Segment> batch = segmentsFrom((reads ? readUpTo : sweptUpTo) + 1, ARCHIVE_CHECK_SEGMENTS);
    // An earlier store that is about to be retired may have what was declared lost.
    LogRanges skipped = moves ? LogRanges.NONE : state.holdings().declaredLost();
    check(
        state,
        batch.stream().filter(segment -> !skipped.contains(segment.range().last())).toList(),
        reads);
    boolean isLast = batch.size() < ARCHIVE_CHECK_SEGMENTS;
    long reached = batch.isEmpty() ? readUpTo : batch.get(batch.size() - 1).range().last();
    sweptUpTo = reads || isLast ? 0 : reached;
    if (reads) {
      readUpTo = reached;
      hasReadAll = isLast;
      advance(
          state,
          gaps.isEmpty()
              ? reached
              : Math.min(reached, gaps.firstEntry().getValue().range().first() - 1),
          0);
    } else if (isLast) {
      if (moves && gaps.isEmpty()) {
        advance(state, Move.FINISHED, claim.aliases(state));
        LOG.info("the current store holds the whole archive");
      } else {
        // An earlier note may have been lost.
        advance(state, move(state).upToIndex(), move(state).aliases());
      }
      sweep.begin(pauseMillis(state.segments()));
    }
  }

  private void advance(ArchiveState state, long upToIndex, long aliases) {
    Move logged = state.holdings().move();
    progress = new Progress(state.currentStore(), new Move(logged.number(), upToIndex, aliases));
    if (upToIndex > logged.upToIndex()) {
      peers.report(
          ArchiveNote.newBuilder()
              .setMoveProgress(
                  MoveProgress.newBuilder()
                      .setMove(logged.number())
                      .setUpToLogIndex(upToIndex)
                      .setAliases(aliases)));
    }
  }

  private void check(ArchiveState state, List<Segment> segments, boolean readsContent)
      throws IOException {
    LogRanges logged = state.holdings().missing().plus(state.holdings().declaredLost());
    for (Segment segment : segments) {
      long end = segment.range().last();
      // The right size does not refute known damage.
      boolean reads = readsContent || gaps.containsKey(end) || logged.contains(end);
      if (reads) {
        rate.acquire(Ints.saturatedCast(1 + segment.eventsBytes() + segment.usersBytes()));
      }
      Gap gap = repair.ensure(state, segment, reads).orElse(null);
      boolean isLoss = gap != null && isLoss(state, gap);
      if (gap == null || isAccepted(state, gap)) {
        gaps.remove(end);
      } else if (gaps.put(end, gap) == null && isLoss) {
        LOG.error("the archive lacks log index {}: {}", gap.range(), gap.reason());
      }
      if (logged.contains(end) ? gap == null : isLoss) {
        peers.report(
            ArchiveNote.newBuilder()
                .setFinding(
                    Finding.newBuilder()
                        .setStore(state.currentStore())
                        .setRange(ArchiveMessages.of(segment.range()))
                        .setIsHeld(gap == null)));
      }
    }
  }

  private List<Segment> segmentsFrom(long index, int countMax) {
    try (StateView view = machine.briefView()) {
      return Segments.from(view, index, countMax);
    }
  }

  private List<Segment> segmentsIn(LogRanges ranges) {
    if (ranges.isEmpty()) {
      return List.of();
    }
    try (StateView view = machine.view()) {
      return ranges.ranges().stream()
          .flatMap(range -> Segments.ends(view, range.first(), range.last()).stream())
          .map(end -> Segments.endingAt(view, end))
          .toList();
    }
  }

  private static long pauseMillis(long segments) {
    return Math.min(
        ARCHIVE_CHECK_MILLIS_MAX,
        Math.max(ARCHIVE_CHECK_MILLIS_MIN, segments * MILLIS_PER_SEGMENT));
  }
}
