package io.rialto.node.backup.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.backup.retention.BackupMark;
import io.rialto.node.backup.source.BackupSource;
import io.rialto.node.backup.source.BackupSource.HashedFile;
import io.rialto.node.backup.source.NodeBackups;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.node.ingress.reads.Readiness;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ratis.LogPiece;
import io.rialto.node.store.Corruption;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFigures;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupMarksReply;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.BackupTakenReply;
import io.rialto.proto.cluster.BackupTakenRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a backup what it lacks, one at a time and no faster than it is read, on a thread of its
 * own.
 */
public final class BackupCalls {
  /** Characters of a backup folder's path, and of its host's name, that a mark holds. */
  private static final int BACKUP_FOLDER_CHARS_MAX = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(BackupCalls.class);

  private final NodeBackups backups;
  private final Supplier<Standing> standing;
  private final Membership membership;
  private final AtomicBoolean busy = new AtomicBoolean();

  public BackupCalls(NodeBackups backups, Supplier<Standing> standing, Membership membership) {
    this.backups = backups;
    this.standing = standing;
    this.membership = membership;
  }

  public void backup(BackupRequest request, ServerCallStreamObserver<BackupPart> out) {
    Readiness readiness = new Readiness(out);
    if (!busy.compareAndSet(false, true)) {
      fail(out, Status.RESOURCE_EXHAUSTED, "this node serves another backup", null);
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name("rialto-backup")
        .start(
            () -> {
              Status status;
              try {
                status = send(request, readiness, out);
              } finally {
                // Before the call ends: after a gap the caller asks again at once.
                busy.set(false);
              }
              if (status.getCode() == Status.Code.DATA_LOSS) {
                backups.damage().suspect();
              }
              if (status.isOk()) {
                out.onCompleted();
              } else {
                out.onError(status.asRuntimeException());
              }
            });
  }

  private Status send(
      BackupRequest request, Readiness readiness, ServerCallStreamObserver<BackupPart> out) {
    Optional<String> damage = backups.damage().summary();
    if (damage.isPresent()) {
      return Status.DATA_LOSS.withDescription("this node is damaged: " + damage.get());
    }
    try (BackupSource source = backups.open(request.getAfterLogIndex(), request.getMinLogIndex())) {
      BackupContents contents = contents(source);
      out.onNext(BackupPart.newBuilder().setContents(contents).build());
      Set<ByteString> held = Set.copyOf(request.getHeldFilesList());
      boolean isSent =
          sendCheckpoint(source, held, readiness, out)
              && source.readLog(piece -> send(piece, readiness, out));
      return isSent ? Status.OK : Readiness.stalled();
    } catch (BackupSource.GapException e) {
      return Status.OUT_OF_RANGE.withDescription(e.getMessage()).withCause(e);
    } catch (IOException | NotOpenException e) {
      LOG.warn("a backup could not be served", e);
      return (Corruption.caused(e) ? Status.DATA_LOSS : Status.UNAVAILABLE)
          .withDescription(e.getMessage())
          .withCause(e);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return Status.UNAVAILABLE.withDescription("this node is stopping").withCause(stopping);
    } catch (RuntimeException e) {
      LOG.warn("a backup failed", e);
      return (Corruption.caused(e) ? Status.DATA_LOSS : Status.INTERNAL)
          .withDescription(e.toString())
          .withCause(e);
    }
  }

  private BackupContents contents(BackupSource source) {
    BackupSource.Checkpoint checkpoint = source.checkpoint();
    AppliedMark end = source.end();
    BackupCheckpoint.Builder described =
        BackupCheckpoint.newBuilder()
            .setLogIndex(checkpoint.index())
            .setTerm(checkpoint.term())
            .setLogTimeMillis(checkpoint.mark().logTimeMillis());
    checkpoint.files().forEach(file -> described.addFiles(described(file)));
    Standing now = standing.get();
    return BackupContents.newBuilder()
        .setClusterId(membership.clusterId())
        .setNodeId(membership.nodeId())
        .addAllMembers(
            membership.members().stream().map(Member::id).sorted().collect(Collectors.toList()))
        .setCheckpoint(described)
        .setFirstLogIndex(source.first())
        .setLastLogIndex(end.index())
        .setLastTerm(end.term())
        .setLogTimeMillis(end.logTimeMillis())
        .setHash(ByteString.copyFrom(end.hash()))
        .setClusterLife(source.clusterLife())
        .setSteadyTimeMillis(now.steadyMillis())
        .putAllRewinds(
            now.clock().rewinds().stream()
                .collect(Collectors.toMap(LogClock.Rewind::index, LogClock.Rewind::toMillis)))
        .build();
  }

  private static BackupFile described(HashedFile file) {
    return BackupFile.newBuilder()
        .setName(file.path().getFileName().toString())
        .setLengthBytes(file.bytes())
        .setSha256(file.sha256())
        .build();
  }

  private static boolean sendCheckpoint(
      BackupSource source,
      Set<ByteString> held,
      Readiness readiness,
      ServerCallStreamObserver<BackupPart> out)
      throws IOException {
    for (HashedFile file : source.checkpoint().files()) {
      if (!held.contains(file.sha256()) && !send(file, readiness, out)) {
        return false;
      }
    }
    return true;
  }

  private static boolean send(
      HashedFile file, Readiness readiness, ServerCallStreamObserver<BackupPart> out)
      throws IOException {
    out.onNext(BackupPart.newBuilder().setFile(described(file)).build());
    try (InputStream in = Files.newInputStream(file.path())) {
      byte[] chunk = in.readNBytes(ReadLimits.DUMP_CHUNK_BYTES);
      while (chunk.length > 0) {
        if (!readiness.await()) {
          return false;
        }
        out.onNext(
            BackupPart.newBuilder().setBytes(UnsafeByteOperations.unsafeWrap(chunk)).build());
        chunk = in.readNBytes(ReadLimits.DUMP_CHUNK_BYTES);
      }
    }
    return true;
  }

  private static boolean send(
      LogPiece piece, Readiness readiness, ServerCallStreamObserver<BackupPart> out) {
    out.onNext(
        BackupPart.newBuilder()
            .setFile(
                BackupFile.newBuilder().setName(piece.name()).setLengthBytes(piece.bytes().size()))
            .build());
    ByteString bytes = piece.bytes();
    for (int from = 0; from < bytes.size(); from += ReadLimits.DUMP_CHUNK_BYTES) {
      if (!readiness.await()) {
        return false;
      }
      int to = Math.min(bytes.size(), from + ReadLimits.DUMP_CHUNK_BYTES);
      out.onNext(BackupPart.newBuilder().setBytes(bytes.substring(from, to)).build());
    }
    return true;
  }

  public void taken(BackupTakenRequest request, StreamObserver<BackupTakenReply> out) {
    try {
      if (request.getForget()) {
        backups.forget(bounded(request.getFolder()));
      } else {
        backups.taken(
            new BackupMark(
                bounded(request.getHost()),
                bounded(request.getFolder()),
                request.getLastLogIndex(),
                request.getTimeMillis(),
                request.getEveryMillis(),
                request.getPreviousTimeMillis()));
      }
      out.onNext(BackupTakenReply.getDefaultInstance());
      out.onCompleted();
    } catch (IOException | NotOpenException e) {
      fail(out, Status.UNAVAILABLE, e.getMessage(), e);
    }
  }

  public void marks(StreamObserver<BackupMarksReply> out) {
    try {
      out.onNext(
          BackupMarkProtos.toReply(backups.known())
              .setClusterId(membership.clusterId())
              .setClusterLife(standing.get().clusterLife())
              .build());
      out.onCompleted();
    } catch (NotOpenException e) {
      fail(out, Status.UNAVAILABLE, e.getMessage(), e);
    }
  }

  private static String bounded(String name) {
    return name.substring(Math.max(0, name.length() - BACKUP_FOLDER_CHARS_MAX));
  }

  /** Throws {@link NotOpenException} while the node starts or stops. */
  public BackupFigures figures() {
    BackupMark latest = backups.latest();
    String alarm = backups.alarm();
    return BackupFigures.newBuilder()
        .setLastLogIndex(latest.logIndex())
        .setTimeMillis(latest.timeMillis())
        .setWaitingBytes(backups.waitingBytes())
        .setAlarm(alarm == null ? "" : alarm)
        .build();
  }

  private static void fail(
      StreamObserver<?> out, Status status, String description, Throwable cause) {
    out.onError(status.withDescription(description).withCause(cause).asRuntimeException());
  }
}
