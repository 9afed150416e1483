package io.rialto.chaos.bench;

import java.io.IOException;

/** A client of one lock, with its own connection. One thread. */
interface Contender extends AutoCloseable {

  /** Waits until it holds the lock, and returns its fencing token. */
  long acquire() throws IOException;

  void release() throws IOException;

  @Override
  void close();
}
