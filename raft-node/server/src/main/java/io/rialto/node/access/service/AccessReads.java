package io.rialto.node.access.service;

import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.archive.Archive;
import io.rialto.node.archive.ArchiveException;
import io.rialto.node.archive.AuditHistory;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.reads.StreamedScans;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AccessState;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.access.WhoAmIReply;
import java.util.List;
import java.util.function.Consumer;

/** What administrators can read about users, and what everybody can know of themselves. */
public final class AccessReads {

  /** So many entries are looked through first for the latest events, and then ever more. */
  private static final long FIRST_STRETCH = 10_000;

  private static final int STRETCH_GROWTH = 8;

  private final ReplicatedMachine machine;
  private final StreamedScans scans;
  private final Archive archive;

  public AccessReads(ReplicatedMachine machine, StreamedScans scans, Archive archive) {
    this.machine = machine;
    this.scans = scans;
    this.archive = archive;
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
      if (identity.key() != null) {
        // Consoles, released ones too, let a caller stop and add nodes by this role alone.
        return reply
            .setRole(identity.role().seesAll() ? Role.VIEWER : Role.TRADER)
            .setIsAdministratorsKey(identity.isAdministrator())
            .setKey(ApiKeyService.message(identity.loggedIn().logIn()))
            .build();
      }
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

  /** The stream has no message for waiting, so the archive is read without a heartbeat. */
  private void events(StateView view, int latest, Consumer<AccessEvent> replies) {
    AuditHistory history = archive.history(view, () -> {});
    long from = latest == 0 ? 0 : startOfLatest(view, history, latest);
    try {
      long[] left = {latest == 0 ? 0 : count(history, from) - latest};
      history.accessEvents(
          from,
          event -> {
            if (left[0]-- <= 0) {
              replies.accept(message(event));
            }
          });
    } catch (ArchiveException fault) {
      // Opening the console's Users tab must not order a restore of the whole archive.
      throw latest == 0 ? archive.restoreIfCold(fault, view, "", from, Long.MAX_VALUE) : fault;
    }
  }

  /** A log index from which on there are so many events, or all. */
  private static long startOfLatest(StateView view, AuditHistory history, int latest) {
    for (long stretch = FIRST_STRETCH; ; stretch *= STRETCH_GROWTH) {
      long from = Math.max(history.firstLocalIndex(), view.applied().index() - stretch);
      long missing = latest - count(history, from);
      if (missing <= 0) {
        return from;
      }
      if (from == history.firstLocalIndex()) {
        return history.archivedAccessStart(missing);
      }
    }
  }

  private static long count(AuditHistory history, long from) {
    long[] count = {0};
    history.accessEvents(from, event -> count[0]++);
    return count[0];
  }

  void tiers(StreamObserver<TierLimits> out) {
    stream(
        out,
        (view, replies) -> {
          for (boolean isPremium : List.of(false, true)) {
            Tier tier = Tier.in(view, isPremium);
            replies.accept(
                TierLimits.newBuilder()
                    .setIsPremium(isPremium)
                    .setHistoryMillis(tier.historyMillis())
                    .setCommandsPerSecond(tier.commandsPerSecond())
                    .setBurst(tier.burst())
                    .setQuotesPerMinute(tier.quotesPerMinute())
                    .build());
          }
        });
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

  private <R> void stream(StreamObserver<R> out, StreamedScans.Scan<R> scan) {
    scans.run(out, identity -> identity.mayAdminister("ListUsers, ListTiers or ReadLog"), scan);
  }
}
