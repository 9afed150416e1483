package io.rialto.chaos.prove;

import io.rialto.workloads.WorkloadCommand;
import io.rialto.workloads.WorkloadLine;
import io.rialto.workloads.WorkloadSource;
import java.io.IOException;

/**
 * The first commands of a workload under numbers that no other run has, so that they are found
 * again among everybody's.
 */
final class NumberedWorkload implements WorkloadSource {

  private final WorkloadSource source;
  private final long firstNumber;
  private final long count;
  private long taken;

  NumberedWorkload(WorkloadSource source, long firstNumber, long count) {
    this.source = source;
    this.firstNumber = firstNumber;
    this.count = count;
  }

  @Override
  public WorkloadLine next() throws IOException {
    WorkloadLine line = taken == count ? null : source.next();
    while (line != null && !isTaken(line)) {
      line = source.next();
    }
    if (line == null) {
      return null;
    }
    WorkloadCommand command = (WorkloadCommand) line;
    long number = firstNumber + taken++;
    return new WorkloadCommand(
        command.place(), number, command.command().toBuilder().setNumber(number).build());
  }

  /** The dump at a workload's end is no command of a user. */
  private static boolean isTaken(WorkloadLine line) {
    return line instanceof WorkloadCommand command && !command.isDumpOfEveryone();
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
