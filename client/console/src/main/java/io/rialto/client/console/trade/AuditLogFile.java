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
 * The audit log as a file to keep: {@code /audit-log.xml?user=NAME&up-to=INDEX}; without a user
 * everybody's. It passes through no faster than the browser takes it.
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
    String upTo = Query.text(request, "up-to");
    long upToLogIndex = upTo.matches("\\d{1,18}") ? Long.parseLong(upTo) : 0;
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
                write(client, user, upToLogIndex, response, callback);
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

  private static void write(
      RialtoClient client, String user, long upToLogIndex, Response response, Callback callback)
      throws IOException {
    // Closed in the end only: that says that it is whole.
    OutputStream out = Content.Sink.asOutputStream(response);
    try {
      client.dumpLog(user, upToLogIndex, out);
    } catch (RejectedException refused) {
      PlainText.refuse(HttpStatus.FORBIDDEN_403, refused.getMessage(), response, callback);
      return;
    }
    out.close();
    callback.succeeded();
  }
}
