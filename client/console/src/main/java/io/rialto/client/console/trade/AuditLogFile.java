package io.rialto.client.console.trade;

import io.rialto.client.console.access.Visitors;
import io.rialto.client.console.web.LogInCookie;
import io.rialto.client.console.web.PlainText;
import io.rialto.client.console.web.Query;
import io.rialto.client.sdk.RejectedException;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.RejectedExecutionException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The audit log as a file to keep: {@code /audit-log.xml?user=NAME&from=INDEX&up-to=INDEX}; without
 * a user everybody's. It passes through no faster than the browser takes it.
 */
public final class AuditLogFile implements Request.Handler {

  private final Visitors visitors;
  private final LogInCookie cookie;

  public AuditLogFile(Visitors visitors, LogInCookie cookie) {
    this.visitors = visitors;
    this.cookie = cookie;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    String user = Query.text(request, "user");
    long fromLogIndex = logIndex(request, "from");
    long upToLogIndex = logIndex(request, "up-to");
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, "application/xml")
        .put(HttpHeader.CACHE_CONTROL, "no-store")
        .put(HttpHeader.CONTENT_DISPOSITION, "attachment; filename=\"audit-log.xml\"");
    try {
      visitors
          .sendForLong(
              cookie.token(request),
              client -> {
                write(client, user, fromLogIndex, upToLogIndex, response, callback);
                return null;
              })
          .exceptionally(
              failure -> {
                // Cut off: what came so far must not look whole.
                callback.failed(failure);
                return null;
              });
    } catch (RejectedExecutionException busy) {
      PlainText.refuse(
          HttpStatus.SERVICE_UNAVAILABLE_503, "too many ask at once", response, callback);
    }
    return true;
  }

  private static long logIndex(Request request, String name) {
    String text = Query.text(request, name);
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  private static void write(
      RialtoClient client,
      String user,
      long fromLogIndex,
      long upToLogIndex,
      Response response,
      Callback callback)
      throws IOException {
    // Closed in the end only: that says that it is whole.
    OutputStream out = Content.Sink.asOutputStream(response);
    try {
      client.dumpLog(user, fromLogIndex, upToLogIndex, out);
    } catch (RejectedException refused) {
      PlainText.refuse(HttpStatus.FORBIDDEN_403, refused.getMessage(), response, callback);
      return;
    }
    out.close();
    callback.succeeded();
  }
}
