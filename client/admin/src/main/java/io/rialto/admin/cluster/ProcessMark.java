package io.rialto.admin.cluster;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * By what a process is known for ever: its id and when it started. Systems give the ids of ended
 * processes to new ones, so an id alone must never be signalled.
 *
 * <p>Linux reckons start times back from the clock of now, so they move when that is set. There the
 * birth counts, which no clock moves; elsewhere a start time is written down once and holds.
 *
 * @param startedAtMillis 0 if the system does not tell; then only the id counts
 * @param birth which boot of the machine, and how long after it; null where the system does not
 *     tell, and of processes that an earlier version started
 */
@JsonIgnoreProperties(
    value = {"birth", "running"},
    ignoreUnknown = true)
public record ProcessMark(long processId, long startedAtMillis, String birth) {

  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

  /** Where /proc/ID/stat says these, counted from the state on. */
  private static final int STATE = 0;

  private static final int THREADS = 17;
  private static final int TICKS_FROM_BOOT_TO_START = 19;

  /** Signals that Java does not send itself. */
  enum Signal {
    STOP,
    CONT
  }

  /** Of a process whose birth is not known, or stands elsewhere. */
  @JsonCreator
  ProcessMark(
      @JsonProperty("processId") long processId,
      @JsonProperty("startedAtMillis") long startedAtMillis) {
    this(processId, startedAtMillis, null);
  }

  public static ProcessMark of(ProcessHandle process) {
    return new ProcessMark(process.pid(), startedAtMillis(process), birth(process.pid()));
  }

  /** Of an id that may be another process's by now: runs for nobody until it is recognised. */
  static ProcessMark doubtful(long processId) {
    return new ProcessMark(processId, 1);
  }

  ProcessMark withBirth(String newBirth) {
    return new ProcessMark(processId, startedAtMillis, newBirth);
  }

  private static long startedAtMillis(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  /**
   * The same with its birth, where an earlier version has not written that down and the clock may
   * have been set since: a process of this id is taken for this one by its command line.
   */
  ProcessMark recognised(String options) {
    return ProcessHandle.of(processId)
        .filter(process -> birth == null)
        .filter(process -> process.info().commandLine().orElse("").contains(options))
        .map(ProcessMark::of)
        .orElse(this);
  }

  /** The process if it still runs; empty if it ended, also if another has its id now. */
  Optional<ProcessHandle> running() {
    // Alive comes last: of what is buried meanwhile the system tells nothing, not even that it
    // ended.
    return ProcessHandle.of(processId)
        .filter(this::startedWhenThisDid)
        .filter(process -> !isAwaitingBurial())
        .filter(ProcessHandle::isAlive);
  }

  public boolean isRunning() {
    return running().isPresent();
  }

  private boolean startedWhenThisDid(ProcessHandle process) {
    String found = birth == null ? null : birth(processId);
    if (found != null) {
      return found.equals(birth);
    }
    long startedAt = startedAtMillis(process);
    return startedAtMillis == 0
        || startedAt == 0
        || Math.abs(startedAt - startedAtMillis) <= ClusterLimits.START_TIME_TOLERANCE.toMillis();
  }

  /**
   * Whether the process has ended and only its exit code waits to be read: in a container nobody
   * may ever read it. The first thread may have ended while others still hold ports and locks.
   */
  private boolean isAwaitingBurial() {
    String[] fields = fields(processId);
    return fields[STATE].equals("Z")
        && (fields.length <= THREADS || Integer.parseInt(fields[THREADS]) <= 1);
  }

  /** Whether the process was stopped by a signal and not yet continued. */
  boolean isPaused() {
    String state = fields(processId)[STATE];
    return (state.isEmpty() && isRunning() ? stateByPs() : state).startsWith("T");
  }

  /** The state as macOS tells it, which has no {@code /proc}; empty if the process is gone. */
  String stateByPs() {
    try {
      Process ps = new ProcessBuilder("ps", "-o", "state=", "-p", Long.toString(processId)).start();
      return new String(ps.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
    } catch (IOException noPs) {
      return "";
    }
  }

  private static String birth(long processId) {
    String[] fields = fields(processId);
    if (fields.length <= TICKS_FROM_BOOT_TO_START) {
      return null;
    }
    try {
      return Files.readString(BOOT).strip() + "/" + fields[TICKS_FROM_BOOT_TO_START];
    } catch (IOException notTold) {
      return null;
    }
  }

  /** What Linux tells of a process, from its state on; one blank field where it does not. */
  private static String[] fields(long processId) {
    try {
      String status = Files.readString(Path.of("/proc/" + processId + "/stat"));
      return status.substring(status.lastIndexOf(')') + 2).split(" ");
    } catch (IOException notLinux) {
      return new String[] {""};
    }
  }

  /** SIGKILL; returns once the process is gone. Does nothing if it is gone. */
  public void kill() throws ClusterException {
    running().ifPresent(ProcessHandle::destroyForcibly);
    if (!awaitEnd(ClusterLimits.KILL_MAX)) {
      throw new ClusterException(
          "process "
              + processId
              + " does not end within "
              + ClusterLimits.KILL_MAX.toSeconds()
              + " s of SIGKILL");
    }
  }

  /** SIGTERM, also to a paused process; returns at once. */
  void terminate() throws ClusterException {
    Optional<ProcessHandle> process = running();
    if (process.isPresent()) {
      process.get().destroy();
      if (isPaused()) {
        signal(Signal.CONT);
      }
    }
  }

  /** Sends a signal; does nothing if the process is gone. */
  void signal(Signal signal) throws ClusterException {
    if (!isRunning()) {
      return;
    }
    try {
      ProcessBuilder kill = new ProcessBuilder("kill", "-" + signal, Long.toString(processId));
      // In a Turkish locale, Linux's kill does not find CONT among the signals' names.
      kill.environment().put("LC_ALL", "C");
      Process sender = kill.redirectErrorStream(true).start();
      String said = new String(sender.getInputStream().readAllBytes());
      if (sender.waitFor() != 0 && isRunning()) {
        throw new ClusterException("kill -" + signal + " " + processId + ": " + said.strip());
      }
    } catch (IOException e) {
      throw new ClusterException("could not run kill: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while signalling process " + processId, e);
    }
  }

  /** Waits until the process is gone; false if it is not by then. */
  boolean awaitEnd(Duration atMost) throws ClusterException {
    long deadline = System.nanoTime() + atMost.toNanos();
    for (Optional<ProcessHandle> process = running(); process.isPresent(); process = running()) {
      if (System.nanoTime() >= deadline) {
        return false;
      }
      try {
        process.get().onExit().get(ClusterLimits.LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        continue;
      } catch (ExecutionException e) {
        throw new ClusterException("could not wait for process " + processId, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ClusterException("interrupted while process " + processId + " ended", e);
      }
    }
    return true;
  }
}
