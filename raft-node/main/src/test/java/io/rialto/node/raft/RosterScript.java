package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Invitation;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.LoginLink;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Operation.Card;
import io.rialto.node.machine.chassis.Operation.StudentChange;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.Student;
import java.util.List;
import java.util.stream.Stream;

/**
 * The class list, cards and login links of storage format 10, as a part of {@link Format10Script}.
 * Each step enables authentication, and leaves it disabled. The assertions also run against frozen
 * fixtures, so the values here must not change.
 */
record RosterScript(FeatureScript.Log log, long nowMillis) {
  private static final long DAY_MILLIS = 86_400_000;
  private static final String TEACHER = "teacher";

  /** A user's version is 2 once it has a password. */
  private static final long VERSION = 2;

  private static final String INVITATION = "1a".repeat(32);
  private static final String USED_LINK = "2a".repeat(32);
  private static final String OPEN_LINK = "3a".repeat(32);
  private static final Student.ImportedAs ROW =
      new Student.ImportedAs("Student Één", "Group A", 2, "");
  private static final List<String> CARD_HOLDERS = List.of("s1", "s2", "s3", "s4");

  /** Has a rewind of log time by a millisecond, which deletes a link. */
  void beforeSnapshot() throws Exception {
    accept(log, nowMillis, new Operation.Close(TEACHER, "hash"));
    teach(new Operation.CreateLink(TEACHER, OPEN_LINK, DAY_MILLIS));
    log.append(nowMillis - 1, List.of(new LogClock.RewindRequest()), List.of());
    teach(
        new Operation.PutStudents(
            List.of(
                new StudentChange("s1", true, new Student(ROW.name(), "001", ROW.group(), ROW)),
                new StudentChange("s2", true, new Student("Student Two", "002", "", null)),
                new StudentChange("s3", true, new Student("Student Three", "003", "Group A", null)),
                new StudentChange("s4", true, Student.NONE)),
            0L),
        new Operation.MakeCards(CARD_HOLDERS.stream().map(RosterScript::card).toList(), DAY_MILLIS),
        new Operation.CreateInvitation(INVITATION, 2, DAY_MILLIS, "Group B"),
        new Operation.CreateLink(TEACHER, USED_LINK, DAY_MILLIS));
  }

  /** Changes those rows, so that replaying the log has to decode them. */
  void afterSnapshot() throws Exception {
    accept(
        log,
        nowMillis,
        useCard("s2"),
        useLink(USED_LINK),
        new Operation.AcceptInvitation(INVITATION, "s5", "hash"));
    // Two students swap their numbers, and one is erased.
    teach(
        new Operation.PutStudents(
            List.of(
                new StudentChange("s1", false, new Student("Student One", "002", "Group C", null)),
                new StudentChange("s2", false, new Student("Student Two", "001", "", null)),
                new StudentChange("s3", false, Student.NONE)),
            null),
        new Operation.RevokeCards(List.of("s3")),
        new Operation.PutUser("s4", false, Role.VIEWER, null, null),
        new Operation.CreateLink(TEACHER, OPEN_LINK, DAY_MILLIS));
  }

  static void assertStored(StateView view) {
    assertThat(Stream.of("s1", "s2", "s3", "s5").map(user -> Student.of(view, user)))
        .containsExactly(
            new Student("Student One", "002", "Group C", ROW),
            new Student("Student Two", "001", "", null),
            Student.NONE,
            new Student("", "", "Group B", null));
    assertThat(Student.revision(view)).isEqualTo(2);
    assertThat(CARD_HOLDERS)
        .filteredOn(user -> AccessReader.user(view, user).isCodeACard())
        .containsExactly("s1");
    assertThat(Invitation.all(view)).extracting(Invitation::group).containsExactly("Group B");
    long now = view.applied().logTimeMillis();
    assertThat(LoginLink.userOf(view, USED_LINK, now)).isNull();
    assertThat(LoginLink.userOf(view, OPEN_LINK, now).id()).isEqualTo(TEACHER);
  }

  /** The stored card and link still work, and a student number is still taken. */
  void assertGoesOn() throws Exception {
    accept(log, nowMillis, useCard("s1"), useLink(OPEN_LINK));
    Operation rival =
        new Operation.PutStudents(
            List.of(new StudentChange("s6", true, new Student("", "001", "", null))), 2L);
    assertThat(log.append(nowMillis, List.of(), asTeacher(rival)).results().get(1).reply().body())
        .isEqualTo(Student.Rejection.NUMBER_TAKEN);
  }

  private void teach(Operation... operations) throws Exception {
    accept(log, nowMillis, asTeacher(operations).toArray(Operation[]::new));
  }

  private static List<Operation> asTeacher(Operation... operations) {
    return Stream.of(
            Stream.<Operation>of(new Operation.SetAccess(true, false)),
            Stream.of(operations),
            Stream.<Operation>of(new Operation.SetAccess(false, false)))
        .flatMap(part -> part)
        .<Operation>map(operation -> new Operation.ByUser(TEACHER, VERSION, operation))
        .toList();
  }

  static EntryResult accept(FeatureScript.Log log, long millis, Operation... operations)
      throws Exception {
    EntryResult applied = log.append(millis, List.of(), List.of(operations));
    assertThat(applied.results()).allMatch(result -> result.reply().outcome() == Outcome.OK);
    return applied;
  }

  private static Card card(String user) {
    return new Card(user, user.replace('s', 'c').repeat(32));
  }

  private static Operation useCard(String user) {
    return new Operation.UseCard(card(user).code(), new Operation.SetPassword(user, 1, "hash"));
  }

  private static Operation useLink(String link) {
    return new Operation.UseLink(
        link, new Operation.LogIn(TEACHER, VERSION, link.replace('a', 'b'), DAY_MILLIS));
  }
}
