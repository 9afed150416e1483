package io.rialto.node.access.service;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.access.Passwords;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Student;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.transport.Transport;
import io.rialto.proto.log.LoggedStudent;
import io.rialto.proto.log.MakeCards;
import io.rialto.proto.log.PutStudents;
import io.rialto.proto.roster.Card;
import io.rialto.proto.roster.CardsReply;
import io.rialto.proto.roster.ListStudentsRequest;
import io.rialto.proto.roster.MakeCardsRequest;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RevokeCardsRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.roster.RosterReply;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.roster.StudentPage;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves the class list, and is the only code that puts a real name or a student number into a
 * reply. Only the hash of a card's code goes into the log.
 */
public final class RosterService extends RosterGrpc.RosterImplBase {
  private static final RosterReply KIND = RosterReply.getDefaultInstance();
  private static final Refusal NEEDS_TLS =
      Refusal.invalid(
          "without TLS, every program on this host can act as a node and read students' names. Use a"
              + " cluster with TLS (cluster up --secure or --contest), or, if you trust those"
              + " programs, start the nodes with --open or RIALTO_OPEN=true");

  private final AccessOperations operations;
  private final Passwords passwords;
  private final CurrentState state;
  private final Transport transport;

  RosterService(
      AccessOperations operations, Passwords passwords, CurrentState state, Transport transport) {
    this.transport = transport;
    this.operations = operations;
    this.passwords = passwords;
    this.state = state;
  }

  @Override
  public void listStudents(ListStudentsRequest request, StreamObserver<StudentPage> out) {
    StudentPage kind = StudentPage.getDefaultInstance();
    Identity identity = Authentication.identity();
    if (!isInvalid(RosterShape.fault(request), out, kind)) {
      AccessService.then(
          state.read(view -> page(identity, request, view)),
          out,
          kind,
          page -> AccessOperations.answer(out, page));
    }
  }

  private static StudentPage page(Identity identity, ListStudentsRequest request, StateView view) {
    Reads.require(identity.in(view).mayAdminister("ListStudents"));
    Answer cluster = Student.checkCluster(view);
    if (cluster.isRejected()) {
      return RosterReplies.of(StudentPage.newBuilder(), cluster).build();
    }
    int limit = request.getLimit() == 0 ? ChassisLimits.STUDENT_PAGE_MAX : request.getLimit();
    long life = ClusterLife.idIn(view);
    StudentPage.Builder page = StudentPage.newBuilder().setRevision(Student.revision(view));
    AccessReader.usersAfter(
        view,
        request.getAfter(),
        user -> {
          if (page.getStudentsCount() == limit) {
            page.setNext(page.getStudents(limit - 1).getUser());
            return false;
          }
          boolean hasCard =
              user.isCodeACard() && user.hasCode(view.applied().logTimeMillis(), life);
          page.addStudents(message(user, Student.of(view, user.id()), hasCard));
          return true;
        });
    return page.build();
  }

  private static io.rialto.proto.roster.Student message(User user, Student known, boolean hasCard) {
    var message =
        io.rialto.proto.roster.Student.newBuilder()
            .setUser(user.id())
            .setRole(user.role().name().toLowerCase(Locale.ROOT))
            .setIsDisabled(user.isDisabled())
            .setHasPassword(!user.password().isEmpty())
            .setCardEndMillis(hasCard ? user.codeEndMillis() : 0);
    message
        .getDetailsBuilder()
        .setName(known.name())
        .setNumber(known.number())
        .setGroup(known.group());
    if (known.importedAs() != null) {
      message
          .getImportedAsBuilder()
          .setName(known.importedAs().name())
          .setGroup(known.importedAs().group())
          .setLogin(known.importedAs().login())
          .setOccurrence(known.importedAs().occurrence());
    }
    return message.build();
  }

  @Override
  public void putStudents(PutStudentsRequest request, StreamObserver<RosterReply> out) {
    ifAdmitted(
        RosterShape.fault(request),
        out,
        KIND,
        caller -> {
          if (!transport.trustsNodes()
              && request.getChangesList().stream().anyMatch(RosterService::identifies)) {
            AccessOperations.refuse(out, KIND, NEEDS_TLS);
            return;
          }
          PutStudents.Builder order = PutStudents.newBuilder();
          if (request.hasRevision()) {
            order.setRevision(request.getRevision());
          }
          for (StudentChange change : request.getChangesList()) {
            if (change.getIsNew()) {
              ReservedNames.requireFree(state.machine(), change.getUser());
            }
            order.addStudents(logged(change));
          }
          operations.submit(
              caller,
              operation -> operation.setPutStudents(order),
              out,
              KIND,
              RosterService::reply);
        });
  }

