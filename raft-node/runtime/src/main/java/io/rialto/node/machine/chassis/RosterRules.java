package io.rialto.node.machine.chassis;

import io.rialto.node.machine.chassis.Operation.Card;
import io.rialto.node.machine.chassis.Operation.StudentChange;
import io.rialto.node.machine.chassis.Student.Rejection;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the class list and its login cards. Each operation is checked as a whole before its first
 * change. A message names logins, and nothing else of a student.
 */
record RosterRules(Rows rows, AccessRules users, long nowMillis) {

  Answer apply(Operation.RosterOrder order) {
    Answer cluster = Student.checkCluster(rows);
    if (cluster.isRejected()) {
      return cluster;
    }
    if (order instanceof Operation.PutStudents put) {
      return put(put);
    }
    return order instanceof Operation.MakeCards make
        ? makeCards(make)
        : revokeCards(((Operation.RevokeCards) order).users());
  }

  private Answer put(Operation.PutStudents order) {
    long revision = Student.revision(rows);
    if (order.revision() != null && order.revision() != revision) {
      return Rejection.ROSTER_CHANGED.answer("the class list has changed meanwhile; read it again");
    }
    Answer logins = checkLogins(order.changes());
    Answer checked = logins.isRejected() ? logins : checkNumbers(order.changes());
    if (checked.isRejected()) {
      return checked;
    }
    // All numbers are given up first, so that two students can swap theirs.
    order.changes().forEach(change -> releaseNumber(change.user()));
    for (StudentChange change : order.changes()) {
      if (change.isNew()) {
        users.store(null, User.made(change.user(), Role.TRADER, ""));
      }
      store(change.user(), change.student().replacing(Student.of(rows, change.user())));
    }
    rows.put(
        Table.USERS, UserKeys.rosterRevision(), new RowEncoder().number(revision + 1).toBytes());
    return Answer.done();
  }

  private Answer checkLogins(List<StudentChange> changes) {
    Map<String, String> addedByLikeness = new TreeMap<>();
    for (StudentChange change : changes) {
      String login = change.user();
      Answer checked = change.isNew() ? users.checkFree(login) : checkStudent(login);
      if (checked.isRejected()) {
        return checked;
      }
      String twin = change.isNew() ? addedByLikeness.put(User.likeness(login), login) : null;
      if (twin != null) {
        return Answer.rejected(Outcome.USER_EXISTS, "the name " + login + " looks like " + twin);
      }
    }
    return Answer.done();
  }

  /** A student who got another role can still be edited, or the name could never be erased. */
  private Answer checkStudent(String login) {
    return Student.of(rows, login).equals(Student.NONE) ? checkTrader(login) : Answer.done();
  }

  private Answer checkTrader(String login) {
    User user = AccessReader.user(rows, login);
    if (user == null) {
      return unknown(login);
    }
    return user.role() == Role.TRADER
        ? Answer.done()
        : Rejection.NOT_A_TRADER.answer(login + " is not a trader");
  }

  private static Answer unknown(String login) {
    return Answer.rejected(Outcome.UNKNOWN_USER, "there is no user " + login);
  }

  private Answer checkNumbers(List<StudentChange> changes) {
    List<String> changed = changes.stream().map(StudentChange::user).toList();
    Map<String, String> holders = new TreeMap<>();
    for (StudentChange change : changes) {
      String number = change.student().number();
      if (number.isEmpty()) {
        continue;
      }
      String rival = holders.put(number, change.user());
      String holder = holderOf(number);
      if (rival != null || (holder != null && !changed.contains(holder))) {
        return Rejection.NUMBER_TAKEN.answer(
            change.user()
                + " would have the student number of "
                + (rival != null ? rival : holder));
      }
    }
    return Answer.done();
  }

  /** Null if nobody has it. */
  private String holderOf(String number) {
    byte[] row = rows.get(Table.USERS, UserKeys.studentNumber(number));
    return row == null ? null : new RowDecoder(row).text();
  }

  private void releaseNumber(String login) {
    String number = Student.of(rows, login).number();
    if (!number.isEmpty()) {
      rows.delete(Table.USERS, UserKeys.studentNumber(number));
    }
  }

  /** The student's number must be free. */
  void store(String login, Student student) {
    if (!student.equals(Student.NONE)) {
      rows.put(Table.USERS, UserKeys.student(login), student.encode());
    } else if (rows.get(Table.USERS, UserKeys.student(login)) != null) {
      rows.delete(Table.USERS, UserKeys.student(login));
    }
    if (!student.number().isEmpty()) {
      rows.put(
          Table.USERS,
          UserKeys.studentNumber(student.number()),
          new RowEncoder().text(login).toBytes());
    }
  }

  private Answer makeCards(Operation.MakeCards order) {
    for (Card card : order.cards()) {
      Answer checked = checkTrader(card.user());
      if (checked.isRejected()) {
        return checked;
      }
    }
    long life = ClusterLife.idIn(rows);
    for (Card card : order.cards()) {
      User user = AccessReader.user(rows, card.user());
      users.store(user, user.withCard(card.code(), nowMillis + order.lifeMillis(), life));
    }
    return Answer.done();
  }

  private Answer revokeCards(List<String> logins) {
    for (String login : logins) {
      if (AccessReader.user(rows, login) == null) {
        return unknown(login);
      }
    }
    for (String login : logins) {
      User user = AccessReader.user(rows, login);
      if (user.isCodeACard()) {
        users.store(user, user.withCode("", 0));
      }
    }
    return Answer.done();
  }
}
