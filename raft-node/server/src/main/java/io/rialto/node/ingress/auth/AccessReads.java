package io.rialto.node.ingress.auth;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.ingress.Failures;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Readiness;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AccessState;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.access.WhoAmIReply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What administrators can read about users, and what everybody can know of themselves. */
public final class AccessReads {

  /** So many entries are looked through first for the latest events, and then ever more. */
  private static final long FIRST_STRETCH = 10_000;

  private static final int STRETCH_GROWTH = 8;

  private final ReplicatedMachine machine;
  private final ReadThreads threads;

  public AccessReads(ReplicatedMachine machine, ReadThreads threads) {
    this.machine = machine;
    this.threads = threads;
  }

  /** Every cluster begins open, so a node that is still replaying must not say that it is. */
  WhoAmIReply whoAmI() {
    boolean isReplaying = !machine.hasCaughtUp();
    try (StateView view = machine.briefView()) {
      AccessState state = AccessReader.state(view);
      if (isReplaying && !state.isClosed()) {
        return Replies.refused(WhoAmIReply.getDefaultInstance(), Identity.UNKNOWN.refusal())
            .toBuilder()
            .setIsReplaying(true)
            .build();
      }
      Identity identity = Authentication.identity();
      WhoAmIReply.Builder reply =
          WhoAmIReply.newBuilder()
              .setIsReplaying(isReplaying)
              .setIsClosed(state.isClosed())
              .setAllowsSignUp(state.allowsSignUp())
              .setUser(identity.caller().user());
      return (identity.role() == null ? reply : reply.setRoleValue(identity.role().number()))
          .build();
    }
  }

  void users(StreamObserver<UserEntry> out) {
    stream(
        out,
        (view, replies) ->
            AccessReader.users(
                view,
                user -> {
                  replies.accept(entry(view, user));
                  return true;
                }));
  }

  private static UserEntry entry(StateView view, User user) {
    return UserEntry.newBuilder()
        .setUser(user.id())
        .setRoleValue(user.role().number())
        .setIsPremium(user.isPremium())
        .setIsDisabled(user.isDisabled())
        .setMayLogIn(!user.isDisabled() && !user.password().isEmpty())
        .setLastUsedMillis(AccessReader.lastUseMillis(view, user, view.applied().logTimeMillis()))
        .build();
  }

  /**
   * @param latest so many at most, the latest last; 0 for all
   */
  void events(int latest, StreamObserver<AccessEvent> out) {
    stream(out, (view, replies) -> events(view, latest, replies));
  }

  private static void events(StateView view, int latest, Consumer<AccessEvent> replies) {
    long last = view.applied().index();
    long from = latest == 0 ? 0 : Math.max(0, last - FIRST_STRETCH);
    long found = count(view, from);
    for (long stretch = FIRST_STRETCH; found < latest && from > 0; ) {
      stretch *= STRETCH_GROWTH;
      from = Math.max(0, last - stretch);
      found = count(view, from);
    }
    long[] left = {latest == 0 ? 0 : found - latest};
    AccessReader.events(
        view,
        from,
        event -> {
          if (left[0]-- <= 0) {
            replies.accept(message(event));
          }
          return true;
        });
  }

  private static long count(StateView view, long from) {
    long[] count = {0};
    AccessReader.events(
        view,
        from,
        event -> {
          count[0]++;
          return true;
        });
    return count[0];
  }

  private static AccessEvent message(io.rialto.node.machine.chassis.AccessEvent event) {
    return AccessEvent.newBuilder()
        .setLogIndex(event.logIndex())
        .setLogTimeMillis(event.logTimeMillis())
        .setKindValue(event.kind().number())
        .setActor(event.actor())
        .setUser(event.user())
        .setCount(event.count())
        .setDetail(event.detail())
        .build();
  }

  /** Reads for an administrator, no faster than the replies are taken. */
  private <R> void stream(StreamObserver<R> out, BiConsumer<StateView, Consumer<R>> scan) {
    ServerCallStreamObserver<R> call = (ServerCallStreamObserver<R>) out;
    Readiness readiness = new Readiness(call);
    Identity identity = Authentication.identity();
    CompletableFuture.completedFuture(null)
        .thenRunAsync(
            () -> {
              try (StateView view = machine.view()) {
                Reads.require(identity.in(view).mayAdminister("ListUsers or ReadLog"));
                scan.accept(view, reply -> send(reply, readiness, call));
              }
            },
            threads.scans())
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                call.onCompleted();
              } else {
                call.onError(Failures.status(failure).asException());
              }
            });
  }

  private static <R> void send(R reply, Readiness readiness, StreamObserver<R> call) {
    if (!readiness.await()) {
      throw new CompletionException(Readiness.stalled().asException());
    }
    call.onNext(reply);
  }
}
