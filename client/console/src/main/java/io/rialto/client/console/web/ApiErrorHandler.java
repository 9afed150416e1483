package io.rialto.client.console.web;

import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/** Gives Jetty's own errors a {@code kind}: without one, a client of the API would retry them. */
public final class ApiErrorHandler extends ErrorHandler {
  /** Jetty replaces the path of a request that it cannot parse, which may have been the API's. */
  private static final Pattern PATHS = Pattern.compile("/+api/.*|/bad(URI|Message)");

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (!PATHS.matcher(String.valueOf(request.getHttpURI().getPath())).matches()) {
      return super.handle(request, response, callback);
    }
    int status = response.getStatus();
    Object why = HttpStatus.isClientError(status) ? request.getAttribute(ERROR_MESSAGE) : null;
    JsonAnswer.refusal(status, Objects.toString(why, HttpStatus.getMessage(status)))
        .write(response, callback);
    return true;
  }
}
