package io.rialto.node.repair;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import io.rialto.node.process.Reasons;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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
    try (Arena arena = Arena.ofConfined()) {
      execute(purpose, arena);
    } catch (Throwable e) {
      LOG.error("cannot restart this process: {}", Reasons.of(e));
    }
  }

  private static void execute(String purpose, Arena arena) throws Throwable {
    MethodHandle setenv =
        link("setenv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));
    MethodHandle signal = link("signal", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS));
    MethodHandle execv =
        link(
            "execv",
            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS),
            Linker.Option.captureCallState("errno"));
    MethodHandle fcntl =
        link(
            "fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    MemorySegment pause = function("pause");
    MemorySegment callState = arena.allocate(Linker.Option.captureStateLayout());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    MemorySegment program = string(encoded(java), arena);
    MemorySegment arguments = strings(commandLine(java), arena);
    if ((int) setenv.invoke(string(encoded(VARIABLE), arena), string(encoded(purpose), arena), 1)
        != 0) {
      throw new IOException("there is no memory for " + VARIABLE);
    }
    // The first pass is slow, and other threads go on opening sockets.
    closeOnExec(fcntl);
    closeOnExec(fcntl);
    // Throws once SIGTERM has arrived, which the new JVM would not know of.
    Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
    // While execv runs, Linux refuses new threads, and RocksDB aborts the process if it gets
    // none. The aborting thread pauses instead, until execv ends it.
    MemorySegment usual = (MemorySegment) signal.invoke(SIGABRT, pause);
    execv.invoke(callState, program, arguments);
    signal.invoke(SIGABRT, usual);
    long errno = Linker.Option.captureStateLayout().byteOffset(PathElement.groupElement("errno"));
    LOG.error("cannot restart {}: errno {}", java, callState.get(JAVA_INT, errno));
  }

  private static void closeOnExec(MethodHandle fcntl) throws Throwable {
    List<Integer> descriptors;
    try (Stream<Path> open = Files.list(Path.of("/dev/fd"))) {
      descriptors = open.map(entry -> Integer.valueOf(entry.getFileName().toString())).toList();
    }
    for (int descriptor : descriptors) {
      if (descriptor > STANDARD_ERROR) {
        // Fails only for a descriptor that has been closed since.
        fcntl.invoke(descriptor, F_SETFD, FD_CLOEXEC);
      }
    }
  }

  /** On Linux, the JDK reports no arguments of a command line that is longer than a page. */
  private static List<byte[]> commandLine(String java) throws IOException {
    Path linux = Path.of("/proc/self/cmdline");
    if (Files.exists(linux)) {
      // Latin-1 keeps every byte, whatever the locale.
      String all = Files.readString(linux, ISO_8859_1);
      return Splitter.on('\0')
          .splitToStream(all.substring(0, all.length() - 1))
          .map(argument -> argument.getBytes(ISO_8859_1))
          .toList();
    }
    String[] arguments =
        ProcessHandle.current()
            .info()
            .arguments()
            .orElseThrow(() -> new IOException("the system does not tell the command line"));
    return Stream.concat(Stream.of(java), Stream.of(arguments))
        .map(ProcessRestart::encoded)
        .toList();
  }

  /** In the character set in which the JVM reads arguments, variables and the names of files. */
  private static byte[] encoded(String text) {
    return text.getBytes(Charset.forName(System.getProperty("sun.jnu.encoding")));
  }

  private static MemorySegment string(byte[] bytes, Arena arena) {
    return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1));
  }

  /** An arena's memory is zeroed, so the array ends with a null pointer. */
  private static MemorySegment strings(List<byte[]> all, Arena arena) {
    MemorySegment array = arena.allocate(ADDRESS, all.size() + 1L);
    for (int i = 0; i < all.size(); i++) {
      array.setAtIndex(ADDRESS, i, string(all.get(i), arena));
    }
    return array;
  }

  @SuppressWarnings("restricted")
  private static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
    return Linker.nativeLinker().downcallHandle(function(name), type, options);
  }

  private static MemorySegment function(String name) {
    return Linker.nativeLinker().defaultLookup().findOrThrow(name);
  }
}