  /** A change that only erases is always allowed. */
  private static boolean identifies(StudentChange change) {
    return !change.getDetails().getName().isEmpty()
        || !change.getDetails().getNumber().isEmpty()
        || !change.getImportedAs().getName().isEmpty();
  }

  /** A node of an earlier release would apply a private login differently. */
  private LoggedStudent logged(StudentChange change) {
    boolean keepsLogin = state.machine().standing().has(Feature.PRIVATE_LOGINS);
    return LoggedStudent.newBuilder()
        .setUser(change.getUser())
        .setIsNew(change.getIsNew())
        .setName(change.getDetails().getName())
        .setNumber(change.getDetails().getNumber())
        .setGroup(change.getDetails().getGroup())
        .setImportedName(change.getImportedAs().getName())
        .setImportedGroup(change.getImportedAs().getGroup())
        .setImportedLogin(keepsLogin ? change.getImportedAs().getLogin() : "")
        .setOccurrence(change.getImportedAs().getOccurrence())
        .build();
  }

  @Override
  public void makeCards(MakeCardsRequest request, StreamObserver<CardsReply> out) {
    CardsReply kind = CardsReply.getDefaultInstance();
    long lifeMillis =
        request.getLifeMillis() == 0 ? RosterShape.CARD_MILLIS_MAX : request.getLifeMillis();
    ifAdmitted(
        RosterShape.fault(request),
        out,
        kind,
        caller -> {
          List<Card> cards = request.getUsersList().stream().map(this::newCard).toList();
          MakeCards.Builder order = MakeCards.newBuilder().setLifeMillis(lifeMillis);
          for (Card card : cards) {
            order
                .addCardsBuilder()
                .setUser(card.getUser())
                .setCode(Passwords.hashOfCode(card.getCode()));
          }
          operations.submit(
              caller,
              operation -> operation.setMakeCards(order),
              out,
              kind,
              result -> made(result, cards, lifeMillis));
        });
  }

  private Card newCard(String user) {
    return Card.newBuilder().setUser(user).setCode(passwords.newCardCode()).build();
  }

  private static CardsReply made(Result result, List<Card> cards, long lifeMillis) {
    CardsReply.Builder reply = RosterReplies.of(CardsReply.newBuilder(), result);
    if (reply.getCode() == ResultCode.OK) {
      reply.addAllCards(cards).setEndMillis(result.reply().logTimeMillis() + lifeMillis);
    }
    return reply.build();
  }

  @Override
  public void revokeCards(RevokeCardsRequest request, StreamObserver<RosterReply> out) {
    ifAdmitted(
        RosterShape.loginsFault(request.getUsersList()),
        out,
        KIND,
        caller ->
            operations.submit(
                caller,
                operation -> operation.getRevokeCardsBuilder().addAllUsers(request.getUsersList()),
                out,
                KIND,
                RosterService::reply));
  }

  private static RosterReply reply(Result result) {
    return RosterReplies.of(RosterReply.newBuilder(), result)
        .setLogIndex(result.reply().index())
        .build();
  }

  /**
   * Keeps a change out of the log while authentication is disabled: anyone could get its names with
   * a backup.
   */
  private <R extends Message> void ifAdmitted(
      Optional<String> fault, StreamObserver<R> out, R kind, Consumer<Caller> submit) {
    if (isInvalid(fault, out, kind)) {
      return;
    }
    Caller caller = Authentication.caller();
    AccessService.then(
        state.readAlsoInDispute(Student::checkCluster),
        out,
        kind,
        cluster -> {
          if (cluster.isRejected()) {
            AccessOperations.answer(out, RosterReplies.rejected(kind, cluster));
          } else {
            submit.accept(caller);
          }
        });
  }

  private static <R extends Message> boolean isInvalid(
      Optional<String> fault, StreamObserver<R> out, R kind) {
    fault.ifPresent(words -> AccessOperations.refuse(out, kind, Refusal.invalid(words)));
    return fault.isPresent();
  }
}
