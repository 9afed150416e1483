package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.rialto.proto.trading.ExecuteRequest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownRequestsTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "payment-77"})
  void onlyARequestIdTiesALaterCallToTheRetryWindow(String id) {
    Wires wires = new Wires(ClientOptions.of(List.of("127.0.0.1:1")), ReadPreference.VOTERS);
    try {
      UnknownRequests unknown = new UnknownRequests();
      ExecuteRequest request = ExecuteRequest.newBuilder().setRequestId(id).build();
      RetryWindow window = RetryWindow.fromNow(wires);

      unknown.remember(request, window);

      ExecuteRequest.Builder repeat = request.toBuilder();
      repeat.getCommandBuilder().setSchemaFingerprint(ByteString.copyFromUtf8("reloaded"));
      assertThat(unknown.windowOf(repeat.build())).isSameAs(id.isEmpty() ? null : window);
    } finally {
      wires.shutDown();
    }
  }
}
