package io.rialto.client.console.policy;

import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.console.web.Router;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Handles commands and reads of the API on the thread that read them: they never block, and a
 * thread switch costs more than they do. Every other request gets a thread of the pool.
 */
public final class ThreadChoice extends Handler.Wrapper {

  public ThreadChoice(Handler inside) {
    super(inside);
  }

  @Override
  public InvocationType getInvocationType() {
    return InvocationType.NON_BLOCKING;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (JsonAnswer.isExpectedBy(request)
        && Route.of(Request.getPathInContext(request))
            .filter(route -> route == Route.API || route == Route.API_RESOURCES)
            .isPresent()) {
      return super.handle(request, response, callback);
    }
    request.getContext().execute(() -> handleBlocking(request, response, callback));
    return true;
  }

  private void handleBlocking(Request request, Response response, Callback callback) {
    try {
      if (!super.handle(request, response, callback)) {
        Router.notFound(response, callback);
      }
    } catch (Exception failure) {
      Response.writeError(request, response, callback, failure);
    }
  }
}
