package io.rialto.client.console.policy;

import io.rialto.client.console.ops.Refusals;
import io.rialto.client.console.ops.Refusals.Reason;
import io.rialto.client.console.policy.ConcurrencyLimiter.Permit;
import io.rialto.client.console.web.PageCalls;
import io.rialto.client.console.web.PlainText;
import io.rialto.client.console.web.Query;
import io.rialto.client.console.web.RemoteAddress;
import io.rialto.client.console.web.Router;
import io.rialto.machine.plugin.Contract;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;

/**
 * Enforces {@link Route} before the router sees a request: first the size, then the concurrency
 * limits, then the caller's rights, for which a node may have to be asked.
 */
public final class PolicyFilter extends Handler.Abstract {

  private static final String TOO_LARGE = "the request is too large";
  private static final String WORK = PolicyFilter.class.getName() + ".work";

  private final Router router;
  private final Credentials credentials;
  private final ServerWebSocketContainer sockets;
  private final Refusals refusals;
  private final Supplier<Optional<Contract>> custom;
  private final ConcurrencyLimiter limiter = new ConcurrencyLimiter();

  public PolicyFilter(
      Router router, Credentials credentials, ServerWebSocketContainer sockets, Refusals refusals) {
    this(router, credentials, sockets, refusals, Optional::empty);
  }

  /** The methods of a custom state machine may wait, and at API level 2 have large bodies. */
  public PolicyFilter(
      Router router,
      Credentials credentials,
      ServerWebSocketContainer sockets,
      Refusals refusals,
      Supplier<Optional<Contract>> custom) {
    this.custom = custom;
    this.router = router;
    this.credentials = credentials;
    this.sockets = sockets;
    this.refusals = refusals;
  }

  /** Has a request count against its limits until work that it has begun is done, too. */
  public static void countUntil(CompletableFuture<?> work, Request request) {
    ((Usage) request.getAttribute(WORK)).work = work;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    String path = Request.getPathInContext(request);
    Route route = Route.of(path).filter(row -> router.serves(path)).orElse(null);
    if (route == null) {
      refusals.add(Reason.NO_ROUTE);
      return Router.notFound(response, callback);
    }
    Optional<Contract> machine =
        Route.matches(Route.METHODS, path) ? custom.get() : Optional.empty();
    if (machine.isEmpty()) {
      return admit(route, route, request, response, callback);
    }
    boolean waits = !Query.text(request, "wait").isEmpty();
    Route small = waits ? Route.API_WAIT : route;
    Route large = waits ? Route.API_LARGE_WAIT : Route.API_LARGE;
    return admit(
        small, machine.get().takesLargeRequests() ? large : small, request, response, callback);
  }

  /**
   * @param large the row for a body above the route's limit; the route itself if it takes none
   */
  private boolean admit(
      Route route, Route large, Request request, Response response, Callback callback) {
    if (route != Route.MACHINE && request.getLength() > large.bodyBytesMax) {
      refusals.add(Reason.TOO_LARGE);
      return PlainText.refuseAndDrain(
          HttpStatus.PAYLOAD_TOO_LARGE_413, TOO_LARGE, response, callback);
    }
    Permit permit = permit(request, response);
    if (!limiter.tryAcquire(route, permit, credentials.isOpen())) {
      refusals.add(Reason.CONCURRENCY);
      return overloaded(route, request, response, callback);
    }
    boolean mayOutgrow =
        route != Route.MACHINE
            && !route.isWebSocket()
            && (request.getLength() < 0 || request.getLength() > route.bodyBytesMax);
    return authorize(
        route,
        mayOutgrow ? new Bounded(request, route, large, permit) : request,
        response,
        callback);
  }

  private boolean authorize(Route route, Request request, Response response, Callback callback) {
    try {
      credentials
          .satisfy(route.caller, request)
          .thenApply(
              may -> may ? pass(request, response, callback) : deny(route, response, callback))
          .exceptionally(failure -> PageCalls.refuse(failure, response, callback));
    } catch (RejectedExecutionException busy) {
      refusals.add(Reason.CONCURRENCY);
      PageCalls.refuse(busy, response, callback);
    }
    return true;
  }

  private Permit permit(Request request, Response response) {
    Usage usage = new Usage(request.getConnectionMetaData().getConnection().getEndPoint());
    request.setAttribute(WORK, usage);
    Request.addCompletionListener(request, failure -> usage.answered(response.getStatus()));
    Optional<String> identity = credentials.identity(request);
    return new Permit(
        identity.orElseGet(() -> RemoteAddress.of(request)), identity.isEmpty(), usage::lasts);
  }

