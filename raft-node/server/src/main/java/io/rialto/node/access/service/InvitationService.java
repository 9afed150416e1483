package io.rialto.node.access.service;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.access.Passwords;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Invitation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.access.AcceptInvitationRequest;
import io.rialto.proto.access.CreateInvitationRequest;
import io.rialto.proto.access.InvitationReply;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.ListInvitationsReply;
import io.rialto.proto.access.ListInvitationsRequest;
import io.rialto.proto.access.RevokeInvitationRequest;
import io.rialto.proto.trading.ResultCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Serves invitations. Only the hash of a secret goes into the log. */
public final class InvitationService extends InvitationsGrpc.InvitationsImplBase {
  private static final InvitationReply KIND = InvitationReply.getDefaultInstance();
  private static final int SECRET_BYTES = 16;

  private final ReplicatedMachine machine;
  private final AccessOperations operations;
  private final Passwords passwords;
  private final CurrentState state;

  InvitationService(
      ReplicatedMachine machine,
      AccessOperations operations,
      Passwords passwords,
      CurrentState state) {
    this.machine = machine;
    this.operations = operations;
    this.passwords = passwords;
    this.state = state;
  }

  @Override
  public void createInvitation(
      CreateInvitationRequest request, StreamObserver<InvitationReply> out) {
    if (isRefused(fault(request), out)) {
      return;
    }
    byte[] random = Arrays.copyOf(Token.newSecret(), SECRET_BYTES);
    String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    operations.submit(
        Authentication.caller(),
        operation ->
            operation
                .getSetCodeBuilder()
                .setCode(hash(secret))
                .setInvitationSeats(request.getSeats())
                .setInvitationGroup(request.getGroup())
                .setLifeMillis(request.getLifeMillis()),
        out,
        KIND,
        result -> {
          InvitationReply reply = reply(result);
          return reply.getCode() == ResultCode.OK
              ? reply.toBuilder().setSecret(secret).build()
              : reply;
        });
  }

  private static Optional<String> fault(CreateInvitationRequest request) {
    if (request.getSeats() < 1 || request.getSeats() > ChassisLimits.INVITATION_SEATS_MAX) {
      return Optional.of("an invitation has 1 to " + ChassisLimits.INVITATION_SEATS_MAX + " seats");
    }
    if (request.getLifeMillis() < TimeUnit.MINUTES.toMillis(1)
        || request.getLifeMillis() > TimeUnit.DAYS.toMillis(ChassisLimits.INVITATION_DAYS_MAX)) {
      return Optional.of(
          "an invitation expires in 1m to " + ChassisLimits.INVITATION_DAYS_MAX + "d");
    }
    return RosterShape.groupFault(request.getGroup());
  }

  @Override
  public void revokeInvitation(
      RevokeInvitationRequest request, StreamObserver<InvitationReply> out) {
    Optional<String> fault =
        request.getId().matches("[0-9a-f]{" + Invitation.ID_LENGTH + "}")
            ? Optional.empty()
            : Optional.of("an invitation's id has " + Invitation.ID_LENGTH + " hexadecimal digits");
    if (!isRefused(fault, out)) {
      operations.submit(
          Authentication.caller(),
          operation -> operation.getSetCodeBuilder().setRevokedInvitation(request.getId()),
          out,
          KIND,
          this::reply);
    }
  }

  @Override
  public void listInvitations(
      ListInvitationsRequest request, StreamObserver<ListInvitationsReply> out) {
    Identity identity = Authentication.identity();
    AccessService.then(
        state.read(view -> list(identity, view)),
        out,
        ListInvitationsReply.getDefaultInstance(),
        reply -> AccessOperations.answer(out, reply));
  }

  private static ListInvitationsReply list(Identity identity, StateView view) {
    Reads.require(identity.in(view).mayAdminister("ListInvitations"));
    ListInvitationsReply.Builder reply = ListInvitationsReply.newBuilder();
    for (Invitation stored : Invitation.all(view)) {
      reply.addInvitations(message(stored, ClusterLife.idIn(view), view.applied().logTimeMillis()));
    }
    return reply.build();
  }

  /** Anybody may call this, so a secret is checked before it costs a password hash. */
  @Override
  public void acceptInvitation(
      AcceptInvitationRequest request, StreamObserver<InvitationReply> out) {
    if (isRefused(acceptanceFault(request), out)) {
      return;
    }
    String secret = hash(request.getSecret());
    Context call = Context.current();
    // Linearizable, or a deposed leader would take a new invitation for unknown.
    CompletableFuture<Answer> checked =
        state.read(view -> Invitation.check(view, secret, view.applied().logTimeMillis()));
    AccessService.then(
        checked,
        out,
        KIND,
        answer -> {
          if (answer.isRejected() || request.getCheckOnly()) {
            AccessOperations.answer(
                out, reply(answer.outcome(), answer.message(), answer.body()).build());
          } else {
            call.run(() -> signUp(secret, request, out));
          }
        });
  }

  private Optional<String> acceptanceFault(AcceptInvitationRequest request) {
    if (request.getCheckOnly()) {
      return request.getUser().isEmpty() && request.getPassword().isEmpty()
          ? Optional.empty()
          : Optional.of("a check takes neither a user nor a password");
    }
    return NameAdvice.check(request.getUser())
        .or(() -> ReservedNames.fault(request.getUser()))
        .or(() -> passwords.fault(request.getPassword()));
  }

  private void signUp(
      String secret, AcceptInvitationRequest request, StreamObserver<InvitationReply> out) {
    Caller caller = Authentication.caller();
    AccessService.then(
        passwords.hash(request.getPassword()),
        out,
        KIND,
        hashed -> {
          ReservedNames.requireFree(machine, request.getUser());
          operations.submit(
              caller,
              operation ->
                  operation
                      .getSignUpBuilder()
                      .setInvitation(secret)
                      .setUser(request.getUser())
                      .setPassword(hashed),
              out,
              KIND,
              this::reply);
        });
  }

  private boolean isRefused(Optional<String> fault, StreamObserver<InvitationReply> out) {
    fault.ifPresent(why -> AccessOperations.refuse(out, KIND, Refusal.invalid(why)));
    return fault.isPresent();
  }

  private static String hash(String secret) {
    return Token.sha256(secret.getBytes(StandardCharsets.UTF_8));
  }

  private InvitationReply reply(Result result) {
    Reply applied = result.reply();
    InvitationReply.Builder reply = reply(applied.outcome(), applied.message(), applied.body());
    if (applied.body() instanceof Invitation stored) {
      reply.setInvitation(
          message(stored, machine.standing().clusterLife(), applied.logTimeMillis()));
    }
    return reply.build();
  }

  private static InvitationReply.Builder reply(Outcome outcome, String message, Body body) {
    return Replies.marked(InvitationReply.newBuilder(), outcome, message)
        .setReason(body instanceof Invitation.Rejection reason ? reason.name() : "");
  }

  private static io.rialto.proto.access.Invitation message(
      Invitation stored, long clusterLife, long nowMillis) {
    return io.rialto.proto.access.Invitation.newBuilder()
        .setId(stored.id())
        .setSeats(stored.seats())
        .setSeatsTaken(stored.seatsTaken())
        .setCreatedBy(stored.createdBy())
        .setCreatedMillis(stored.createdMillis())
        .setEndMillis(stored.endMillis())
        .setGroup(stored.group())
        .setStatus(stored.status(clusterLife, nowMillis).name().toLowerCase(Locale.ROOT))
        .build();
  }
}
