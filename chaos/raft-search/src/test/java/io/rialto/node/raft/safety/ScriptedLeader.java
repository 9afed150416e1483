package io.rialto.node.raft.safety;

import io.rialto.node.member.Member;
import io.rialto.node.raft.Configuration;
import io.rialto.proto.log.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/** The log of a leader that a test plays, and the requests that it could send to n1. */
final class ScriptedLeader {
  private static final AtomicLong CALLS = new AtomicLong();

  final String id;
  final long term;
  final List<LogEntryProto> log;
  int commitIndex = -1;
  private final List<Member> members;
  private final Map<String, ByteString> checkpoint;

  /** Like a real leader, it begins its term with a configuration entry. */
  ScriptedLeader(
      long term,
      List<LogEntryProto> inherited,
      List<Member> members,
      Map<String, ByteString> checkpoint) {
    this.id = "n" + (2 + term % 2);
    this.term = term;
    this.log = new ArrayList<>(inherited);
    this.members = members;
    this.checkpoint = checkpoint;
    configure(
        log.isEmpty() ? 3 : configurationAt(lastIndex()).getConfigurationEntry().getPeersCount());
  }

  /** A later leader, which has this one's entries up to an index. */
  ScriptedLeader successor(long laterTerm, int sharedIndex) {
    return new ScriptedLeader(laterTerm, log.subList(0, sharedIndex + 1), members, checkpoint);
  }

  int lastIndex() {
    return log.size() - 1;
  }

  TermIndex at(int index) {
    return TermIndex.valueOf(log.get(index));
  }

  /** Writes clock ticks until the log ends at this index. */
  ScriptedLeader writeUpTo(int index) {
    while (lastIndex() < index) {
      LogEntry tick =
          LogEntry.newBuilder()
              .setFormatVersion(1)
              .setServer(id)
              .setStampMillis(1_000L + log.size())
              .build();
      log.add(
          next()
              .setStateMachineLogEntry(
                  StateMachineLogEntryProto.newBuilder()
                      .setClientId(ClientId.valueOf(new UUID(term, log.size())).toByteString())
                      .setLogData(ByteString.copyFrom(tick.toByteArray())))
              .build());
    }
    return this;
  }

  ScriptedLeader configure(int voters) {
    return configure(0, voters);
  }

  /** A joint configuration, unless there are no old voters. */
  ScriptedLeader configure(int oldVoters, int voters) {
    log.add(
        next()
            .setConfigurationEntry(
                RaftConfigurationProto.newBuilder()
                    .addAllOldPeers(peers(oldVoters))
                    .addAllPeers(peers(voters)))
            .build());
    return this;
  }

  private List<RaftPeerProto> peers(int count) {
    return members.subList(0, count).stream()
        .map(member -> Configuration.peer(member).getRaftPeerProto())
        .toList();
  }

  private LogEntryProto.Builder next() {
    return LogEntryProto.newBuilder().setTerm(term).setIndex(log.size());
  }

  private LogEntryProto configurationAt(int index) {
    return log.get(index).hasConfigurationEntry() ? log.get(index) : configurationAt(index - 1);
  }

  /** Both indexes are included; an empty range gives a heartbeat. */
  AppendEntriesRequestProto append(int first, int last) {
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header(id).setCallId(CALLS.incrementAndGet()))
            .setLeaderTerm(term)
            .setLeaderCommit(commitIndex)
            .addAllEntries(log.subList(first, last + 1));
    return (first == 0 ? request : request.setPreviousLog(at(first - 1).toProto())).build();
  }

  /** One chunk per file, with the newest committed configuration. */
  List<InstallSnapshotRequestProto> snapshot(int index) {
    String transfer = "transfer-" + CALLS.incrementAndGet();
    List<InstallSnapshotRequestProto> chunks = new ArrayList<>();
    checkpoint.forEach(
        (name, contents) -> {
          FileChunkProto.Builder file =
              FileChunkProto.newBuilder()
                  .setFilename("sm/" + at(index).getTerm() + "_" + index + "/" + name)
                  .setData(contents)
                  .setFileDigest(
                      ByteString.copyFrom(MD5FileUtil.newMD5().digest(contents.toByteArray())))
                  .setDone(true);
          chunks.add(
              InstallSnapshotRequestProto.newBuilder()
                  .setServerRequest(header(id))
                  .setLeaderTerm(term)
                  .setLastRaftConfigurationLogEntryProto(
                      configurationAt(Math.max(index, commitIndex)))
                  .setSnapshotChunk(
                      SnapshotChunkProto.newBuilder()
                          .setRequestId(transfer)
                          .setRequestIndex(chunks.size())
                          .setTermIndex(at(index).toProto())
                          .addFileChunks(file)
                          .setDone(chunks.size() == checkpoint.size() - 1))
                  .build());
        });
    return chunks;
  }

  StartLeaderElectionRequestProto transferLeadership(int lastIndex) {
    return StartLeaderElectionRequestProto.newBuilder()
        .setServerRequest(header(id))
        .setLeaderLastEntry(at(lastIndex).toProto())
        .build();
  }

  static RaftRpcRequestProto.Builder header(String sender) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8(sender))
        .setReplyId(ByteString.copyFromUtf8("n1"))
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(TestNode.GROUP));
  }
}
