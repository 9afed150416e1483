package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.policy.Callers.openSession;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.rialto.client.sdk.Commands;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.machine.trading.TestCallRules;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.access.Role;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.testcalls.Cash;
import io.rialto.proto.testcalls.ListUsersRequest;
import io.rialto.proto.testcalls.ReadCashRequest;
import io.rialto.proto.testcalls.RewardRequest;
import io.rialto.proto.testcalls.TopUpRequest;
import io.rialto.proto.testcalls.Users;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.File;
import java.io.StringReader;
import java.util.List;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Trading's typed calls at a node's port, shown with calls that exist only in tests. */
class CallsOverGrpcTest {
  private static final HostedTrading TRADING = new HostedTrading(TestCallRules.TRADING);
  private static TestNode node;
  private static Callers callers;
  private static Channel alice;

  @BeforeAll
  static void start() {
    node = new TestNode(TRADING, List.of());
    callers = new Callers(node.channel);
    alice = callers.user("alice", Role.TRADER);
    List.of("alice", "bob").forEach(user -> execute(callers.root, "", add(user, 1)));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Command topUp(String user, long cents) {
    return Commands.call(user, TopUpRequest.newBuilder().setTargetCents(cents).build());
  }

  private static Reply execute(Channel caller, String id, Command command) {
    return trading(caller)
        .execute(ExecuteRequest.newBuilder().setRequestId(id).setCommand(command).build());
  }

  private static QueryReply query(Channel caller, Message request) {
    return trading(caller)
        .query(QueryRequest.newBuilder().setCall(MachineCalls.of(request)).build());
  }

  private static QueryReply readCash(Channel caller, String user) {
    return query(caller, ReadCashRequest.newBuilder().setUser(user).build());
  }

  @Test
  void aCommandIsAppliedOnceAndAuditedWithinTheSchema() throws Exception {
    long session = openSession(alice);
    TestStream stream = new TestStream(alice, session);
    stream.send(1, 0, topUp("alice", 5_00));
    Reply done = stream.reply(1);
    TestStream retry = new TestStream(alice, session);
    retry.send(1, 0, topUp("alice", 5_00));
    Reply rejected = execute(alice, "second", topUp("alice", 5_00));

    assertThat(Cash.parseFrom(done.getBody()).getCashCents()).isEqualTo(5_00);
    assertThat(retry.reply(1)).isEqualTo(done.toBuilder().setDuplicate(true).build());
    assertThat(rejected.getReason()).isEqualTo("ALREADY_FUNDED");
    assertThat(execute(alice, "second", topUp("alice", 5_00)))
        .isEqualTo(rejected.toBuilder().setDuplicate(true).build());
    assertThat(execute(alice, "second", topUp("alice", 6_00)).getCode())
        .isEqualTo(ResultCode.SEQUENCE_REUSED);
    assertThat(readCash(alice, "alice").getBody()).isEqualTo(done.getBody());

    StringBuilder xml = new StringBuilder();
    trading(callers.root)
        .dumpLog(DumpLogRequest.getDefaultInstance())
        .forEachRemaining(chunk -> xml.append(chunk.getXml().toStringUtf8()));
    assertThat(xml)
        .containsSubsequence(
            "call=rialto.testcalls.TopUpRequest request=CPQD",
            "<funds>4.99</funds>",
            "the cash has reached the target");
    SchemaFactory.newDefaultInstance()
        .newSchema(new File("../../docs/reference/audit-log.xsd"))
        .newValidator()
        .validate(new StreamSource(new StringReader(xml.toString())));
  }

  @Test
  void theDeclaredPermissionsHold() throws Exception {
    Channel viewer = callers.user("vera", Role.VIEWER);
    Message reward = RewardRequest.getDefaultInstance();
    Message list = ListUsersRequest.getDefaultInstance();

    assertThat(query(alice, list).getMessage())
        .endsWith("alice may not read this: it needs the role administrator");
    assertThat(
            List.of(
                execute(alice, "", topUp("bob", 9)).getCode(),
                execute(viewer, "", topUp("bob", 9)).getCode(),
                execute(alice, "", Commands.call("alice", reward)).getCode(),
                readCash(alice, "bob").getCode(),
                query(viewer, list).getCode()))
        .containsOnly(ResultCode.PERMISSION_DENIED);
    assertThat(
            List.of(
                execute(callers.nobody, "", topUp("bob", 9)).getCode(),
                query(callers.nobody, list).getCode()))
        .containsOnly(ResultCode.NOT_LOGGED_IN);
    assertThat(execute(callers.root, "", Commands.call("bob", reward)).getCode())
        .isEqualTo(ResultCode.OK);
    assertThat(Cash.parseFrom(readCash(viewer, "bob").getBody()).getCashCents()).isEqualTo(2);
    assertThat(readCash(viewer, "vera").getReason()).isEqualTo("NO_ACCOUNT");
    assertThat(Users.parseFrom(query(callers.root, list).getBody()).getUsersList())
        .containsExactly("alice", "bob");
  }

  @Test
  void aMalformedCallStaysOutOfTheLog() {
    MachineCall sound = topUp("alice", 1).getCall();
    for (MachineCall call :
        List.of(
            topUp("alice", -1).getCall(),
            sound.toBuilder().setType("bookstore.BuyRequest").build(),
            sound.toBuilder().setBody(ByteString.fromHex("08")).build(),
            sound.toBuilder().setBody(ByteString.fromHex("08011001")).build(),
            sound.toBuilder()
                .setSignedAtMillis(1)
                .setSignature(ByteString.copyFrom(new byte[64]))
                .build(),
            MachineCalls.of(ListUsersRequest.getDefaultInstance()))) {
      Reply reply = execute(alice, "", Command.newBuilder().setUser("alice").setCall(call).build());

      assertThat(reply.getCode()).as("%s", call).isEqualTo(ResultCode.INVALID_ARGUMENT);
      assertThat(reply.getLogIndex()).isZero();
    }
    assertThat(
            List.of(
                readCash(callers.root, ""),
                query(callers.root, RewardRequest.getDefaultInstance())))
        .extracting(QueryReply::getCode)
        .containsOnly(ResultCode.INVALID_ARGUMENT);
  }
}
