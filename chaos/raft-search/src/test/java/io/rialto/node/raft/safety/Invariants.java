package io.rialto.node.raft.safety;

import io.rialto.proto.cluster.MemberMove;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;

/**
 * Judges messages by what the {@link Disk}s durably hold, never by Ratis' own indexes. Thread-safe.
 *
 * <ol>
 *   <li>Acknowledged entries, snapshots, terms and votes are durable.
 *   <li>A term has one leader, and one vote per node.
 *   <li>No node acknowledges an entry and votes in a later term for a log behind it, in either
 *       order, unless a leader truncated it.
 *   <li>A committed entry was durable on a quorum, and never changes.
 *   <li>Between requests, the configuration is the newest of log and snapshot.
 *   <li>Every crash image starts ({@link Host}) and accepts the next entry (the end of a run).
 *   <li>A node that grants a request durably knows the moves in it, and has not been left behind by
 *       one of them. It never forgets a move.
 * </ol>
 *
 * <p>After a move with a copy, two processes are one voter. They count once for a quorum, only one
 * leads in a term, and the new one is bound by all that the old one acknowledges.
 */
final class Invariants {
  private final Trace trace;
  private final boolean seesAllDisks;
  private final Map<String, History> nodes = new HashMap<>();
  private final Map<Long, String> leaders = new HashMap<>();
  private final NavigableMap<Long, Long> committedTerms = new TreeMap<>();
  private final Map<TermIndex, RaftConfigurationProto> configurations = new HashMap<>();

  /** The id of the process at each Raft address to which a member has moved. */
  private final Map<List<String>, String> processes = new HashMap<>();

  private long restoredIndex = -1;

  private static final class History {
    DurableState durable = DurableState.EMPTY;
    boolean isBeingDamaged;
    boolean mayLoseData;
    boolean isForeign;

    /** The process of the same member from whose directory this one's was copied, or null. */
    History original;

    /** These two are shared by the processes of a member. */
    Set<TermIndex> everDurable = new HashSet<>();

    Set<String> everDurableVotes = new HashSet<>();
    final Set<TermIndex> received = new HashSet<>();
    final List<AppendEntriesRequestProto> unanswered = new ArrayList<>();
    TermIndex lastReceived = TermIndex.INITIAL_VALUE;

    /** With the latest term in which each was acknowledged. */
    final Map<TermIndex, Long> acknowledged = new HashMap<>();

    final Map<Long, RequestVoteRequestProto> votes = new HashMap<>();

    /** This process, and all that its member has left behind before. */
    Stream<History> lineage() {
      return Stream.iterate(this, Objects::nonNull, process -> process.original);
    }
  }

  Invariants(Trace trace, boolean seesAllDisks) {
    this.trace = trace;
    this.seesAllDisks = seesAllDisks;
  }

  private History history(String id) {
    return nodes.computeIfAbsent(id, any -> new History());
  }

  synchronized DurableState durable(String id) {
    return history(id).durable;
  }

  /** Comes before the copy gets its files. */
  synchronized void copied(String originalId, String copyId) {
    History copy = history(copyId);
    copy.original = history(originalId);
    copy.everDurable = copy.original.everDurable;
    copy.everDurableVotes = copy.original.everDurableVotes;
  }

  synchronized void moved(String member, String raftEndpoint, String id) {
    processes.put(List.of(member, raftEndpoint), id);
  }

  private String processAfter(MemberMove move) {
    String member = move.getMember().getNodeId();
    return processes.getOrDefault(List.of(member, move.getMember().getRaftEndpoint()), member);
  }

  /** The id of the process that has sent it. One that runs on a copy knows of its own move. */
  synchronized String sender(Object request) {
    String member = Messages.sender(request);
    return Messages.moves(request).stream()
        .filter(move -> move.getMember().getNodeId().equals(member))
        .map(this::processAfter)
        .findAny()
        .orElse(member);
  }

