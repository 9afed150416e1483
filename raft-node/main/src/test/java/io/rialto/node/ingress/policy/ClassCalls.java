package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;

import io.grpc.Channel;
import io.rialto.proto.access.CreateLoginLinkRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LoginLinkReply;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.access.UseLoginLinkRequest;
import io.rialto.proto.roster.CardsReply;
import io.rialto.proto.roster.ImportedAs;
import io.rialto.proto.roster.ListStudentsRequest;
import io.rialto.proto.roster.MakeCardsRequest;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RevokeCardsRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.roster.RosterReply;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.roster.StudentDetails;
import io.rialto.proto.roster.StudentPage;
import io.rialto.proto.trading.ResultCode;
import java.util.List;

/** One caller's calls about the class list, cards and login links. */
record ClassCalls(Channel caller) {

  static StudentChange imported(String user, String name, String number, String group) {
    return StudentChange.newBuilder()
        .setUser(user)
        .setIsNew(true)
        .setDetails(StudentDetails.newBuilder().setName(name).setNumber(number).setGroup(group))
        .setImportedAs(ImportedAs.newBuilder().setName(name).setGroup(group).setOccurrence(1))
        .build();
  }

  RosterGrpc.RosterBlockingStub roster() {
    return RosterGrpc.newBlockingStub(caller).withDeadlineAfter(PATIENCE);
  }

  RosterReply put(StudentChange... changes) {
    return roster()
        .putStudents(PutStudentsRequest.newBuilder().addAllChanges(List.of(changes)).build());
  }

  StudentPage list(String after, int limit) {
    return roster()
        .listStudents(ListStudentsRequest.newBuilder().setAfter(after).setLimit(limit).build());
  }

  CardsReply makeCards(long lifeMillis, String... users) {
    return roster()
        .makeCards(
            MakeCardsRequest.newBuilder()
                .setLifeMillis(lifeMillis)
                .addAllUsers(List.of(users))
                .build());
  }

  RosterReply revokeCards(String... users) {
    return roster()
        .revokeCards(RevokeCardsRequest.newBuilder().addAllUsers(List.of(users)).build());
  }

  ResultCode useCard(String user, String code) {
    return Callers.access(caller)
        .setPassword(
            SetPasswordRequest.newBuilder()
                .setUser(user)
                .setCode(code)
                .setNewPassword(Callers.PASSWORD)
                .build())
        .getCode();
  }

  LoginLinkReply createLink() {
    return LoginLinksGrpc.newBlockingStub(caller)
        .withDeadlineAfter(PATIENCE)
        .createLoginLink(CreateLoginLinkRequest.getDefaultInstance());
  }

  LogInReply useLink(String secret) {
    return LoginLinksGrpc.newBlockingStub(caller)
        .withDeadlineAfter(PATIENCE)
        .useLoginLink(UseLoginLinkRequest.newBuilder().setSecret(secret).build());
  }
}
