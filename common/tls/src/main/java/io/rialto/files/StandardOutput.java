package io.rialto.files;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Objects;

/**
 * Makes a program fail whose output is lost, which {@link System#out} alone would hide. Every main
 * method begins with {@link #watch}, and passes its exit code through {@link #exitCode}. A program
 * that prints without end stops once {@code System.out.checkError()} is true. Thread-safe.
 */
public final class StandardOutput extends FilterOutputStream {

  /** The exit code of a program that has changed something, and could not say so. */
  public static final int DONE_BUT_LOST = 4;

  private static final int LOST = 2;

  private static volatile String note = "";

  private volatile IOException failure;

  StandardOutput(OutputStream out) {
    super(out);
  }

  /** Replaces {@link System#out}; to be called before anything uses that. */
  public static StandardOutput watch() {
    StandardOutput watched = new StandardOutput(new FileOutputStream(FileDescriptor.out));
    System.setOut(new PrintStream(new BufferedOutputStream(watched), true, System.out.charset()));
    return watched;
  }

  /**
   * Records that the program makes a change.
   *
   * @param text what its user must learn even if the output is lost, such as the request id
   */
  public static void noteChange(String text) {
    note = text;
  }

  /**
   * The program's exit code, after a loss has been reported on standard error. A failure keeps its
   * own code. A closed pipe is no loss, because its reader wants no more.
   *
   * @param onlyReads whether the program changes nothing, unless it has {@linkplain #noteChange
   *     said so}
   */
  public int exitCode(int own, boolean onlyReads) {
    System.out.flush();
    return exitCode(own, onlyReads, note, System.err);
  }

  int exitCode(int own, boolean onlyReads, String change, PrintStream error) {
    if (failure == null || isClosedPipe(failure)) {
      return own;
    }
    error.println("standard output cannot be written: " + failure.getMessage());
    boolean isDone = own == 0 && !(onlyReads && change.isEmpty());
    if (isDone) {
      error.println("the work was done, and only its output is lost");
    }
    if (!change.isEmpty() && (isDone || own == DONE_BUT_LOST)) {
      error.println(change);
    }
    if (own != 0) {
      return own;
    }
    return isDone ? DONE_BUT_LOST : LOST;
  }

  /** Java shows EPIPE only as a text in the user's language, so this provokes one to compare. */
  private static boolean isClosedPipe(IOException failure) {
    try {
      Pipe pipe = Pipe.open();
      pipe.source().close();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        sink.write(ByteBuffer.allocate(1));
      }
      return false;
    } catch (IOException closed) {
      return Objects.equals(closed.getMessage(), failure.getMessage());
    }
  }

  @Override
  public void write(int single) throws IOException {
    write(new byte[] {(byte) single}, 0, 1);
  }

  /** Nothing follows a failure, so that the output has no gap in the middle. */
  @Override
  public void write(byte[] source, int offset, int length) throws IOException {
    if (failure != null) {
      throw failure;
    }
    try {
      out.write(source, offset, length);
    } catch (IOException failed) {
      failure = failed;
      throw failed;
    }
  }
}