  synchronized void synced(String id, DurableState now) {
    History node = history(id);
    if (node.isForeign) {
      node.durable = now;
      return;
    }
    if (node.mayLoseData) {
      if (now.term() < node.durable.term() || !now.holds(node.durable.last())) {
        release(id);
      }
    } else if (!node.isBeingDamaged) {
      checkLosses(id, node, now);
    }
    DurableState before = node.durable;
    node.durable = now;
    node.everDurableVotes.add(now.term() + " " + now.vote());
    for (LogEntryProto entry : now.entriesNotIn(before)) {
      if (node.everDurable.add(TermIndex.valueOf(entry))
          && entry.hasConfigurationEntry()
          && configurations.put(TermIndex.valueOf(entry), entry.getConfigurationEntry()) == null
          && entry.getConfigurationEntry().getOldPeersCount() > 0) {
        trace.reach(RareState.JOINT_CONFIGURATION);
      }
    }
    // A later leader's log supersedes what damage has taken.
    node.acknowledged
        .entrySet()
        .removeIf(old -> now.last().getTerm() > old.getValue() && !now.holds(old.getKey()));
  }

  private void checkLosses(String id, History node, DurableState now) {
    trace.require(
        now.term() >= node.durable.term(),
        () -> "1: the term of " + id + " goes back to " + now.term());
    trace.require(
        node.durable.moves().stream().allMatch(now::knows), () -> "7: " + id + " forgets a move");
    List<TermIndex> lost =
        Stream.concat(
                (now.snapshot().equals(node.durable.snapshot())
                        ? node.durable.entriesNotIn(now)
                        : node.durable.log().values())
                    .stream().map(TermIndex::valueOf),
                Stream.of(node.durable.snapshot()))
            .filter(entry -> node.durable.holds(entry) && !now.holds(entry))
            .toList();
    if (!lost.isEmpty()) {
      trace.add(id + " drops " + lost);
      trace.reach(RareState.TRUNCATION);
    }
    Map<TermIndex, Long> acknowledged = lost.isEmpty() ? Map.of() : Map.copyOf(node.acknowledged);
    for (TermIndex entry : lost) {
      Long term = node.acknowledged.remove(entry);
      trace.require(
          term == null || term < now.term(),
          () -> "1: " + id + " drops " + entry + " without a later leader");
      trace.require(
          !Objects.equals(committedTerms.get(entry.getIndex()), entry.getTerm())
              || isBeingOverwritten(node, entry, acknowledged),
          () -> "4: " + id + " drops the committed " + entry);
    }
  }

  /**
   * Whether the node has yet to answer a leader that conflicts with the entry, and that is later
   * than all to which it has acknowledged the entry. That truncation may reach the disk after a
   * still later leader has committed the entry on the other nodes.
   */
  private static boolean isBeingOverwritten(
      History node, TermIndex entry, Map<TermIndex, Long> acknowledged) {
    long since =
        acknowledged.entrySet().stream()
            .filter(last -> last.getKey().getIndex() >= entry.getIndex())
            .mapToLong(Map.Entry::getValue)
            .max()
            .orElse(entry.getTerm());
    return node.unanswered.stream()
        .filter(append -> append.getLeaderTerm() > since)
        .flatMap(append -> append.getEntriesList().stream().map(TermIndex::valueOf))
        .anyMatch(other -> other.getIndex() <= entry.getIndex() && !node.durable.holds(other));
  }

  /** The loss is not the node's fault, but it still must not vote against what it acknowledged. */
  synchronized void setBeingDamaged(String id, boolean isBeingDamaged) {
    history(id).isBeingDamaged = isBeingDamaged;
  }

  /** For a damaged node, whose repair may discard files at any time. */
  synchronized void setMayLoseData(String id, boolean mayLoseData) {
    history(id).mayLoseData = mayLoseData;
  }

  /** For a disk of another cluster, whose entries say nothing about this one. */
  synchronized void setForeign(String id) {
    history(id).isForeign = true;
  }

  /**
   * A restored cluster may use terms, and the indexes after this one, again. No node is running.
   */
  synchronized void beginIncarnation(long index) {
    restoredIndex = index;
    nodes.clear();
    leaders.clear();
    committedTerms.clear();
    configurations.clear();
  }

