package io.rialto.client.console;

import io.rialto.metrics.ConnectionLimit;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.util.IO;

/**
 * Closes connections beyond the limit, on Jetty's accepting thread. Jetty's NetworkConnectionLimit
 * uses the same hook but stops accepting, so callers of every host would hang in the backlog,
 * uncounted.
 */
record ConnectionGate(ConnectionLimit limit) implements SelectorManager.AcceptListener {
  @Override
  public void onAccepting(SelectableChannel channel) {
    String host = ((SocketChannel) channel).socket().getInetAddress().getHostAddress();
    if (!limit.admit(channel, host)) {
      IO.close(channel);
    }
  }

  @Override
  public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
    limit.closed(channel);
  }

  @Override
  public void onClosed(SelectableChannel channel) {
    limit.closed(channel);
  }
}
