package io.rialto.client.console.web;

import java.io.IOException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Finds out whether a client has hung up. Jetty does not read a connection while it is answering.
 */
public final class ClientProbe {
  private ClientProbe() {}

  /** Does not block. Only for a request whose body has been read and whose answer has not begun. */
  public static boolean hasLeft(Request request) {
    EndPoint connection = request.getConnectionMetaData().getConnection().getEndPoint();
    try {
      int bytes = connection.fill(BufferUtil.allocate(1));
      if (bytes > 0) {
        // That byte began a pipelined request, which the client sends again on a new connection.
        request.addHttpStreamWrapper(Closing::new);
      }
      return bytes < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  private static final class Closing extends HttpStream.Wrapper {
    Closing(HttpStream stream) {
      super(stream);
    }

    @Override
    public void prepareResponse(HttpFields.Mutable headers) {
      super.prepareResponse(headers);
      headers.put(HttpHeader.CONNECTION, "close");
    }
  }
}
