package io.rialto.node.process;

/**
 * Why a node's process ended. The numbers never change. docs/reference/exit-codes.md is generated
 * from the comments below, which give the cause and then the remedy.
 */
public enum ExitCode {
  /**
   * The node was stopped with SIGTERM.
   *
   * <p>Nothing needs to be done.
   */
  OK(0),
  /**
   * An unexpected error occurred.
   *
   * <p>Keep the log and restart the node. Report the error if it recurs.
   */
  UNEXPECTED(1),
  /**
   * An option or an environment variable is invalid, or the node would listen beyond loopback
   * without TLS.
   *
   * <p>Correct what the message names.
   */
  USAGE(2),
  /**
   * The node refuses its data directory.
   *
   * <p>Its message says which of these cases applies:
   *
   * <ul>
   *   <li>The directory belongs to another node, cluster id or state machine. Check {@code --data},
   *       {@code --id}, {@code --cluster-id}, {@code --machine} and the mounts.
   *   <li>The directory was restored or recovered, and the node has {@code --join} or other {@code
   *       --members}. List exactly the voters that the message names.
   *   <li>The node has a restored cluster's {@code --cluster-id}, but {@code --join} ties it to
   *       another cluster. Put the restored directory in place, and use {@code --id} and {@code
   *       --members}.
   *   <li>The directory is empty, and the node has neither {@code --bootstrap} nor {@code
   *       --rejoin}, or has {@code --join} at a member's Raft address. Check {@code --data} and the
   *       mounts. If the files are lost, rebuild the node. A new node needs another {@code
   *       --address}.
   *   <li>The directory has lost its identity or its votes, as when {@code raft-meta} is empty.
   *       Rebuild the node.
   *   <li>The node has moved, and {@code this data directory has not moved along}. If the node runs
   *       at its new address on a copy, delete this directory. Otherwise start it there, with the
   *       {@code --move-to} that the message names.
   *   <li>The only voter has a new address, and its directory {@code was not stopped cleanly}. Copy
   *       the directory of the stopped node. After a crash, delete {@code RUNNING}; see
   *       docs/operating/members.md.
   *   <li>The node refuses a jar, or the revision of its data's storage format. Start it with the
   *       jar or the build that wrote the data, and see docs/operating/upgrade.md.
   * </ul>
   *
   * <p>If most nodes have empty directories, rebuild none of them, because acknowledged commands
   * may exist only on the missing disks; see
   * docs/operating/recovery.md#a-majority-of-the-disks-is-lost. A node on the directory of another
   * cluster with the same id does not exit, but stays out and says why.
   */
  IDENTITY(20),
  /**
   * An address cannot be bound, or no {@code --join} address answers. Or a joining node's
   * certificate lacks its address, or a node that has joined is given another {@code --address}.
   *
   * <p>Check the port with {@code ss -ltnp}, add {@code --wait-for-cluster}, or correct the address
   * or the certificate. To give a node a new address, move it as in docs/operating/members.md.
   */
  ADDRESS(21),
  /**
   * RocksDB's library cannot run from {@code native/} in the data directory.
   *
   * <p>Remount the disk with {@code exec}, or install the library that the message names.
   */
  NATIVE_CODE(22),
  /**
   * A log entry cannot be applied, because it breaks an invariant or has an unknown format.
   *
   * <p>Do <b>not</b> restart in a loop. If one node halts, give it the version and the {@code
   * --machine} of the others, or rebuild it. If all halt, start a corrected release or jar on the
   * same data, as in docs/operating/recovery.md#an-entry-halts-every-node.
   */
  APPLY(30),
  /**
   * State files cannot be read or written, or another node is running on the directory.
   *
   * <p>If the message names another owner, as after one start as root, run {@code chown -R USER
   * DATA}. Otherwise check {@code df}, {@code dmesg} and RocksDB's {@code LOG} in {@code live/},
   * free some space, and restart. For damage, see
   * docs/operating/runbook.md#a-node-has-damaged-files.
   *
   * <p>If the message names {@code LOG_INCOMPLETE} or {@code REBUILDING}, the node's vote floor is
   * damaged, and it exits at every start. Rebuild it by hand, as in
   * docs/operating/runbook.md#rebuilding-a-node. Do not edit or delete the file: without its floor,
   * the node can help elect a leader that lacks acknowledged commands.
   */
  STORE(31),
  /**
   * The Raft log or the vote cannot be read or written.
   *
   * <p>Check the owner of the files and the disk, as for code 31.
   */
  LOG(32),
  /**
   * Ratis stopped or failed a check, or the node was removed while it was down.
   *
   * <p>The log says which of these happened:
   *
   * <ul>
   *   <li>If Ratis stopped after an error, restart the node. Rebuild it if that recurs.
   *   <li>If Ratis broke a Raft safety rule, do the same, and report it.
   *   <li>If Ratis lacks one of Rialto's patches, correct the class path.
   *   <li>If the node was removed, act as for code 38.
   * </ul>
   */
  ENGINE(33),
  /**
   * A snapshot cannot be taken or loaded.
   *
   * <p>Check the owner of the files and the disk, as for code 31.
   */
  SNAPSHOT(34),
  /**
   * The node's state hash differs from the majority's, or no majority agrees. The node stays out
   * until its data directory is replaced.
   *
   * <p>Read the file {@code DIVERGED}, and compare the replicas as in
   * docs/operating/recovery.md#comparing-two-replicas. Then rebuild the node. If a majority has
   * halted, follow docs/operating/recovery.md#the-replicas-have-diverged instead.
   */
  DIVERGED(35),
  /**
   * The vote or the Raft log is corrupt, other than in the log's tail, so the node must not vote
   * with it. The code also covers a missing snapshot or {@code raft-meta.conf}, an fsynced entry
   * that a single node has lost, and a data directory that is an older copy, as when a volume is
   * not mounted. A node whose log is torn or missing at the end does not exit, but recovers the
   * entries from the others.
   *
   * <p>Follow docs/operating/runbook.md#a-node-has-damaged-files.
   */
  LOG_DAMAGED(36),
  /**
   * Free space is below an eighth of the threshold that the {@code --disk-free-*} options set. The
   * node halts while its vote can still be written.
   *
   * <p>Free some space and restart the node. Nothing is lost.
   */
  DISK_FULL(37),
  /**
   * The node was removed from the cluster.
   *
   * <p>Do not restart it. To add it again, use {@code --join} on an empty directory. Keep the old
   * directory until the cluster has a leader.
   */
  REMOVED(38);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }
}
