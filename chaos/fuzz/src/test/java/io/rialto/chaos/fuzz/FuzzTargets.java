package io.rialto.chaos.fuzz;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.rialto.client.console.machines.AgentReportTarget;
import io.rialto.metrics.HealthPortTarget;
import io.rialto.node.access.TokenTarget;
import io.rialto.node.backup.BackupRecordTarget;
import io.rialto.node.raft.ratis.LogSegmentTarget;
import io.rialto.quoteproxy.legacy.QuoteReplyTarget;
import io.rialto.workloads.WorkloadTarget;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/** The targets by name, and the check of allocation that applies to all of them. */
final class FuzzTargets {
  static final List<String> NAMES =
      List.of(
          "workload",
          "quote-reply",
          "log-segment",
          "backup-record",
          "token",
          "agent-report",
          "health-port");

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private FuzzTargets() {}

  /** Opens a target, which may write files into the given empty directory. */
  static FuzzTarget open(String name, Path directory) throws IOException {
    return switch (name) {
      case "workload" -> new WorkloadTarget();
      case "quote-reply" -> new QuoteReplyTarget();
      case "log-segment" -> new LogSegmentTarget(directory);
      case "backup-record" -> new BackupRecordTarget(directory);
      case "token" -> new TokenTarget();
      case "agent-report" -> new AgentReportTarget();
      case "health-port" -> new HealthPortTarget();
      default -> throw new IllegalArgumentException(name + " is none of the targets " + NAMES);
    };
  }

  /** Like {@link FuzzTarget#accepts}, but also fails if the target allocates too much. */
  static boolean run(FuzzTarget target, byte[] input) throws IOException {
    long bytesMax = target.allocatedBytesMax(input.length);
    long start = THREADS.getCurrentThreadAllocatedBytes();
    boolean isAccepted = target.accepts(input);
    long end = THREADS.getCurrentThreadAllocatedBytes();
    if (end - start > bytesMax) {
      // Loading classes allocates too, but only the first time.
      target.accepts(input);
      long bytes = THREADS.getCurrentThreadAllocatedBytes() - end;
      assertTrue(bytes <= bytesMax, input.length + " bytes of input allocate " + bytes);
    }
    return isAccepted;
  }
}
