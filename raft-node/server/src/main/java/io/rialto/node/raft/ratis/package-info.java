/**
 * Everything that depends on internals of Ratis 3.3.0: reflection, implementation classes, its
 * shaded gRPC server, and its files on disk. {@code ArrowsTest} keeps these out of all other
 * packages.
 *
 * <p>Before upgrading Ratis, check each workaround below, and run its test with {@code -Pfull}.
 *
 * <ul>
 *   <li>{@code NodeRpc} believes a follower that says where its log ends (RATIS-2523): {@code
 *       RaftNodeTest.aBlankNodeIsBroughtUpByTheLeadersSnapshot}.
 *   <li>{@code NodeRpc} sends no snapshot to a silent follower: {@code
 *       RaftNodeTest.aNodeThatWasAwayTooLongForTheLogIsBroughtUpByASnapshot}.
 *   <li>{@code NodeRpc} keeps a restarted sender from treating its member as new, and ends the
 *       sender of a node that has left: {@code ListenerTest}.
 *   <li>{@code LearnerMode}, through the reflection in {@code RatisInternals}, lets a learner vote
 *       without standing for election: {@code ListenerTest}.
 *   <li>{@code WakeUp} keeps a signal that arrives before a sender or the apply thread waits:
 *       {@code WakeUpTest}.
 *   <li>{@code Sender} tells followers the commit index in batches, and soon after the last entry:
 *       {@code SenderTest}.
 *   <li>{@code InlineReplies} and {@code ThreadSwitches} save two thread switches for each
 *       acknowledgement: {@code InlineRepliesTest}, {@code ThreadSwitchesTest}. Check that Ratis
 *       still takes no other lock on those paths.
 *   <li>{@code RequestTimeouts} and {@code NoMetrics} replace Ratis' timer threads and metrics:
 *       {@code RequestTimeoutsTest}.
 *   <li>{@code EntriesInTurn} serializes append requests, so that a follower acknowledges only what
 *       it holds: {@code TwoLeadersTest}.
 *   <li>{@code CommitIndexGuard} keeps a follower from committing a deposed leader's first entry:
 *       {@code TwoLeadersTest}.
 *   <li>{@code EntriesAtOnce} saves a follower one thread switch for each request: {@code
 *       EntriesAtOnceTest}.
 *   <li>{@code LeaderLines} notices that the leader's connections have ended: {@code
 *       EarlyElectionTest}.
 *   <li>{@code SilentPeers} replaces connections that hang after a partition: {@code
 *       NamespacesNetworkIT}, which needs root.
 *   <li>{@code Submissions} and {@code EntryMessage} append on the caller's thread and without a
 *       copy. They only save time; every write in {@code RaftNodeTest} goes through them.
 *   <li>{@code LogScan}, {@code SegmentScan} and {@code LogSegment} read log files, to tell a torn
 *       tail from corruption: {@code LogScanTest}.
 *   <li>{@code SnapshotStorage} recovers from a crash while Ratis replaces the snapshot directory:
 *       {@code InstallKilledAtEveryStepTest}.
 *   <li>{@code LogPiece} writes log files for backups: {@code BackupIT}.
 *   <li>{@code StoredReplica} and {@code StoredLog} read and write the directory of a stopped node:
 *       {@code RecoverTest}, {@code ReleasedDataTest.aBackupIsRestoredAndServes}.
 * </ul>
 */
package io.rialto.node.raft.ratis;
