package io.rialto.client.console.trade;

import io.grpc.Status;
import io.rialto.client.console.access.Visitors;
import io.rialto.client.console.web.LogInCookie;
import io.rialto.client.console.web.PlainText;
import io.rialto.client.console.web.Query;
import io.rialto.client.sdk.RejectedException;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.DumpLogRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The audit log as a file to keep: {@code /audit-log.xml?user=NAME&from=INDEX&up-to=INDEX}; without
 * a user everybody's. It passes through no faster than the browser takes it. With {@code latest=N}
 * it is one page, and a header says where that begins; {@code fills=1} adds the shares of fills,
 * {@code quotes=0} leaves quotes out, and {@code limited=1} accepts a history that the visitor's
 * tier cuts short, as {@code retained=1} does for the retention period.
 */
public final class AuditLogFile implements Request.Handler {

  private static final String FROM_HEADER = "Rialto-From-Log-Index";
  private static final String LIMITED_HEADER = "Rialto-Limited-Before-Log-Index";
  private static final String DELETED_HEADER = "Rialto-Deleted-Up-To-Log-Index";

  /** For history that is being restored from cold storage, and for lost or deleted events. */
  private static final Map<Status.Code, Integer> ARCHIVE_STATUSES =
      Map.of(
          Status.Code.FAILED_PRECONDITION, HttpStatus.CONFLICT_409,
          Status.Code.DATA_LOSS, HttpStatus.BAD_GATEWAY_502);

  private final Visitors visitors;
  private final LogInCookie cookie;

  public AuditLogFile(Visitors visitors, LogInCookie cookie) {
    this.visitors = visitors;
    this.cookie = cookie;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    DumpLogRequest dump =
        DumpLogRequest.newBuilder()
            .setUser(Query.text(request, "user"))
            .setFromLogIndex(number(request, "from"))
            .setUpToLogIndex(number(request, "up-to"))
            .setLatestEntries((int) Math.min(Integer.MAX_VALUE, number(request, "latest")))
            .setWithFills(number(request, "fills") == 1)
            .setWithoutQuotes(Query.text(request, "quotes").equals("0"))
            .setAcceptsLimitedHistory(number(request, "limited") == 1)
            .setAcceptsDeletedHistory(number(request, "retained") == 1)
            .build();
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, "application/xml")
        .put(HttpHeader.CACHE_CONTROL, "no-store")
        .put(
            HttpHeader.ACCESS_CONTROL_EXPOSE_HEADERS,
            String.join(", ", FROM_HEADER, LIMITED_HEADER, DELETED_HEADER))
        .put(HttpHeader.CONTENT_DISPOSITION, "attachment; filename=\"audit-log.xml\"");
    try {
      visitors
          .sendForLong(
              cookie.token(request),
              client -> {
                write(client, dump, response, callback);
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

  private static long number(Request request, String name) {
    String text = Query.text(request, name);
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  private static void write(
      RialtoClient client, DumpLogRequest dump, Response response, Callback callback)
      throws IOException {
    // Closed in the end only: that says that it is whole.
    OutputStream out = Content.Sink.asOutputStream(response);
    try {
      client.dumpLog(
          dump,
          header ->
              response
                  .getHeaders()
                  .put(FROM_HEADER, header.getFromLogIndex())
                  .put(LIMITED_HEADER, header.getLimitedBeforeLogIndex())
                  .put(DELETED_HEADER, header.getDeletedUpToLogIndex()),
          out);
    } catch (RejectedException refused) {
      PlainText.refuse(HttpStatus.FORBIDDEN_403, refused.getMessage(), response, callback);
      return;
    } catch (IOException failure) {
      Status status = Status.fromThrowable(failure);
      if (response.isCommitted() || !ARCHIVE_STATUSES.containsKey(status.getCode())) {
        throw failure;
      }
      response.getHeaders().remove(HttpHeader.CONTENT_DISPOSITION);
      PlainText.refuse(
          ARCHIVE_STATUSES.get(status.getCode()), status.getDescription(), response, callback);
      return;
    }
    out.close();
    callback.succeeded();
  }
}
