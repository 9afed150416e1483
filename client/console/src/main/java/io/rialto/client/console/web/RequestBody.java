package io.rialto.client.console.web;

import io.rialto.client.console.ops.ConsoleLimits;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Promise;

/** Reads the body of a call without blocking. The route policy enforces each route's own limit. */
public final class RequestBody {
  private RequestBody() {}

  /** A body that stalls fails with {@link IOException}, as a broken one does: nothing was done. */
  public static CompletableFuture<byte[]> read(Content.Source request) {
    CompletableFuture<byte[]> body = new CompletableFuture<>();
    Content.Source.asByteArrayAsync(
        request, ConsoleLimits.ROSTER_CALL_BYTES_MAX, Promise.Invocable.toPromise(body));
    return body.exceptionallyCompose(
        failure ->
            CompletableFuture.failedFuture(
                failure instanceof TimeoutException
                    ? new IOException("the request's body did not arrive in time", failure)
                    : failure));
  }
}
