package io.rialto.quoteproxy;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lines of ASCII over a connection, for a thread that may block. One deadline covers the whole
 * conversation, so a peer that sends or reads slowly cannot keep the thread.
 */
public final class LineChannel implements Closeable {
  private static final int BUFFER_BYTES = 8_192;

  private final AsynchronousSocketChannel channel;
  private final long deadlineNanos;
  private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).flip();

  /** The deadline is by {@link System#nanoTime}. */
  public LineChannel(AsynchronousSocketChannel channel, long deadlineNanos) {
    this.channel = channel;
    this.deadlineNanos = deadlineNanos;
  }

  public void connect(Endpoint endpoint) throws IOException {
    InetSocketAddress address = endpoint.resolve();
    if (address.isUnresolved()) {
      throw new UnknownHostException("unknown host");
    }
    await(channel.connect(address));
  }

  /** Adds the line end. */
  public void writeLine(String line) throws IOException {
    ByteBuffer bytes = StandardCharsets.US_ASCII.encode(line + "\n");
    while (bytes.hasRemaining()) {
      await(channel.write(bytes));
    }
  }

  /** The next line without its end; throws if there is none, or if it is longer. */
  public String readLine(int lengthMax) throws IOException {
    StringBuilder line = new StringBuilder();
    for (byte next = read(); next != '\n'; next = read()) {
      if (line.length() == lengthMax) {
        throw new IOException("a line is longer than " + lengthMax + " bytes");
      }
      line.append((char) Byte.toUnsignedInt(next));
    }
    return line.toString().stripTrailing();
  }

  private byte read() throws IOException {
    while (!received.hasRemaining()) {
      if (await(channel.read(received.clear())) < 0) {
        throw new EOFException("the connection ended early");
      }
      received.flip();
    }
    return received.get();
  }

  private <T> T await(Future<T> step) throws IOException {
    try {
      return step.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("timed out", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("stopping");
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
