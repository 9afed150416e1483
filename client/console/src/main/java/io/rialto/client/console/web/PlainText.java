package io.rialto.client.console.web;

import io.rialto.client.console.ops.ConsoleLimits;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Answers in a line of text, as programs show it: why something is not done. In the HTTP API, as
 * JSON.
 */
public final class PlainText {

  private static final int DRAINED_BYTES_MAX = 2 * ConsoleLimits.API_METHOD_BYTES_MAX;

  private PlainText() {}

  /** Ends the response; returns true, as handlers do that have answered. */
  public static boolean refuse(int status, String why, Response response, Callback callback) {
    // Jetty closes a connection whose request is unread; unannounced, the client would reuse it.
    if (!response.getRequest().consumeAvailable()) {
      response.getHeaders().put(HttpHeader.CONNECTION, "close");
    }
    return write(status, why, response, callback);
  }

  /**
   * The same, and then discards a short body: closing on unread bytes resets the connection, and a
   * client that is still sending would lose the answer.
   */
  public static boolean refuseAndDrain(
      int status, String why, Response response, Callback callback) {
    Request request = response.getRequest();
    return request.getLength() > DRAINED_BYTES_MAX
        ? refuse(status, why, response, callback)
        : write(
            status,
            why,
            response,
            Callback.from(() -> Content.Source.consumeAll(request, callback), callback::failed));
  }

  private static boolean write(int status, String why, Response response, Callback callback) {
    if (JsonAnswer.isExpectedBy(response.getRequest())) {
      JsonAnswer.refusal(status, why).write(response, callback);
      return true;
    }
    response.setStatus(status);
    response.getHeaders().remove(HttpHeader.CONTENT_DISPOSITION);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
    Content.Sink.write(response, true, why + "\n", callback);
    return true;
  }
}
