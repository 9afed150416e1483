package io.rialto.client.console.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** The few files that the page is made of, from the class path, kept in memory as they are sent. */
public final class PageFiles {

  private static final String SCRIPT = "text/javascript; charset=utf-8";
  private static final String STYLE = "text/css; charset=utf-8";

  /** The page's own modules. */
  private static final List<String> MODULES =
      List.of(
          "account.js",
          "activity.js",
          "admin.js",
          "all-commands.js",
          "amounts.js",
          "break.js",
          "buying-power.js",
          "chart.js",
          "class.js",
          "class-actions.js",
          "class-reset.js",
          "students.js",
          "roster.js",
          "cards.js",
          "changes.js",
          "logins.js",
          "misdirected.js",
          "log-out.js",
          "exports.js",
          "cluster.js",
          "commands.js",
          "console.js",
          "companies.js",
          "company.js",
          "company-search.js",
          "market.js",
          "plot.js",
          "screen.js",
          "series-chart.js",
          "dialog.js",
          "estimate.js",
          "figures.js",
          "gesture.js",
          "header.js",
          "host.js",
          "invitations.js",
          "ledger.js",
          "audit-log.js",
          "price-source.js",
          "prices.js",
          "link.js",
          "log-in.js",
          "login-link.js",
          "own-login.js",
          "setup.js",
          "waits.js",
          "machines.js",
          "open-orders.js",
          "orders.js",
          "csv.js",
          "order-status.js",
          "place-order.js",
          "portfolio.js",
          "price-chart.js",
          "profit.js",
          "ranking.js",
          "calls.js",
          "positions.js",
          "review.js",
          "rules.js",
          "service.js",
          "request-draft.js",
          "request-form.js",
          "reply-view.js",
          "settings.js",
          "state.js",
          "tabs.js",
          "table.js",
          "ticket.js",
          "trade.js",
          "users.js",
          "closing.js",
          "contest.js",
          "correction.js",
          "scoreboard.js",
          "standings.js",
          "time-of-day.js",
          "stocks.js",
          "value-chart.js",
          "warnings.js",
          "watchlist.js");

  private record PageFile(String type, ByteBuffer content, ByteBuffer packed) {}

  private final Map<String, PageFile> files = new HashMap<>();

  public PageFiles() throws IOException {
    put("/", "text/html; charset=utf-8", "page/index.html");
    put("/admin.css", STYLE, "page/admin.css");
    put("/class.css", STYLE, "page/class.css");
    put("/console.css", STYLE, "page/console.css");
    put("/contest.css", STYLE, "page/contest.css");
    put("/market.css", STYLE, "page/market.css");
    put("/service.css", STYLE, "page/service.css");
    put("/setup.css", STYLE, "page/setup.css");
    put("/roster.css", STYLE, "page/roster.css");
    put("/trade.css", STYLE, "page/trade.css");
    put("/trade-layout.css", STYLE, "page/trade-layout.css");
    put("/icon.svg", "image/svg+xml", "page/icon.svg");
    put("/exit-codes.md", "text/plain; charset=utf-8", "runbook/exit-codes.md");
    for (String module : MODULES) {
      put("/" + module, SCRIPT, "page/" + module);
    }
    Properties libraries = new Properties();
    try (InputStream list = PageFiles.class.getResourceAsStream("libraries.properties")) {
      libraries.load(list);
    }
    for (String path : libraries.stringPropertyNames()) {
      put(path, path.endsWith(".css") ? STYLE : SCRIPT, libraries.getProperty(path));
    }
  }

  private void put(String path, String type, String resource) throws IOException {
    try (InputStream in = PageFiles.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IOException(resource + " is missing in the program");
      }
      byte[] content = in.readAllBytes();
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
        gzip.write(content);
      }
      files.put(
          path,
          new PageFile(
              type,
              ByteBuffer.wrap(content).asReadOnlyBuffer(),
              ByteBuffer.wrap(packed.toByteArray()).asReadOnlyBuffer()));
    }
  }

  /** By their paths. */
  public Map<String, Request.Handler> routes() {
    Map<String, Request.Handler> routes = new HashMap<>();
    files.forEach(
        (path, file) ->
            routes.put(
                path, (request, response, callback) -> send(file, request, response, callback)));
    return routes;
  }

  private static boolean send(
      PageFile file, Request request, Response response, Callback callback) {
    boolean isPacked = request.getHeaders().contains(HttpHeader.ACCEPT_ENCODING, "gzip");
    ByteBuffer content = isPacked ? file.packed() : file.content();
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, file.type())
        .put(HttpHeader.CACHE_CONTROL, "no-cache")
        .add(HttpHeader.VARY, "Accept-Encoding")
        .put(HttpHeader.CONTENT_LENGTH, content.remaining());
    if (isPacked) {
      response.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
    }
    response.write(true, content.slice(), callback);
    return true;
  }
}
