package io.rialto.node.access.service;

import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.proto.roster.ImportedAs;
import io.rialto.proto.roster.ListStudentsRequest;
import io.rialto.proto.roster.MakeCardsRequest;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.roster.StudentDetails;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.ShapeLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What is wrong with a request about the class list. No fault quotes a name or a number. */
final class RosterShape {
  static final long CARD_MILLIS_MAX = TimeUnit.DAYS.toMillis(ChassisLimits.CARD_DAYS_MAX);

  private RosterShape() {}

  static Optional<String> fault(ListStudentsRequest request) {
    if (request.getLimit() < 0 || request.getLimit() > ChassisLimits.STUDENT_PAGE_MAX) {
      return Optional.of("limit is 1 to " + ChassisLimits.STUDENT_PAGE_MAX + ", or 0 for the most");
    }
    return request.getAfter().isEmpty()
        ? Optional.empty()
        : CommandShape.checkUser(request.getAfter()).map(fault -> "after is no page's next");
  }

  static Optional<String> fault(PutStudentsRequest request) {
    List<StudentChange> changes = request.getChangesList();
    return loginsFault(changes.stream().map(StudentChange::getUser).toList())
        .or(
            () ->
                changes.stream()
                    .flatMap(
                        change ->
                            fault(change).map(fault -> change.getUser() + ": " + fault).stream())
                    .findFirst());
  }

  static Optional<String> fault(MakeCardsRequest request) {
    long millis = request.getLifeMillis();
    return millis != 0 && (millis < TimeUnit.MINUTES.toMillis(1) || millis > CARD_MILLIS_MAX)
        ? Optional.of("a card expires in 1m to " + ChassisLimits.CARD_DAYS_MAX + "d")
        : loginsFault(request.getUsersList());
  }

  /** A malformed login is not quoted: it is most likely a real name in the wrong field. */
  static Optional<String> loginsFault(List<String> logins) {
    if (logins.isEmpty() || logins.size() > ChassisLimits.STUDENTS_PER_CALL_MAX) {
      return Optional.of("a call takes 1 to " + ChassisLimits.STUDENTS_PER_CALL_MAX + " users");
    }
    Set<String> seen = new HashSet<>();
    for (String login : logins) {
      if (CommandShape.checkUser(login).isPresent()) {
        return Optional.of(
            "login number "
                + (seen.size() + 1)
                + " is not 1 to "
                + ShapeLimits.USER_LENGTH_MAX
                + " printable ASCII characters without blank or comma");
      }
      if (!seen.add(login)) {
        return Optional.of("the user " + login + " is named twice");
      }
    }
    return Optional.empty();
  }

  private static Optional<String> fault(StudentChange change) {
    StudentDetails details = change.getDetails();
    return nameFault(details.getName())
        .or(
            () ->
                textFault(
                    "a student number",
                    details.getNumber(),
                    ChassisLimits.STUDENT_NUMBER_LENGTH_MAX))
        .or(() -> groupFault(details.getGroup()))
        .or(() -> change.hasImportedAs() ? fault(change.getImportedAs()) : Optional.empty())
        .or(() -> change.getIsNew() ? ReservedNames.fault(change.getUser()) : Optional.empty());
  }

  private static Optional<String> fault(ImportedAs row) {
    return row.getOccurrence() < 1
        ? Optional.of("an occurrence counts from 1")
        : nameFault(row.getName())
            .or(() -> groupFault(row.getGroup()))
            .or(() -> textFault("a login", row.getLogin(), ChassisLimits.STUDENT_NAME_LENGTH_MAX));
  }

  private static Optional<String> nameFault(String name) {
    return textFault("a name", name, ChassisLimits.STUDENT_NAME_LENGTH_MAX);
  }

  static Optional<String> groupFault(String group) {
    return textFault("a group", group, ChassisLimits.GROUP_LENGTH_MAX);
  }

  private static Optional<String> textFault(String subject, String text, int lengthMax) {
    if (text.codePointCount(0, text.length()) > lengthMax) {
      return Optional.of(subject + " has at most " + lengthMax + " characters");
    }
    return text.chars().anyMatch(Character::isISOControl)
        ? Optional.of(subject + " cannot have a control character, such as a tab or a line break")
        : Optional.empty();
  }
}
