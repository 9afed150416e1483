package io.rialto.client.console.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.web.PlainText;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadChoiceTest {
  private static final Server JETTY = new Server();
  private static final LocalConnector CONNECTOR = new LocalConnector(JETTY);

  @BeforeAll
  static void start() throws Exception {
    JETTY.addConnector(CONNECTOR);
    JETTY.setHandler(new ThreadChoice(new Inside()));
    JETTY.start();
  }

  @AfterAll
  static void stop() throws Exception {
    JETTY.stop();
  }

  @ParameterizedTest
  @CsvSource({
    "/api/v1/transfers, inline",
    "/api/v1/summary, inline",
    "/api/v1/login, pooled",
    "/api/v1/history, pooled",
    "/audit-log.xml, pooled"
  })
  void onlyRoutesThatNeverBlockStayOnTheReadingThread(String path, String where) throws Exception {
    assertThat(get(path)).contains(" 200 ").contains(where);
  }

  @Test
  void aPooledRequestIsAnsweredAlsoIfItsHandlerDeclinesOrFails() throws Exception {
    assertThat(get("/declined")).contains(" 404 ");
    assertThat(get("/failing")).contains(" 500 ");
  }

  private static String get(String path) throws Exception {
    return CONNECTOR.getResponse("GET " + path + " HTTP/1.0\r\n\r\n");
  }

  private static final class Inside extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      String path = Request.getPathInContext(request);
      if (path.equals("/failing")) {
        throw new IllegalStateException("on purpose");
      }
      if (path.equals("/declined")) {
        return false;
      }
      boolean isInline =
          StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
              .walk(
                  frames ->
                      frames.anyMatch(
                          frame ->
                              frame.getDeclaringClass() == ThreadChoice.class
                                  && frame.getMethodName().equals("handle")));
      PlainText.refuse(200, isInline ? "inline" : "pooled", response, callback);
      return true;
    }
  }
}
