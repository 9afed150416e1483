package io.rialto.node.repair;

import com.google.common.base.Splitter;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import io.rialto.node.ops.DataFile;
import io.rialto.node.ops.Reasons;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces this JVM by a new one with the same command line and process id (execv). For the data
 * that is a kill and a start: no thread or open database survives. A supervisor sees nothing, so it
 * works alike under systemd, in a container and without any supervisor.
 */
public final class ProcessRestart implements Restart {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessRestart.class);
  private static final String VARIABLE = "RIALTO_RESTARTED_FOR";
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;
  private static final int STANDARD_ERROR = 2;
  private static final int SIGABRT = 6;

  private static volatile boolean ownsProcess;

  private final Path nativeCode;

  public ProcessRestart(Path dataDirectory) {
    nativeCode = DataFile.NATIVE.in(dataDirectory.toAbsolutePath());
  }

  /** The functions of the C library that a restart needs. */
  interface Posix extends Library {
    int fcntl(int descriptor, int command, Object... argument);

    Pointer signal(int number, Pointer handler);

    int setenv(String name, String value, int overwrite);

    int execv(String program, String[] arguments);
  }

  /** Says that the node is this JVM's main program. An embedded node never restarts its host. */
  public static void allow() {
    ownsProcess = true;
  }

  /**
   * What the previous JVM of this process passed to {@link #now}; empty after an ordinary start.
   */
  @Override
  public Optional<String> purpose() {
    return Optional.ofNullable(System.getenv(VARIABLE));
  }

  /** Returns only if it cannot restart, or if the process is being stopped. */
  @Override
  public synchronized void now(String purpose) {
    if (!ownsProcess) {
      return;
    }
    try {
      System.setProperty("jna.tmpdir", nativeCode.toString());
      Posix posix = Native.load("c", Posix.class);
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String[] arguments = commandLine(java).toArray(String[]::new);
      posix.setenv(VARIABLE, purpose, 1);
      // The first pass is slow, and other threads go on opening sockets.
      closeOnExec(posix);
      closeOnExec(posix);
      // Throws once SIGTERM has arrived, which the new JVM would not know of.
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      // While execv runs, Linux refuses new threads, and RocksDB aborts the process if it gets
      // none. The aborting thread pauses instead, until execv ends it.
      Pointer usual = posix.signal(SIGABRT, NativeLibrary.getInstance("c").getFunction("pause"));
      posix.execv(java, arguments);
      LOG.error("cannot restart {}: errno {}", java, Native.getLastError());
      posix.signal(SIGABRT, usual);
    } catch (IOException | IllegalStateException | LinkageError e) {
      LOG.error("cannot restart this process: {}", Reasons.of(e));
    }
  }

  private static void closeOnExec(Posix posix) throws IOException {
    try (Stream<Path> open = Files.list(Path.of("/dev/fd"))) {
      open.mapToInt(entry -> Integer.parseInt(entry.getFileName().toString()))
          .filter(descriptor -> descriptor > STANDARD_ERROR)
          .forEach(descriptor -> posix.fcntl(descriptor, F_SETFD, FD_CLOEXEC));
    }
  }

  /** On Linux, the JDK reports no arguments of a command line that is longer than a page. */
  private static List<String> commandLine(String java) throws IOException {
    Path linux = Path.of("/proc/self/cmdline");
    if (Files.exists(linux)) {
      byte[] all = Files.readAllBytes(linux);
      return Splitter.on('\0')
          .splitToList(
              new String(
                  all, 0, all.length - 1, Charset.forName(Native.getDefaultStringEncoding())));
    }
    String[] arguments =
        ProcessHandle.current()
            .info()
            .arguments()
            .orElseThrow(() -> new IOException("the system does not tell the command line"));
    return Stream.concat(Stream.of(java), Stream.of(arguments)).toList();
  }
}
