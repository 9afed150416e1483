package io.rialto.workloads.cli;

import io.rialto.workloads.WorkloadLimits;
import io.rialto.workloads.WorkloadLine;
import io.rialto.workloads.WorkloadReader;
import io.rialto.workloads.WorkloadSource;
import io.rialto.workloads.WorkloadSurvey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A workload that can be read only once. Its lines up to the first command are held, so that one
 * without any is refused before anything else is done.
 */
final class PipedWorkload implements WorkloadSource {

  private final WorkloadReader reader;
  private final Deque<WorkloadLine> held = new ArrayDeque<>();

  private PipedWorkload(WorkloadReader reader) {
    this.reader = reader;
  }

  static PipedWorkload open(Path file) throws IOException {
    return new PipedWorkload(WorkloadReader.open(file));
  }

  /** Reads up to the first command, or as many lines as leave no hope of one. */
  WorkloadSurvey survey() throws IOException {
    WorkloadSurvey survey = WorkloadSurvey.EMPTY;
    while (survey.wellFormed() == 0
        && survey.malformed() < WorkloadLimits.LINES_BEFORE_COMMAND_MAX) {
      WorkloadLine line = reader.next();
      if (line == null) {
        break;
      }
      held.addLast(line);
      survey = survey.with(line);
    }
    return survey;
  }

  @Override
  public WorkloadLine next() throws IOException {
    return held.isEmpty() ? reader.next() : held.removeFirst();
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
