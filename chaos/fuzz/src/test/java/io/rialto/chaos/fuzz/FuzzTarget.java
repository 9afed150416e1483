package io.rialto.chaos.fuzz;

import java.io.IOException;
import java.util.List;

/** One parser, with its seeds and the properties that must hold for every input. For one thread. */
public interface FuzzTarget extends AutoCloseable {

  /** Small inputs that the parser accepts. */
  List<byte[]> seeds() throws IOException;

  /**
   * Parses one input and checks the result. Whatever this method throws is a finding.
   *
   * @return false if the parser refused the input with its documented error
   */
  boolean accepts(byte[] input) throws IOException;

  /** The most that {@link #accepts} may allocate for an input of this size, garbage included. */
  default long allocatedBytesMax(int inputBytes) {
    return (1L << 20) + 1_024L * inputBytes;
  }

  @Override
  default void close() {}
}
