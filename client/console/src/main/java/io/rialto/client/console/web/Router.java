package io.rialto.client.console.web;

import java.util.Map;
import java.util.Set;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** All that the console serves, by path. A path that ends with a star stands for any last part. */
public final class Router extends Handler.Abstract {

  private final Map<String, Request.Handler> routes;

  public Router(Map<String, Request.Handler> routes) {
    this.routes = Map.copyOf(routes);
  }

  public Set<String> paths() {
    return routes.keySet();
  }

  public boolean serves(String path) {
    return handler(path) != null;
  }

  private Request.Handler handler(String path) {
    return routes.getOrDefault(
        path, routes.get(path.substring(0, path.lastIndexOf('/') + 1) + "*"));
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Request.Handler handler = handler(Request.getPathInContext(request));
    return (handler != null && handler.handle(request, response, callback))
        || notFound(response, callback);
  }

  /** Ends the response; returns true, as handlers do that have answered. */
  public static boolean notFound(Response response, Callback callback) {
    if (JsonAnswer.isExpectedBy(response.getRequest())) {
      return PlainText.refuse(
          HttpStatus.NOT_FOUND_404, "the API has no such route", response, callback);
    }
    response.setStatus(HttpStatus.NOT_FOUND_404);
    callback.succeeded();
    return true;
  }
}
