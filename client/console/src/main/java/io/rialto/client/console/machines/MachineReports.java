package io.rialto.client.console.machines;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.web.PlainText;
import io.rialto.client.console.web.Query;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Gives machines their script, {@code GET /agent/INVITATION}, and takes what they tell: {@code PUT
 * /machine}, a request that lasts as long as the machine reports, a line a second.
 */
public final class MachineReports {

  private static final String SCRIPT = "/agent/";
  private static final String REPORT = "/machine";
  private static final String KEY = MachineReports.class.getName() + ".key";
  private static final String BEARER = "Bearer ";

  private final MachineDesk desk;
  private final MachineKeys keys;
  private final AgentScript script;
  private final String publicUrl;
  private final List<String> others;

  /**
   * @param publicUrl this console's behind a reverse proxy; empty without one
   * @param others the cluster's other consoles, which are told, too
   */
  public MachineReports(
      MachineDesk desk,
      MachineKeys keys,
      AgentScript script,
      String publicUrl,
      List<String> others) {
    this.publicUrl = publicUrl;
    this.desk = desk;
    this.keys = keys;
    this.script = script;
    this.others = others;
  }

  /**
   * The line that adds a machine.
   *
   * @param address of this console, as its visitor knows it
   */
  public String invite(String address) {
    return script.line(
        publicUrl.isEmpty() ? address : publicUrl, keys.invitation(System.currentTimeMillis()));
  }

  /** By their paths. {@link #admit} comes before the script. */
  public Map<String, Request.Handler> routes() {
    return Map.of(SCRIPT + "*", this::sendScript, REPORT, this::takeReport);
  }

  /** The id of the machine whose key a request shows; empty if it shows none that is valid. */
  public Optional<String> machine(Request request) {
    String key = shownKey(request);
    return key.isEmpty() ? Optional.empty() : keys.machine(key, System.currentTimeMillis());
  }

  /** Whether a request may have the script: for an invitation, which it uses, or for its key. */
  public boolean admit(Request request) {
    String invitation = Request.getPathInContext(request).substring(SCRIPT.length());
    Optional<String> key =
        machine(request)
            .map(id -> shownKey(request))
            .or(() -> keys.accept(invitation, System.currentTimeMillis()));
    key.ifPresent(admitted -> request.setAttribute(KEY, admitted));
    return key.isPresent();
  }

  private boolean takeReport(Request request, Response response, Callback callback) {
    new Report(name(request), request, response, callback).run();
    return true;
  }

  private static String shownKey(Request request) {
    String shown = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    return shown != null && shown.startsWith(BEARER) ? shown.substring(BEARER.length()) : "";
  }

  private static String name(Request request) {
    String name = Query.text(request, "name");
    return name.isEmpty()
        ? "unnamed"
        : name.substring(0, Math.min(name.length(), ConsoleLimits.MACHINE_NAME_MAX));
  }

  private boolean sendScript(Request request, Response response, Callback callback) {
    List<String> addresses = new ArrayList<>();
    addresses.add(
        publicUrl.isEmpty()
            ? request.getHttpURI().getScheme() + "://" + request.getHeaders().get(HttpHeader.HOST)
            : publicUrl);
    addresses.addAll(others);
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, "text/x-shellscript; charset=utf-8")
        .put(HttpHeader.CACHE_CONTROL, "no-store");
    Content.Sink.write(
        response, true, script.text(addresses, (String) request.getAttribute(KEY)), callback);
    return true;
  }

  /** One machine's request, read as it comes. */
  private final class Report implements Runnable {
    private final String name;
    private final Request request;
    private final Response response;
    private final Callback callback;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    Report(String name, Request request, Response response, Callback callback) {
      this.name = name;
      this.request = request;
      this.response = response;
      this.callback = callback;
    }

    @Override
    public void run() {
      while (true) {
        Content.Chunk chunk = request.read();
        if (chunk == null) {
          request.demand(this);
          return;
        }
        if (Content.Chunk.isFailure(chunk)) {
          callback.failed(chunk.getFailure());
          return;
        }
        boolean isLast = chunk.isLast();
        try {
          take(chunk.getByteBuffer());
        } catch (IOException noFigures) {
          PlainText.refuse(HttpStatus.BAD_REQUEST_400, noFigures.getMessage(), response, callback);
          return;
        } finally {
          chunk.release();
        }
        if (isLast) {
          callback.succeeded();
          return;
        }
      }
    }

    private void take(ByteBuffer bytes) throws IOException {
      while (bytes.hasRemaining()) {
        byte next = bytes.get();
        if (next == '\n') {
          // For each line: a key may expire or be revoked while its request lasts.
          String machine =
              machine(request).orElseThrow(() -> new IOException("this key has ended"));
          desk.heard(machine, name, line.toByteArray(), System.currentTimeMillis());
          line.reset();
        } else if (line.size() == ConsoleLimits.MACHINE_LINE_BYTES_MAX) {
          throw new IOException("a line is too long");
        } else {
          line.write(next);
        }
      }
    }
  }
}