  /** The newest configuration that is known to be committed, and is not a joint one. */
  synchronized RaftConfigurationProto members() {
    return configurations.entrySet().stream()
        .filter(each -> each.getValue().getOldPeersCount() == 0 && isCommitted(each.getKey()))
        .max(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .orElse(RaftConfigurationProto.getDefaultInstance());
  }

  private boolean isCommitted(TermIndex entry) {
    Map.Entry<Long, Long> next = committedTerms.ceilingEntry(entry.getIndex());
    return next != null && next.getValue() == entry.getTerm();
  }

  /** For a node that may learn from the others that its promises do not matter any more. */
  synchronized void release(String id) {
    history(id).lineage().forEach(process -> process.acknowledged.clear());
    history(id).votes.clear();
  }

  synchronized void request(String id, Object request) {
    History node = history(id);
    if (request instanceof AppendEntriesRequestProto append) {
      leads(sender(request), append.getLeaderTerm());
      if (append.getEntriesCount() > 0) {
        node.lastReceived = Messages.lastEntry(append);
        if (!node.received.add(node.lastReceived) && !node.durable.holds(node.lastReceived)) {
          trace.reach(RareState.DUPLICATE_OF_UNSYNCED_ENTRY);
        }
        if (!seesAllDisks && append.getLeaderTerm() >= node.durable.term()) {
          node.unanswered.add(append);
        }
      }
      Stream.concat(
              Stream.of(TermIndex.valueOf(append.getPreviousLog())),
              append.getEntriesList().stream().map(TermIndex::valueOf))
          .filter(entry -> entry.getTerm() > 0 && entry.getIndex() <= append.getLeaderCommit())
          .forEach(this::committed);
    } else if (request instanceof InstallSnapshotRequestProto install) {
      leads(sender(request), install.getLeaderTerm());
      if (seesAllDisks && install.hasLastRaftConfigurationLogEntryProto()) {
        committed(TermIndex.valueOf(install.getLastRaftConfigurationLogEntryProto()));
      }
    } else if (request instanceof RequestVoteRequestProto vote && !vote.getPreVote()) {
      if (!node.durable.holds(node.lastReceived)) {
        trace.reach(RareState.VOTE_WITH_UNSYNCED_ENTRY);
      }
      if (seesAllDisks) {
        requireDurableVote(Messages.sender(request), vote);
      }
    } else if (request instanceof StartLeaderElectionRequestProto) {
      trace.reach(RareState.LEADERSHIP_TRANSFER);
    }
  }

  private void leads(String id, long term) {
    String first = leaders.computeIfAbsent(term, any -> id);
    trace.require(
        first.equals(id), () -> "2: " + first + " and " + id + " both lead in term " + term);
  }

  synchronized void reply(String id, Object request, Object reply) {
    History node = history(id);
    node.unanswered.remove(request);
    if (Messages.isSuccess(reply)) {
      Messages.moves(request).forEach(move -> requireFollowed(id, move));
    }
    if (request instanceof AppendEntriesRequestProto append && Messages.isSuccess(reply)) {
      requireDurableTerm(id, append.getLeaderTerm());
      if (append.getEntriesCount() > 0) {
        // Earlier writes are durable now, also those of requests that a crash left unanswered.
        node.unanswered.removeIf(earlier -> earlier.getLeaderTerm() < append.getLeaderTerm());
        acknowledges(id, Messages.lastEntry(append), append.getLeaderTerm());
      }
    } else if (request instanceof InstallSnapshotRequestProto install) {
      answersChunk(id, install, (InstallSnapshotReplyProto) reply);
    } else if (request instanceof RequestVoteRequestProto vote
        && !vote.getPreVote()
        && Messages.isSuccess(reply)) {
      requireDurableVote(id, vote);
      String first =
          Messages.sender(node.votes.computeIfAbsent(vote.getCandidateTerm(), any -> vote));
      trace.require(
          first.equals(Messages.sender(vote)),
          () -> "2: " + id + " votes twice in term " + vote.getCandidateTerm());
      node.lineage()
          .flatMap(process -> process.acknowledged.entrySet().stream())
          .forEach(last -> requireCompatible(id, last.getKey(), last.getValue(), vote));
    }
  }

  private void requireFollowed(String id, MemberMove move) {
    String what = "the move of " + move.getMember().getNodeId() + " at " + move.getLogIndex();
    trace.require(
        durable(id).knows(move), () -> "7: " + id + " answers, but its disk lacks " + what);
    trace.require(
        history(processAfter(move)).lineage().skip(1).noneMatch(history(id)::equals),
        () -> "7: " + id + " answers, though " + what + " has left it behind");
  }

  private void answersChunk(
      String id, InstallSnapshotRequestProto install, InstallSnapshotReplyProto reply) {
    if (reply.getResult() == InstallSnapshotResult.NOT_LEADER) {
      trace.reach(RareState.CHUNK_OF_DEPOSED_LEADER);
    } else if (install.getSnapshotChunk().getDone() && Messages.isSuccess(reply)) {
      trace.reach(
          reply.getResult() == InstallSnapshotResult.SUCCESS
              ? RareState.SNAPSHOT_INSTALLED
              : RareState.SNAPSHOT_SKIPPED);
      requireDurableTerm(id, install.getLeaderTerm());
      acknowledges(
          id,
          TermIndex.valueOf(install.getSnapshotChunk().getTermIndex()),
          install.getLeaderTerm());
    }
  }

  private void acknowledges(String id, TermIndex entry, long term) {
    History node = history(id);
    if (node.durable.holds(entry)) {
      node.acknowledged.merge(entry, term, Math::max);
      node.votes.values().forEach(vote -> requireCompatible(id, entry, term, vote));
    } else {
      // A later leader may have truncated the entry while the reply was on its way out.
      trace.require(
          node.durable.term() > term && node.everDurable.contains(entry),
          () -> "1: " + id + " acknowledges " + entry + ", but its disk has " + node.durable);
    }
  }

  private void requireCompatible(
      String id, TermIndex entry, long term, RequestVoteRequestProto vote) {
    trace.require(
        vote.getCandidateTerm() <= term
            || TermIndex.valueOf(vote.getCandidateLastEntry()).compareTo(entry) >= 0,
        () ->
            "3: "
                + id
                + " acknowledges "
                + entry
                + " in term "
                + term
                + ", and grants "
                + Messages.describe(vote));
  }

  private void requireDurableTerm(String id, long term) {
    trace.require(
        durable(id).term() >= term,
        () -> "1: " + id + " answers in term " + term + ", but its disk has " + durable(id));
  }

  private void requireDurableVote(String id, RequestVoteRequestProto vote) {
    trace.require(
        history(id)
            .everDurableVotes
            .contains(vote.getCandidateTerm() + " " + Messages.sender(vote)),
        () ->
            "1: "
                + id
                + " grants "
                + Messages.describe(vote)
                + ", but its disk has "
                + durable(id));
  }

  synchronized long committedTerm(long index) {
    return committedTerms.get(index);
  }

  /** A leader has said so, or a node has applied the entry. */
  synchronized void committed(TermIndex entry) {
    if (entry.getIndex() <= restoredIndex) {
      return;
    }
    Long before = committedTerms.putIfAbsent(entry.getIndex(), entry.getTerm());
    if (before != null) {
      trace.require(
          before == entry.getTerm(),
          () -> "4: " + entry + " replaces a committed entry of term " + before);
    } else if (seesAllDisks) {
      // Each leader begins with a configuration, so the one that committed it is among these.
      trace.require(
          configurations.entrySet().stream()
              .filter(configuration -> configuration.getKey().getTerm() >= entry.getTerm())
              .anyMatch(configuration -> isOnQuorum(entry, configuration.getKey())),
          () -> "4: " + entry + " is committed, but was never durable on a quorum");
    }
  }

  /**
   * Once a joint configuration is committed, the new voters suffice, because every later leader
   * needs a majority of them. The leader counts so before its entry with only those is durable.
   */
  private boolean isOnQuorum(TermIndex entry, TermIndex configuration) {
    RaftConfigurationProto voters = configurations.get(configuration);
    return isOnMajority(entry, voters.getPeersList())
        && (isOnMajority(entry, voters.getOldPeersList())
            || (isOnMajority(configuration, voters.getOldPeersList())
                && isOnMajority(configuration, voters.getPeersList())));
  }

  private boolean isOnMajority(TermIndex entry, List<RaftPeerProto> voters) {
    return voters.isEmpty()
        || voters.stream()
                .filter(voter -> history(voter.getId().toStringUtf8()).everDurable.contains(entry))
                .count()
            > voters.size() / 2;
  }

  /** Invariant 5, which holds once the node has no request and no write in flight. */
  boolean usesNewestConfiguration(String id, RaftConfiguration used) {
    return durable(id)
        .configuration()
        .map(LogProtoUtils::toRaftConfiguration)
        .map(used::equals)
        .orElse(used.getLogEntryIndex() < 0);
  }
}
