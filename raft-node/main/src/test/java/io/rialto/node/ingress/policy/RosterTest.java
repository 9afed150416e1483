package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.policy.ClassCalls.imported;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import io.grpc.Channel;
import io.rialto.node.NodeCluster;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.offline.EntryText;
import io.rialto.node.raft.ratis.StoredLog.Stored;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.proto.access.AcceptInvitationRequest;
import io.rialto.proto.access.CreateInvitationRequest;
import io.rialto.proto.access.InvitationReply;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetAccessRequest;
import io.rialto.proto.access.UseLoginLinkRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.roster.CardsReply;
import io.rialto.proto.roster.ImportedAs;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.roster.RosterReply;
import io.rialto.proto.roster.Student;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.roster.StudentPage;
import io.rialto.proto.trading.ResultCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The class list, cards and login links over gRPC. {@code RosterRulesTest} has their rules. */
class RosterTest {
  private static final StudentChange ANN = imported("ann", "Ann Østergård", "0045", "Period 3");
  private static final StudentChange BOB = imported("Bob", "王小明", "45", "Period 4");

  private static TestNode node(List<LogEntry> log) {
    return new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log);
  }

  private static InvitationsGrpc.InvitationsBlockingStub invitations(Channel caller) {
    return InvitationsGrpc.newBlockingStub(caller).withDeadlineAfter(PATIENCE);
  }

  private static InvitationReply invite(Channel caller, String group) {
    return invitations(caller)
        .createInvitation(
            CreateInvitationRequest.newBuilder()
                .setSeats(2)
                .setLifeMillis(TimeUnit.DAYS.toMillis(1))
                .setGroup(group)
                .build());
  }

  @Test
  void aNodeWithoutTlsStoresNoNameOrNumberButErasesThem(@TempDir Path work) {
    try (NodeCluster cluster = new NodeCluster(work, "n1")) {
      cluster.startAll();
      cluster.awaitReady();
      ClassCalls root = new ClassCalls(new Callers(cluster.channel("n1")).root);
      StudentChange nameless = StudentChange.newBuilder().setUser("cy").setIsNew(true).build();

      for (StudentChange change : List.of(ANN, imported("cy", "", "0046", ""))) {
        RosterReply refused = root.put(change);
        assertThat(refused.getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
        assertThat(refused.getMessage()).contains("without TLS", "--secure", "--open");
      }
      assertThat(root.put(nameless).getCode()).isEqualTo(ResultCode.OK);
      assertThat(root.put(nameless.toBuilder().setIsNew(false).build()).getCode())
          .isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void studentsAreListedInPagesAndBadRequestsStayOutOfTheLog() {
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      ClassCalls root = new ClassCalls(new Callers(node.channel).root);

      assertThat(
              List.of(
                  root.put(),
                  root.put(ANN, ANN),
                  root.put(imported("Secret Name", "", "", "")),
                  root.put(imported("--help", "Secret", "", "")),
                  root.put(imported("cy", "Secret" + "x".repeat(95), "", "")),
                  root.put(imported("cy", "Secret\tName", "", "")),
                  root.put(imported("cy", "", "Secret" + "1".repeat(35), "")),
                  root.put(imported("cy", "", "", "x".repeat(41))),
                  root.put(ANN.toBuilder().setImportedAs(ImportedAs.getDefaultInstance()).build()),
                  root.put(longest(0, 101).toArray(StudentChange[]::new)),
                  root.revokeCards()))
          .allMatch(reply -> reply.getCode() == ResultCode.INVALID_ARGUMENT)
          .noneMatch(reply -> reply.getMessage().contains("Secret"));
      assertThat(List.of(root.list("", -1), root.list("", 1_001), root.list("two words", 0)))
          .allMatch(page -> page.getCode() == ResultCode.INVALID_ARGUMENT);
      assertThat(
              List.of(
                  root.makeCards(59_999, "ann"),
                  root.makeCards(TimeUnit.DAYS.toMillis(14) + 1, "ann"),
                  root.makeCards(0, "ann", "ann")))
          .allMatch(reply -> reply.getCode() == ResultCode.INVALID_ARGUMENT);
      assertThat(node.machine.log().toString()).doesNotContain("students", "cards");

      assertThat(root.put(BOB, ANN).getCode()).isEqualTo(ResultCode.OK);
      StudentPage first = root.list("", 2);
      StudentPage last = root.list(first.getNext(), 1);
      assertThat(first.getStudentsList()).containsExactly(listed(ANN), listed(BOB));
      assertThat(first.getRevision()).isEqualTo(1);
      assertThat(last.getNext()).isEmpty();
      assertThat(last.getStudentsList())
          .singleElement()
          .matches(user -> user.getRole().equals("administrator") && user.getHasPassword())
          .matches(user -> !user.hasImportedAs());
      PutStudentsRequest outdated =
          PutStudentsRequest.newBuilder().addChanges(ANN).setRevision(0).build();
      assertThat(root.roster().putStudents(outdated).getReason()).isEqualTo("ROSTER_CHANGED");
    }
  }

  private static Student listed(StudentChange change) {
    return Student.newBuilder()
        .setUser(change.getUser())
        .setDetails(change.getDetails())
        .setImportedAs(change.getImportedAs())
        .setRole("trader")
        .build();
  }

  private static List<StudentChange> longest(int first, int count) {
    String letter = "𠮷";
    return IntStream.range(first, first + count)
        .mapToObj(at -> String.format(Locale.ROOT, "%04d", at))
        .map(
            digits ->
                imported(
                    "s".repeat(60) + digits,
                    letter.repeat(100),
                    letter.repeat(36) + digits,
                    letter.repeat(40)))
        .toList();
  }

  @Test
  void theLargestCallsAtOnceFitIntoLogEntriesAndOntoAPage() {
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      Channel root = new Callers(node.channel).root;
      var roster = RosterGrpc.newFutureStub(root).withDeadlineAfter(PATIENCE);

      var calls =
          IntStream.range(0, 10)
              .mapToObj(
                  part -> PutStudentsRequest.newBuilder().addAllChanges(longest(100 * part, 100)))
              .map(request -> roster.putStudents(request.build()))
              .toList();

      assertThat(Futures.getUnchecked(Futures.allAsList(calls)))
          .extracting(RosterReply::getCode)
          .containsOnly(ResultCode.OK);
      assertThat(node.machine.log().stream().map(LogEntry::getSerializedSize))
          .allMatch(bytes -> bytes < SequencerLimits.ENTRY_BYTES_MAX);
      assertThat(new ClassCalls(root).list("", 0).getStudentsCount()).isEqualTo(1_000);
    }
  }

  @Test
  void aCardOutlastsAWrongGuessAndWorksOnce() {
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      Callers callers = new Callers(node.channel);
      ClassCalls root = new ClassCalls(callers.root);
      ClassCalls anybody = new ClassCalls(node.channel);
      root.put(ANN, BOB);

      CardsReply made = root.makeCards(0, "ann", "Bob");
      String anns = made.getCards(0).getCode();
      String bobs = made.getCards(1).getCode();
      assertThat(anns).matches("[A-HJ-NP-Z2-9]{4}(-[A-HJ-NP-Z2-9]{4}){3}");
      assertThat(root.list("", 1).getStudents(0).getCardEndMillis()).isEqualTo(made.getEndMillis());
      assertThat(anybody.useCard("ann", bobs)).isEqualTo(ResultCode.WRONG_PASSWORD);
      assertThat(anybody.useCard("Ann", anns.toLowerCase(Locale.ROOT).replace('-', ' ')))
          .isEqualTo(ResultCode.OK);
      assertThat(anybody.useCard("ann", anns)).isEqualTo(ResultCode.WRONG_PASSWORD);
      assertThat(callers.token("ann")).isNotEmpty();

      assertThat(root.revokeCards("ann", "Bob").getCode()).isEqualTo(ResultCode.OK);
      assertThat(anybody.useCard("Bob", bobs)).isEqualTo(ResultCode.WRONG_PASSWORD);
      assertThat(root.list("", 0).getStudentsList()).allMatch(user -> user.getCardEndMillis() == 0);
      assertThat(root.makeCards(0, "Bob", "root"))
          .matches(reply -> reply.getReason().equals("NOT_A_TRADER") && reply.getCardsCount() == 0);
      assertThat(node.machine.log().toString())
          .contains("card: ")
          .doesNotContain(anns, anns.replace("-", ""));
      assertThat(inspected(node))
          .contains("PUT_STUDENTS ann, Bob", "MAKE_CARDS ann, Bob", "REVOKE_CARDS ann, Bob")
          .doesNotContain("Ann", "Period");
    }
  }

  /** As {@code rialto inspect} shows the log. */
  private static String inspected(TestNode node) {
    return node.machine.log().stream()
        .map(
            entry ->
                new EntryText(Optional.empty())
                    .all(new Stored(1, 1, entry.toByteString(), List.of())))
        .toList()
        .toString();
  }

  @Test
  void aLinkLogsOneOfItsHoldersInAndChangesNoPassword() {
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      ClassCalls anybody = new ClassCalls(node.channel);
      assertThat(anybody.createLink().getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
      Callers callers = new Callers(node.channel);
      String secret = new ClassCalls(callers.root).createLink().getSecret();
      assertThat(anybody.useLink("").getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);

      var links = LoginLinksGrpc.newFutureStub(node.channel).withDeadlineAfter(PATIENCE);
      UseLoginLinkRequest use = UseLoginLinkRequest.newBuilder().setSecret(secret).build();
      List<LogInReply> replies =
          Futures.getUnchecked(
              Futures.allAsList(Stream.generate(() -> links.useLoginLink(use)).limit(8).toList()));

      assertThat(replies).filteredOn(LogInReply::getCode, ResultCode.WRONG_PASSWORD).hasSize(7);
      LogInReply winner =
          replies.stream()
              .filter(reply -> reply.getCode() == ResultCode.OK)
              .findAny()
              .orElseThrow();
      assertThat(winner.getRole()).isEqualTo(Role.ADMINISTRATOR);
      assertThat(new ClassCalls(Callers.with(winner.getToken(), node.channel)).put(ANN).getCode())
          .isEqualTo(ResultCode.OK);
      assertThat(callers.token("root")).isNotEmpty();
      assertThat(node.machine.log().toString()).doesNotContain(secret);
    }
  }

  @Test
  void cardsAndLinksSurviveARestartAndEndWithARestoreWhichAnHoursCodeOutlasts() {
    List<LogEntry> log;
    String card;
    String link;
    String code;
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      ClassCalls root = new ClassCalls(new Callers(node.channel).root);
      root.put(ANN, BOB);
      card = root.makeCards(0, "ann").getCards(0).getCode();
      link = root.createLink().getSecret();
      code =
          Callers.access(root.caller())
              .makeCode(MakeCodeRequest.newBuilder().setUser("Bob").build())
              .getPasswordCode();
      log = List.copyOf(node.machine.log());
    }
    try (TestNode restarted = node(log)) {
      ClassCalls anybody = new ClassCalls(restarted.channel);
      assertThat(anybody.useCard("ann", card)).isEqualTo(ResultCode.OK);
      assertThat(anybody.useLink(link).getCode()).isEqualTo(ResultCode.OK);
    }
    try (TestNode restored =
        new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log, 4711)) {
      await().atMost(PATIENCE).until(() -> restored.machine.standing().clusterLife() == 4711);
      ClassCalls anybody = new ClassCalls(restored.channel);
      assertThat(anybody.useCard("ann", card)).isEqualTo(ResultCode.WRONG_PASSWORD);
      assertThat(anybody.useLink(link).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
      assertThat(anybody.useCard("Bob", code)).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void thoseWhoAcceptAnInvitationGetItsGroup() {
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      Channel root = new Callers(node.channel).root;
      assertThat(invite(root, "a\nb").getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
      InvitationReply made = invite(root, "Period 3");

      invitations(node.channel)
          .acceptInvitation(
              AcceptInvitationRequest.newBuilder()
                  .setSecret(made.getSecret())
                  .setUser("ann")
                  .setPassword(Callers.PASSWORD)
                  .build());

      assertThat(made.getInvitation().getGroup()).isEqualTo("Period 3");
      assertThat(new ClassCalls(root).list("", 0).getStudents(0).getDetails().getGroup())
          .isEqualTo("Period 3");
    }
  }

  @Test
  void withoutAuthenticationNamesAreNeitherShownNorLogged() {
    try (TestNode node = node(TestNode.logOf(Chassis.NEWEST_FORM))) {
      Channel root = new Callers(node.channel).root;
      new ClassCalls(root).put(BOB);
      Callers.access(root).setAccess(SetAccessRequest.getDefaultInstance());
      ClassCalls anybody = new ClassCalls(node.channel);

      assertThat(
              List.of(
                  anybody.list("", 0).getReason(),
                  anybody.put(ANN).getReason(),
                  anybody.makeCards(0, "Bob").getReason()))
          .containsOnly("AUTHENTICATION_DISABLED");
      assertThat(node.machine.log().toString()).doesNotContain("Period 3");
    }
  }

  @Test
  void aFollowerForwardsEachCall() {
    Map<String, String> endpoints = new ConcurrentHashMap<>();
    try (TestNode leader =
        new TestNode("n1", endpoints, NodeClock.SYSTEM, TestNode.logOf(Chassis.NEWEST_FORM))) {
      String token = new Callers(leader.channel).token("root");
      try (TestNode follower =
          new TestNode("n2", endpoints, NodeClock.SYSTEM, List.copyOf(leader.machine.log()))) {
        follower.machine.elect("n1", false);
        ClassCalls root = new ClassCalls(Callers.with(token, follower.channel));

        // Sent back while the leader does not know its new peer's time.
        await().atMost(PATIENCE).until(() -> root.put(ANN).getCode() == ResultCode.OK);
        assertThat(root.makeCards(0, "ann").getCardsCount()).isOne();
        assertThat(root.revokeCards("ann").getCode()).isEqualTo(ResultCode.OK);
        assertThat(root.list("", 1).getStudentsList()).containsExactly(listed(ANN));
        assertThat(
                new ClassCalls(follower.channel).useLink(root.createLink().getSecret()).getUser())
            .isEqualTo("root");
        assertThat(follower.machine.log().toString()).doesNotContain("students");
      }
    }
  }
}
