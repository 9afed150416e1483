package io.rialto.node.archive.service;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.access.service.AccessOperations;
import io.rialto.node.archive.Archive;
import io.rialto.node.archive.ArchiveMessages;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.reads.ReadCaller;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.ingress.reads.StreamedScans;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.ArchivedObject;
import io.rialto.proto.archive.GetArchiveRequest;
import io.rialto.proto.archive.ListArchiveRequest;
import io.rialto.proto.archive.LogRange;
import io.rialto.proto.archive.ObjectCheck;
import io.rialto.proto.archive.ReportArchiveReply;
import io.rialto.proto.archive.RetentionPolicy;
import io.rialto.proto.archive.VerifyArchiveRequest;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The archive's policy, status and verification, as archive.proto has them. */
public final class ArchiveService extends ArchiveGrpc.ArchiveImplBase {
  private static final long AFTER_MILLIS_MIN = 1_000;
  private static final long AFTER_MILLIS_MAX = TimeUnit.DAYS.toMillis(100 * 366);

  private final Archive archive;
  private final ArchiveReporter reporter;
  private final AccessOperations orders;
  private final StreamedScans scans;
  private final ReadThreads threads;

  /**
   * @param threads on which a new store is tried
   */
  public ArchiveService(
      Archive archive,
      ArchiveReporter reporter,
      AccessOperations orders,
      StreamedScans scans,
      ReadThreads threads) {
    this.archive = archive;
    this.reporter = reporter;
    this.orders = orders;
    this.scans = scans;
    this.threads = threads;
  }

  @Override
  public void setArchive(ArchivePolicy request, StreamObserver<AccessReply> out) {
    Caller caller = Authentication.caller();
    threads
        .scan(
            ReadCaller.current(),
            () -> {
              ArchivePolicy policy = checked(request);
              orders.submit(caller, order -> order.setSetArchive(policy), out);
            })
        .exceptionally(
            failure -> {
              AccessOperations.fail(out, AccessReply.getDefaultInstance(), failure);
              return null;
            });
  }

  private ArchivePolicy checked(ArchivePolicy request) {
    if (request.getTo().isEmpty()) {
      return ArchivePolicy.getDefaultInstance();
    }
    try {
      if (request.getAfterMillis() < AFTER_MILLIS_MIN
          || request.getAfterMillis() > AFTER_MILLIS_MAX) {
        throw new IllegalArgumentException("events are archived after 1 second to 100 years");
      }
      StoreAddress address =
          new StoreAddress(request.getTo(), request.getS3Endpoint(), request.getS3Region());
      Reads.require(archive.tryStore(address).map(Refusal::invalid).orElse(null));
      return ArchivePolicy.newBuilder()
          .setTo(address.url())
          .setS3Endpoint(address.endpoint())
          .setS3Region(address.region())
          .setAfterMillis(request.getAfterMillis())
          .build();
    } catch (IllegalArgumentException e) {
      throw new CompletionException(new RefusedException(Refusal.invalid(e.getMessage())));
    }
  }

  @Override
  public void getArchive(GetArchiveRequest request, StreamObserver<ArchiveStatus> out) {
    scans.run(out, Identity::mayOperate, (view, replies) -> replies.accept(archive.status(view)));
  }

  @Override
  public void listArchive(ListArchiveRequest request, StreamObserver<ArchivedObject> out) {
    scans.run(out, Identity::mayOperate, ArchiveMessages::list);
  }

  @Override
  public void declareLost(LogRange request, StreamObserver<AccessReply> out) {
    Refusal refusal =
        request.getFirstLogIndex() < 1 || request.getLastLogIndex() < request.getFirstLogIndex()
            ? Refusal.invalid(
                "a range begins at log index 1 or later, and does not end before that")
            : null;
    if (refusal == null) {
      LogRange range =
          LogRange.newBuilder()
              .setFirstLogIndex(request.getFirstLogIndex())
              .setLastLogIndex(request.getLastLogIndex())
              .build();
      orders.submit(Authentication.caller(), order -> order.setDeclareLost(range), out);
    } else {
      AccessOperations.fail(out, AccessReply.getDefaultInstance(), new RefusedException(refusal));
    }
  }

  @Override
  public void setRetention(RetentionPolicy request, StreamObserver<AccessReply> out) {
    long millis = request.getPeriodMillis();
    boolean isInRange =
        millis >= ChassisLimits.RETENTION_MILLIS_MIN
            && millis <= TimeUnit.DAYS.toMillis(ChassisLimits.RETENTION_DAYS_MAX);
    Refusal refusal =
        millis == 0 || isInRange
            ? null
            : Refusal.invalid("a retention period is 1 minute to 100 years");
    if (refusal == null) {
      RetentionPolicy policy = RetentionPolicy.newBuilder().setPeriodMillis(millis).build();
      orders.submit(Authentication.caller(), order -> order.setSetRetention(policy), out);
    } else {
      AccessOperations.fail(out, AccessReply.getDefaultInstance(), new RefusedException(refusal));
    }
  }

  @Override
  public void verifyArchive(VerifyArchiveRequest request, StreamObserver<ObjectCheck> out) {
    scans.run(out, identity -> identity.mayAdminister("VerifyArchive"), archive::verify);
  }

  @Override
  public void reportArchive(ArchiveNote request, StreamObserver<ReportArchiveReply> out) {
    if (reporter.accept(request)) {
      out.onNext(ReportArchiveReply.getDefaultInstance());
      out.onCompleted();
    } else {
      out.onError(Status.INVALID_ARGUMENT.withDescription("no member's note").asException());
    }
  }
}
