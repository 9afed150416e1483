package io.rialto.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.prometheus.metrics.model.registry.Collector;
import io.rialto.machine.plugin.Contract;
import io.rialto.metrics.Metrics;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.plugged.Board;
import io.rialto.node.plugged.BoardProto.Prefix;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.sequencer.CallFigures;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallMetricsTest {
  private List<Contract.Method> api = List.of();
  private final CallFigures figures = new CallFigures(() -> api);

  @Test
  void aCustomStateMachinesCallsAreCountedByMethodAndResult() {
    try (TestNode node = new TestNode(new Plugged(new Edition.Tighter()), List.of())) {
      node.execute(Edition.pin("a"));
      node.execute(Edition.pin("b"));
      node.execute(Edition.pin("old"));
      TestStream stream = node.openStream();
      stream.send(stream.command(1, 0, command(GetRulesRequest.getDefaultInstance())));
      assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
      query(node, Prefix.getDefaultInstance());
      query(node, GetRulesRequest.getDefaultInstance());
      query(node, Board.note("a command, sent as a query"));

      assertThat(counted(node.ingress.sequencer().answered().calls()))
          .containsExactlyInAnyOrder(
              "rialto_calls_total{method=\"Pin\",result=\"done\",type=\"command\"} 2.0",
              "rialto_calls_total{method=\"Pin\",result=\"rejected\",type=\"command\"} 1.0",
              "rialto_calls_total{method=\"Read\",result=\"done\",type=\"query\"} 1.0",
              "rialto_calls_total{method=\"(other)\",result=\"rejected\",type=\"query\"} 2.0");
    }
  }

  @Test
  void tradingsTypedCallsAreCountedAndItsOtherCommandsAreNot() {
    try (TestNode node = new TestNode()) {
      node.execute(TestNode.add("alice", 100));
      node.execute(command(HaltSymbolRequest.newBuilder().setSymbol("ABC").build()));
      query(node, GetRulesRequest.getDefaultInstance());

      assertThat(counted(node.ingress.sequencer().answered().calls()))
          .containsExactlyInAnyOrder(
              "rialto_calls_total{method=\"HaltSymbol\",result=\"done\",type=\"command\"} 1.0",
              "rialto_calls_total{method=\"GetRules\",result=\"done\",type=\"query\"} 1.0");
    }
  }

  @Test
  void aMethodGetsAHistogramWithItsFirstCall() throws Exception {
    api = methods(0, 2);
    figures.answered("R0", false, ResultCode.OK, 1_000_000);
    figures.answered("R0", false, ResultCode.OVERLOADED, 2_000_000);
    figures.answered("R0", false, ResultCode.OK, 60_000_000_000L);

    assertThat(page(figures))
        .contains(
            "rialto_call_seconds_bucket{method=\"M0\",type=\"command\",le=\"0.001\"} 1",
            "rialto_call_seconds_bucket{method=\"M0\",type=\"command\",le=\"16.384\"} 2",
            "rialto_call_seconds_count{method=\"M0\",type=\"command\"} 3",
            "rialto_call_seconds_sum{method=\"M0\",type=\"command\"} 60.003",
            "rialto_calls_total{method=\"M0\",result=\"retry\",type=\"command\"} 1.0",
            "rialto_calls_total{method=\"M1\",result=\"done\",type=\"command\"} 0.0")
        .noneMatch(line -> line.startsWith("rialto_call_seconds_count{method=\"M1\""));
  }

  @Test
  void upgradesKeepTheCountsOfRemainingMethodsAndDropTheRest() throws Exception {
    for (int version = 0; version < 200; version++) {
      api = methods(version, version + 2);
      figures.answered("R" + version, false, ResultCode.OK, 1);
      figures.answered("R" + (version + 1), false, ResultCode.OK, 1);
    }

    assertThat(counted(figures))
        .containsExactlyInAnyOrder(
            "rialto_calls_total{method=\"M199\",result=\"done\",type=\"command\"} 2.0",
            "rialto_calls_total{method=\"M200\",result=\"done\",type=\"command\"} 1.0");
  }

  @Test
  void surplusMethodsAndInventedNamesShareOneSeries() throws Exception {
    api = methods(0, SequencerLimits.METRIC_METHODS_MAX + 10);
    for (int name = 0; name < SequencerLimits.METRIC_METHODS_MAX + 1_000; name++) {
      figures.answered("R" + name, false, ResultCode.OK, 1);
    }

    assertThat(counted(figures))
        .hasSize(SequencerLimits.METRIC_METHODS_MAX + 1)
        .contains("rialto_calls_total{method=\"(other)\",result=\"done\",type=\"command\"} 1000.0");
  }

  /** Commands such as M7, whose request has the type R7. */
  private static List<Contract.Method> methods(int from, int to)
      throws DescriptorValidationException {
    List<Contract.Method> methods = new ArrayList<>();
    for (int number = from; number < to; number++) {
      FileDescriptorProto file =
          FileDescriptorProto.newBuilder()
              .addMessageType(DescriptorProto.newBuilder().setName("R" + number))
              .build();
      Message request =
          DynamicMessage.getDefaultInstance(
              FileDescriptor.buildFrom(file, new FileDescriptor[0]).getMessageTypes().get(0));
      methods.add(new Contract.Method("M" + number, false, request, request));
    }
    return methods;
  }

  private static Command command(Message request) {
    return Command.newBuilder().setUser("alice").setCall(MachineCalls.of(request)).build();
  }

  private static void query(TestNode node, Message request) {
    node.calls()
        .query(
            QueryRequest.newBuilder()
                .setConsistency(Consistency.STRICT)
                .setCall(MachineCalls.of(request))
                .build());
  }

  private static List<String> counted(CallFigures figures) {
    return page(figures).stream()
        .filter(line -> line.startsWith("rialto_calls_total") && !line.endsWith(" 0.0"))
        .toList();
  }

  private static List<String> page(CallFigures figures) {
    CallMetrics calls = new CallMetrics(figures);
    Metrics metrics =
        new Metrics().with((Collector) calls::counts).with((Collector) calls::seconds);
    try {
      return metrics.page().join().text().lines().toList();
    } finally {
      metrics.close();
    }
  }
}
