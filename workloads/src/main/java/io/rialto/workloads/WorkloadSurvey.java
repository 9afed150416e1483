package io.rialto.workloads;

import java.io.IOException;
import java.util.Optional;

/**
 * What a look through a whole workload found, before anything is sent.
 *
 * @param firstMalformed one with an amount out of range only if there is no other
 */
public record WorkloadSurvey(
    long wellFormed, long malformed, Optional<MalformedLine> firstMalformed) {

  /** Of no line. */
  public static final WorkloadSurvey EMPTY = new WorkloadSurvey(0, 0, Optional.empty());

  /** Reads the source to its end; does not close it. */
  public static WorkloadSurvey of(WorkloadSource source) throws IOException {
    WorkloadSurvey survey = EMPTY;
    for (WorkloadLine line = source.next(); line != null; line = source.next()) {
      survey = survey.with(line);
    }
    return survey;
  }

  /** This survey with the next line. */
  public WorkloadSurvey with(WorkloadLine line) {
    if (!(line instanceof MalformedLine fault)) {
      return new WorkloadSurvey(wellFormed + 1, malformed, firstMalformed);
    }
    MalformedLine first =
        firstMalformed.filter(known -> !known.isOutOfRange() || fault.isOutOfRange()).orElse(fault);
    return new WorkloadSurvey(wellFormed, malformed + 1, Optional.of(first));
  }
}
