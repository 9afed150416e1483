package io.rialto.client.scripted;

import io.grpc.stub.StreamObserver;
import io.rialto.proto.roster.CardsReply;
import io.rialto.proto.roster.ListStudentsRequest;
import io.rialto.proto.roster.MakeCardsRequest;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RevokeCardsRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.roster.RosterReply;
import io.rialto.proto.roster.Student;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.roster.StudentDetails;
import io.rialto.proto.roster.StudentPage;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;

/** A class list in memory, which checks nothing but the revision. Thread-safe. */
public final class ScriptedRoster extends RosterGrpc.RosterImplBase {
  /** Small, so that a few students take several pages. */
  private static final int PAGE_STUDENTS = 3;

  private final NavigableMap<String, Student> students = new TreeMap<>();
  private final Queue<Runnable> afterPages = new ArrayDeque<>();
  private long revision;

  /** An enabled trader with a password. */
  public static Student.Builder student(String user, String name, String number, String group) {
    return Student.newBuilder()
        .setUser(user)
        .setRole("trader")
        .setHasPassword(true)
        .setDetails(StudentDetails.newBuilder().setName(name).setNumber(number).setGroup(group));
  }

  /** Adds or replaces a student, as another administrator would. */
  public synchronized void put(Student.Builder student) {
    students.put(student.getUser(), student.build());
    revision++;
  }

  public synchronized StudentDetails details(String user) {
    return students.get(user).getDetails();
  }

  /** Each call adds a step, and each page that is read is followed by one step. */
  public synchronized void afterNextPage(Runnable step) {
    afterPages.add(step);
  }

  @Override
  public synchronized void listStudents(
      ListStudentsRequest request, StreamObserver<StudentPage> response) {
    List<Student> rest = List.copyOf(students.tailMap(request.getAfter(), false).values());
    StudentPage page =
        StudentPage.newBuilder()
            .addAllStudents(rest.subList(0, Math.min(rest.size(), PAGE_STUDENTS)))
            .setNext(rest.size() > PAGE_STUDENTS ? rest.get(PAGE_STUDENTS - 1).getUser() : "")
            .setRevision(revision)
            .build();
    if (!afterPages.isEmpty()) {
      afterPages.remove().run();
    }
    response.onNext(page);
    response.onCompleted();
  }

  @Override
  public synchronized void putStudents(
      PutStudentsRequest request, StreamObserver<RosterReply> response) {
    RosterReply.Builder reply = RosterReply.newBuilder();
    if (request.hasRevision() && request.getRevision() != revision) {
      reply.setCode(ResultCode.RULE_FAILED).setReason("ROSTER_CHANGED");
    } else {
      for (StudentChange change : request.getChangesList()) {
        Student.Builder student =
            change.getIsNew()
                ? student(change.getUser(), "", "", "").setHasPassword(false)
                : students.get(change.getUser()).toBuilder();
        if (change.hasImportedAs()) {
          student.setImportedAs(change.getImportedAs());
        }
        put(student.setDetails(change.getDetails()));
      }
    }
    response.onNext(reply.build());
    response.onCompleted();
  }

  /** A card's code is {@code CODE-} and its user, and log time stays at 0. */
  @Override
  public synchronized void makeCards(
      MakeCardsRequest request, StreamObserver<CardsReply> response) {
    CardsReply.Builder reply = CardsReply.newBuilder().setEndMillis(request.getLifeMillis());
    for (String user : request.getUsersList()) {
      setCardEnd(user, request.getLifeMillis());
      reply.addCardsBuilder().setUser(user).setCode("CODE-" + user);
    }
    response.onNext(reply.build());
    response.onCompleted();
  }

  @Override
  public synchronized void revokeCards(
      RevokeCardsRequest request, StreamObserver<RosterReply> response) {
    request.getUsersList().forEach(user -> setCardEnd(user, 0));
    response.onNext(RosterReply.getDefaultInstance());
    response.onCompleted();
  }

  private void setCardEnd(String user, long millis) {
    students.put(user, students.get(user).toBuilder().setCardEndMillis(millis).build());
  }
}
