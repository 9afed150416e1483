package io.rialto.node.ingress.methods;

import static io.rialto.node.ingress.methods.Calls.value;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.Status;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OutcomeTest {
  private static final ServiceDescriptor SERVICE =
      CallsProto.getDescriptor().findServiceByName("TradingCalls");

  private final Metadata headers = new Metadata();
  private final Translation order =
      new Translation(
          () -> SERVICE, SERVICE.findMethodByName("PlaceOrder"), new RequestHeaders(headers));

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNRECOGNIZED")
  void justWhatMayBeRepeatedIsUnavailable(ResultCode code) {
    Outcome outcome = Outcome.of(Reply.newBuilder().setCode(code).build(), new Metadata(), order);

    assertThat(outcome.status().getCode() == Status.Code.UNAVAILABLE)
        .isEqualTo(code.getNumber() >= 8000);
    assertThat(outcome.status().isOk()).isEqualTo(code == ResultCode.OK);
  }

  @Test
  void aCallThatNeedsAnUpgradeIsNotRetried() {
    assertThat(Outcome.of(Refusal.needsUpgrade("format 11"), order).status().getCode())
        .isEqualTo(Status.Code.UNIMPLEMENTED);
  }

  @ParameterizedTest
  @CsvSource({"100,", "2000,2000", "60000,-1"})
  void onlyAWaitOfSecondsReplacesTheClientsBackoff(int waitMillis, String pushback) {
    Metadata trailers =
        Outcome.of(Refusal.overTier(1, "command", "minute", waitMillis), order).metadata();

    assertThat(value(trailers, "grpc-retry-pushback-ms")).isEqualTo(pushback);
    assertThat(value(trailers, "rialto-retry-after-millis")).isEqualTo("" + waitMillis);
    assertThat(value(trailers, "rialto-reason")).isEqualTo("RATE_LIMITED");
  }

  @Test
  void afterAHiddenRetryOnlyTheLogsOwnAnswerSettlesACommand() {
    Refusal expired = Refusal.notLoggedIn("that login has ended");
    Reply rejected = Reply.newBuilder().setCode(ResultCode.INSUFFICIENT_FUNDS).build();
    assertThat(Outcome.of(expired, order).status().getDescription()).doesNotContain("earlier");

    headers.put(RequestHeaders.key("grpc-previous-rpc-attempts"), "1");

    assertThat(Outcome.of(expired, order).status().getDescription())
        .contains("an earlier attempt of this call may have been applied");
    assertThat(Outcome.of(rejected, new Metadata(), order).status().getDescription())
        .doesNotContain("earlier");
  }

  @Test
  void theLargestRejectionFitsTheTrailersThatClientsAccept() {
    Reply rejected =
        Reply.newBuilder()
            .setCode(ResultCode.RULE_FAILED)
            .setMessage("€".repeat(5_000))
            .setBody(ByteString.copyFrom(new byte[1_024]))
            .build();

    Outcome outcome = Outcome.of(rejected, new Metadata(), order);

    int inBase64 =
        Arrays.stream(InternalMetadata.serialize(outcome.metadata()))
                .mapToInt(part -> part.length + 16)
                .sum()
            * 4
            / 3;
    String message = URLEncoder.encode(outcome.status().getDescription(), StandardCharsets.UTF_8);
    assertThat(inBase64 + message.length()).isLessThan(7_500);
  }
}
