package io.rialto.node.ingress.methods;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.methods.Calls.failure;
import static io.rialto.node.ingress.methods.Calls.value;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.plugged.Board;
import io.rialto.node.plugged.BoardProto;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.calls.TradingCallsGrpc;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.TradingGrpc;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.api.Test;

class CustomMethodsTest {
  private static final Message ALL = BoardProto.Prefix.newBuilder().setText("a").build();

  /** Its file has the name of one of the node's, and its first method is called Post. */
  public static final class Renamed extends Edition {
    @Override
    public ServiceDescriptor contract() {
      FileDescriptorProto.Builder file = BoardProto.getDescriptor().toProto().toBuilder();
      file.setName("trading.proto").getServiceBuilder(0).getMethodBuilder(0).setName("Post");
      return firstService(file);
    }
  }

  @Test
  void aCustomServiceIsServedInPlaceOfTrading() throws Exception {
    try (TestNode node = new TestNode(Board.plugged(1), List.of())) {
      Channel keyed = keyed(node, "k1");

      assertThat(call(keyed, "Pin", Board.note("a")).getTextsList()).contains("a");
      // The rule would reject a second note with that text.
      assertThat(call(keyed, "Pin", Board.note("a")).getTextsList()).contains("a");
      assertThat(call(node.channel, "Read", ALL).getTextsList()).containsExactly("a");
      StatusRuntimeException rejected =
          failure(() -> call(keyed(node, "k2"), "Pin", Board.note("a")));
      assertThat(rejected).hasMessage("FAILED_PRECONDITION: RULE_FAILED: not here");
      assertThat(value(rejected.getTrailers(), "rialto-reason")).isEqualTo("RULE_FAILED");

      assertThat(Calls.services(node.channel))
          .contains("board.Board")
          .doesNotContain(TradingCallsGrpc.SERVICE_NAME, "board.Ambiguous");
      assertUnimplemented(
          failure(
              () -> Calls.trading(node.channel).getRules(GetRulesRequest.getDefaultInstance())));
    }
  }

  @Test
  void aSignatureTravelsInHeaders() throws Exception {
    KeyPair forecaster = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    Message rain = BoardProto.Weather.newBuilder().setText("rain").build();
    MachineCall signed =
        MachineCalls.signed(rain, System.currentTimeMillis(), forecaster.getPrivate());
    Metadata headers = new Metadata();
    headers.put(RequestHeaders.key("rialto-signed-at-millis"), "" + signed.getSignedAtMillis());
    headers.put(
        Metadata.Key.of("rialto-signature-bin", Metadata.BINARY_BYTE_MARSHALLER),
        signed.getSignature().toByteArray());
    try (TestNode node = new TestNode(Board.plugged(1, forecaster.getPublic()), List.of())) {
      assertThat(failure(() -> call(keyed(node, "k1"), "Forecast", rain)))
          .hasMessageContaining("needs a valid signature");

      Channel signing =
          ClientInterceptors.intercept(
              keyed(node, "k2"), MetadataUtils.newAttachHeadersInterceptor(headers));
      assertThat(call(signing, "Forecast", rain).getTextsList()).contains("rain");
    }
  }

  @Test
  void methodsAndReflectionFollowAnUpgradeAndLeaveTheNodesFilesAlone() throws Exception {
    List<LogEntry> log;
    try (TestNode node = new TestNode(Plugged.of(Edition.jar(Edition.Fixed.class, 0)), List.of())) {
      call(keyed(node, "k0"), "Pin", Board.note("first"));
      log = node.machine.log();
    }
    var next = Edition.jar(Renamed.class, 0);
    try (TestNode node = new TestNode(Plugged.of(next), log)) {
      node.awaitServing();
      assertThat(Calls.fileOf(node.channel, "board.Board.Pin").getName()).isEqualTo("board.proto");
      assertUnimplemented(failure(() -> call(keyed(node, "k1"), "Post", Board.note("a"))));

      node.upgrade(next.digest().substring(0, 12)).join();

      assertThat(call(keyed(node, "k1"), "Post", Board.note("a")).getTextsList()).contains("a");
      assertUnimplemented(failure(() -> call(keyed(node, "k2"), "Pin", Board.note("b"))));
      assertThat(Calls.fileOf(node.channel, "board.Board.Post").getName())
          .isEqualTo("state-machine/trading.proto");
      assertThat(Calls.fileOf(node.channel, "rialto.trading.v1.Trading").getName())
          .isEqualTo("trading.proto");
    }
  }

  @Test
  void aServiceWithTheNameOfOneOfTheNodesIsNotServed() {
    FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName("own.proto");
    file.setPackage("rialto.trading.v1").addServiceBuilder().setName("Trading");
    ServiceDescriptor own = firstService(file);
    List<ServerServiceDefinition> ofNode =
        List.of(TradingGrpc.bindService(new TradingGrpc.AsyncService() {}));

    try (MethodRegistry methods =
        new MethodRegistry(() -> own, ofNode, new Refusals(), Runnable::run)) {
      assertThat(methods.getServices()).isEmpty();
    }
  }

  private static ServiceDescriptor firstService(FileDescriptorProto.Builder file) {
    try {
      return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]).getServices().get(0);
    } catch (DescriptorValidationException e) {
      throw new AssertionError(e);
    }
  }

  private static Channel keyed(TestNode node, String key) {
    return Calls.with(node.channel, "rialto-user", "ada", "idempotency-key", key);
  }

  private static Notes call(Channel channel, String method, Message request) {
    return ClientCalls.blockingUnaryCall(
        channel,
        MethodDescriptor.newBuilder(
                ProtoUtils.marshaller(request), ProtoUtils.marshaller(Notes.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("board.Board/" + method)
            .build(),
        CallOptions.DEFAULT.withDeadlineAfter(PATIENCE),
        request);
  }

  private static void assertUnimplemented(StatusRuntimeException failure) {
    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
  }
}
