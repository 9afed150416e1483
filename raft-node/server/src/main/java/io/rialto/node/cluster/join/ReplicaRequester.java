package io.rialto.node.cluster.join;

import com.google.protobuf.TextFormat;
import io.grpc.ManagedChannel;
import io.rialto.files.DurableFiles;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.cluster.bootstrap.LeaderQuestions;
import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.member.Membership;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.Admission;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.ReadReplicaReply;
import io.rialto.proto.cluster.ReadReplicaRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the leader add this node as a read replica, once, and finds out when it has been removed. A
 * removed voter learns that when it asks for votes. A replica only stops getting entries, so it
 * asks the leader whenever it is not ready.
 */
public final class ReplicaRequester implements AutoCloseable {
  /** A read replica that is not ready asks the leader this often whether it was removed. */
  private static final int REPLICA_CHECK_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRequester.class);
  private static final String FILE = DataFile.ADMISSION.fileName();

  private final Path file;
  private final ReadReplicaRequest.Builder request;
  private final LeaderQuestions leader;
  private final IdChange ids;
  private final BooleanSupplier isReady;
  private final Consumer<String> removed;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("rialto-replica").unstarted(this::run);
  private volatile String reason;

  /**
   * Reads what the data directory says of an earlier admission.
   *
   * @param removed halts the node, with the reason
   */
  public ReplicaRequester(
      Path directory,
      Membership membership,
      Member self,
      IdChange ids,
      Transport transport,
      BooleanSupplier isReady,
      Consumer<String> removed)
      throws IOException {
    this.file = directory.resolve(FILE);
    this.leader = new LeaderQuestions(membership, transport);
    this.ids = ids;
    this.isReady = isReady;
    this.removed = removed;
    request =
        ReadReplicaRequest.newBuilder()
            .setClusterId(membership.clusterId())
            .setReplica(self)
            .setNewestRowForm(Chassis.DEVELOPMENT_FORM);
    if (Files.exists(file)) {
      request.setAdmission(readAdmission());
    }
  }

  private Admission readAdmission() throws IOException {
    try {
      Admission kept = TextFormat.parse(Files.readString(file), Admission.class);
      if (kept.getClusterLife() == 0 || kept.getLogIndex() == 0) {
        throw new TextFormat.ParseException("it is incomplete");
      }
      return kept;
    } catch (TextFormat.ParseException e) {
      throw new IOException(file + " is damaged: remove this read replica and add a new one", e);
    }
  }

  /** To be called once Ratis has started; returns at once. */
  public void start() {
    if (!request.hasAdmission()) {
      reason = "joining: the leader has not added this read replica yet";
    }
    thread.start();
  }

  /** Why this node is no read replica yet; null once it is. Any thread. */
  public String reason() {
    return reason;
  }

  private void run() {
    try {
      while (!request.hasAdmission()) {
        leader.ask(this::ask).map(ids::after).ifPresent(this::explain);
        TimeUnit.MILLISECONDS.sleep(BootstrapLimits.ROLL_CALL_MILLIS);
      }
      reason = null;
      while (true) {
        TimeUnit.MILLISECONDS.sleep(REPLICA_CHECK_MILLIS);
        if (!isReady.getAsBoolean()) {
          leader.ask(this::ask).ifPresent(why -> LOG.debug("no word on a removal: {}", why));
        }
      }
    } catch (InterruptedException stopping) {
      LOG.debug("stopping: the leader is not asked any more");
    }
  }

  private void explain(String why) {
    String sentence = "joining: " + why;
    if (!sentence.equals(reason)) {
      LOG.warn("{}", sentence);
    }
    reason = sentence;
  }

  private Optional<String> ask(ManagedChannel channel) {
    try {
      ReadReplicaReply reply =
          MembershipGrpc.newBlockingStub(channel)
              .withDeadlineAfter(JoinLimits.JOIN_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .joinAsReadReplica(request.setAcceptsAnotherId(ids.acceptsAnotherId()).build());
      if (!reply.hasAdmission()) {
        removed.accept("this read replica was removed");
      } else if (!request.hasAdmission()) {
        DurableFiles.write(file, TextFormat.printer().printToString(reply.getAdmission()));
        request.setAdmission(reply.getAdmission());
        ids.mark().end();
        LOG.info("this node is a read replica");
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(file + " cannot be written: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
