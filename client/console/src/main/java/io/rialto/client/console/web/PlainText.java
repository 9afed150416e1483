package io.rialto.client.console.web;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Answers in a line of text, as programs show it: why something is not done. */
public final class PlainText {

  private PlainText() {}

  /** Ends the response; returns true, as handlers do that have answered. */
  public static boolean refuse(int status, String why, Response response, Callback callback) {
    // Jetty closes a connection whose request is unread; unannounced, the client would reuse it.
    if (!response.getRequest().consumeAvailable()) {
      response.getHeaders().put(HttpHeader.CONNECTION, "close");
    }
    response.setStatus(status);
    response.getHeaders().remove(HttpHeader.CONTENT_DISPOSITION);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
    Content.Sink.write(response, true, why + "\n", callback);
    return true;
  }
}
