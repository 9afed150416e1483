package io.rialto.client.console.web;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.content.AsyncContent;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
  @Test
  void aStalledBodyIsNoFailureOfTheConsole() {
    AsyncContent content = new AsyncContent();
    CompletableFuture<byte[]> body = RequestBody.read(content);
    content.write(false, ByteBuffer.wrap(new byte[] {'{'}), Callback.NOOP);

    content.fail(new TimeoutException());

    assertThatThrownBy(() -> body.getNow(null))
        .hasCauseInstanceOf(IOException.class)
        .hasMessageContaining("did not arrive in time");
  }
}
