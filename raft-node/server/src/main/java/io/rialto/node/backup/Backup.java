package io.rialto.node.backup;

import io.rialto.node.backup.Nodes.Node;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupRecord;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Takes one backup: fetches what is new, finds out whether it is good, and writes that down. */
final class Backup {
  private final BackupFolder folder;
  private final Blueprint machine;
  private final Nodes nodes;
  private final Consumer<String> remarks;

  /**
   * @param remarks for people: what went otherwise than wanted
   */
  Backup(BackupFolder folder, Blueprint machine, Nodes nodes, Consumer<String> remarks) {
    this.folder = folder;
    this.machine = machine;
    this.nodes = nodes;
    this.remarks = remarks;
  }

  /**
   * What was taken.
   *
   * @param bytes that were written
   */
  record Taken(BackupRecord record, long bytes) {}

  /** What a node has sent. */
  private record Sent(BackupContents contents, long bytes) {}

  /**
   * Blocks until it is found good.
   *
   * @param every how soon the next one is to follow; zero if nobody knows
   * @param keep for how long backups are of use; null for ever
   * @throws IOException if there is no good one; the folder then holds what it held before
   */
  Taken take(Duration every, Duration keep) throws IOException {
    Closeable lock = folder.lock();
    try {
      folder.tidy();
      Optional<BackupRecord> before = BackupFolder.last(folder.backups());
      List<Node> members =
          nodes.toAsk(before.map(last -> last.getContents().getNodeId()).orElse(""));
      Sent sent = fetch(members, before.map(BackupRecord::getContents).orElse(null));
      Optional<BackupCheckpoint> earlier =
          before
              .map(BackupRecord::getContents)
              .filter(last -> isNext(sent.contents(), last))
              .map(BackupContents::getCheckpoint);
      BackupContents contents = withNewerCheckpoint(sent.contents(), earlier.orElse(null));
      new Verification(folder, machine).check(contents, earlier.orElse(null));
      long now = System.currentTimeMillis();
      BackupRecord record =
          BackupRecord.newBuilder()
              .setFormat(BackupFolder.FORMAT)
              .setTakenMillis(now)
              .setContents(contents)
              .build();
      folder.add(record);
      if (keep != null) {
        folder.forgetBefore(now - keep.toMillis());
      }
      tell(record, every, members);
      return new Taken(record, sent.bytes());
    } finally {
      lock.close();
    }
  }

  /** Whatever was acknowledged by now, the leader has applied; without one nobody knows. */
  private static long acknowledged(List<Node> members) throws IOException {
    return members.stream()
        .map(Node::status)
        .filter(status -> status.getRole() == Role.LEADER)
        .mapToLong(NodeStatus::getAppliedLogIndex)
        .max()
        .orElseThrow(() -> new IOException("no node leads at the moment"));
  }

  /**
   * From the first node that can; begins anew if all say that they lack the log that comes next.
   */
  private Sent fetch(List<Node> members, BackupContents before) throws IOException {
    long acknowledged = acknowledged(members);
    if (before != null) {
      requireSameCluster(members.get(0), before);
      List<IOException> reasons = new ArrayList<>();
      Optional<Sent> sent = fetch(members, before, acknowledged, reasons);
      if (sent.isPresent()) {
        return sent.get();
      }
      // Who failed for another reason may still have it.
      if (!reasons.stream().allMatch(Download.GapException.class::isInstance)) {
        throw all(reasons);
      }
      remarks.accept(
          "no node that is ready has the log behind entry "
              + before.getLastLogIndex()
              + " any more: this backup begins anew, and moments in between cannot be restored");
    }
    List<IOException> reasons = new ArrayList<>();
    return fetch(members, null, acknowledged, reasons).orElseThrow(() -> all(reasons));
  }

  private Optional<Sent> fetch(
      List<Node> members, BackupContents before, long acknowledged, List<IOException> reasons) {
    for (Node member : members) {
      try {
        return Optional.of(fetch(member, before, acknowledged));
      } catch (IOException failure) {
        reasons.add(failure);
      }
    }
    return Optional.empty();
  }

  private static IOException all(List<IOException> reasons) {
    return new IOException(
        reasons.stream().map(IOException::getMessage).collect(Collectors.joining("; ")));
  }

  private Sent fetch(Node member, BackupContents before, long acknowledged) throws IOException {
    long after = before == null ? 0 : before.getLastLogIndex();
    Download download = new Download(folder);
    BackupContents contents = download.from(member, nodes, after, acknowledged);
    return new Sent(contents, download.bytes());
  }

  private void requireSameCluster(Node member, BackupContents before) throws IOException {
    long life = member.status().getClusterLife();
    boolean isSame =
        member.status().getClusterId().equals(before.getClusterId())
            && (before.getClusterLife() == 0 || before.getClusterLife() == life);
    if (!isSame) {
      throw new IOException(
          folder.root()
              + " holds backups of another cluster ("
              + before.getClusterId()
              + ", life "
              + before.getClusterLife()
              + "; this is "
              + member.status().getClusterId()
              + ", life "
              + life
              + "): name another folder");
    }
  }

  private static boolean isNext(BackupContents contents, BackupContents before) {
    return contents.getFirstLogIndex() == before.getLastLogIndex() + 1;
  }

  /** Another node's newest checkpoint can be older than the one that is here. */
  private static BackupContents withNewerCheckpoint(
      BackupContents contents, BackupCheckpoint before) {
    return before != null && before.getLogIndex() >= contents.getCheckpoint().getLogIndex()
        ? contents.toBuilder().setCheckpoint(before).build()
        : contents;
  }

  private void tell(BackupRecord record, Duration every, List<Node> members) {
    BackupTakenRequest taken =
        BackupTakenRequest.newBuilder()
            .setLastLogIndex(record.getContents().getLastLogIndex())
            .setTimeMillis(record.getTakenMillis())
            .setEveryMillis(every.toMillis())
            .build();
    List<String> deaf = nodes.tell(taken, members);
    if (!deaf.isEmpty()) {
      remarks.accept(
          String.join(", ", deaf) + " did not hear of it, and will with the next backup");
    }
  }
}