  private boolean pass(Request request, Response response, Callback callback) {
    try {
      return router.handle(request, response, callback);
    } catch (Exception failure) {
      Response.writeError(request, response, callback, failure);
      return true;
    }
  }

  private boolean overloaded(Route route, Request request, Response response, Callback callback) {
    String why =
        route == Route.LIVE ? route.inFlightMax + " look already" : "too many accounts are watched";
    return (route.isWebSocket()
            && sockets.upgrade((in, out, done) -> new Closer(why), request, response, callback))
        || PageCalls.refuse(new RejectedExecutionException(), response, callback);
  }

  private boolean deny(Route route, Response response, Callback callback) {
    refusals.add(Reason.DENIED);
    int forbidden = HttpStatus.FORBIDDEN_403;
    return switch (route.caller) {
      case ANYBODY, NODE_DECIDES, LOGIN ->
          PlainText.refuse(forbidden, "log in", response, callback);
      case OPERATOR ->
          PlainText.refuse(
              forbidden,
              "only operators may " + (route == Route.INVITE ? "add hosts" : "give orders"),
              response,
              callback);
      case ADMINISTRATOR ->
          PlainText.refuse(forbidden, "only administrators may do that", response, callback);
      case INVITATION_OR_MACHINE_KEY ->
          PlainText.refuse(
              forbidden,
              "this line does not count any more: have the page show a new one",
              response,
              callback);
      case MACHINE_KEY ->
          PlainText.refuse(HttpStatus.UNAUTHORIZED_401, "no host has this key", response, callback);
    };
  }

  /** A request lasts until it is answered, a WebSocket until its connection closes. */
  private static final class Usage {
    private final EndPoint connection;
    private volatile int status;
    private volatile boolean isAnswered;
    private volatile CompletableFuture<?> work = CompletableFuture.completedFuture(null);

    Usage(EndPoint connection) {
      this.connection = connection;
    }

    void answered(int sent) {
      status = sent;
      isAnswered = true;
    }

    boolean lasts() {
      return !isAnswered
          || !work.isDone()
          || (status == HttpStatus.SWITCHING_PROTOCOLS_101 && connection.isOpen());
    }
  }

  /** A body that needs a second permit above its route's limit, and fails above the large row's. */
  private final class Bounded extends Request.Wrapper {
    private final Route route;
    private final Route large;
    private final Permit permit;
    private long bytesRead;
    private boolean hasRoom = true;

    Bounded(Request request, Route route, Route large, Permit permit) {
      super(request);
      this.route = route;
      this.large = large;
      this.permit = permit;
    }

    @Override
    public Content.Chunk read() {
      for (Content.Chunk chunk = super.read(); chunk != null; chunk = super.read()) {
        boolean wasSmall = bytesRead <= route.bodyBytesMax;
        bytesRead += chunk.remaining();
        if (bytesRead > large.bodyBytesMax) {
          chunk.release();
          refusals.add(Reason.TOO_LARGE);
          return Content.Chunk.from(
              new HttpException.RuntimeException(HttpStatus.PAYLOAD_TOO_LARGE_413, TOO_LARGE));
        }
        if (wasSmall && bytesRead > route.bodyBytesMax) {
          hasRoom = limiter.tryAcquire(large, permit, credentials.isOpen());
        }
        if (hasRoom || Content.Chunk.isFailure(chunk)) {
          return chunk;
        }
        // The rest is discarded first: a client that is still sending would lose the answer.
        chunk.release();
        if (chunk.isLast()) {
          refusals.add(Reason.CONCURRENCY);
          return Content.Chunk.from(
              new HttpException.RuntimeException(
                  HttpStatus.SERVICE_UNAVAILABLE_503, "too many large requests are in flight"));
        }
      }
      return null;
    }
  }

  /** A WebSocket that is refused. Jetty calls public classes only. */
  public record Closer(String why) implements Session.Listener.AutoDemanding {
    @Override
    public void onWebSocketOpen(Session session) {
      session.close(StatusCode.TRY_AGAIN_LATER, why, org.eclipse.jetty.websocket.api.Callback.NOOP);
    }

    @Override
    public void onWebSocketError(Throwable gone) {
      // It was to end anyway; without this method Jetty logs a warning for each.
    }
  }
}
