package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Student;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.LoggedStudent;
import io.rialto.proto.log.MakeCards;
import io.rialto.proto.log.PutStudents;
import java.util.Optional;

/** The inverse of {@link RosterDecoder}. */
final class RosterEncoder {
  private RosterEncoder() {}

  static void encode(Operation.RosterOrder order, LoggedOperation.Builder logged) {
    if (order instanceof Operation.PutStudents put) {
      PutStudents.Builder students = logged.getPutStudentsBuilder();
      put.changes().forEach(change -> students.addStudents(student(change)));
      Optional.ofNullable(put.revision()).ifPresent(students::setRevision);
    } else if (order instanceof Operation.MakeCards make) {
      MakeCards.Builder cards = logged.getMakeCardsBuilder().setLifeMillis(make.lifeMillis());
      make.cards()
          .forEach(card -> cards.addCardsBuilder().setUser(card.user()).setCode(card.code()));
    } else {
      logged.getRevokeCardsBuilder().addAllUsers(((Operation.RevokeCards) order).users());
    }
  }

  private static LoggedStudent student(Operation.StudentChange change) {
    Student student = change.student();
    LoggedStudent.Builder logged =
        LoggedStudent.newBuilder()
            .setUser(change.user())
            .setIsNew(change.isNew())
            .setName(student.name())
            .setNumber(student.number())
            .setGroup(student.group());
    if (student.importedAs() != null) {
      logged
          .setImportedName(student.importedAs().name())
          .setImportedGroup(student.importedAs().group())
          .setOccurrence(student.importedAs().occurrence());
    }
    return logged.build();
  }
}
