package io.rialto.workloads.cli;

import io.rialto.workloads.MalformedLine;
import io.rialto.workloads.WorkloadLine;
import io.rialto.workloads.WorkloadSource;
import java.io.IOException;
import java.util.Optional;

/** A workload that ends with its first malformed line, other than an amount out of range. */
final class StrictWorkload implements WorkloadSource {

  private final WorkloadSource source;
  private MalformedLine stop;

  StrictWorkload(WorkloadSource source) {
    this.source = source;
  }

  /** The line at which it has ended, if it has ended early. */
  Optional<MalformedLine> stop() {
    return Optional.ofNullable(stop);
  }

  @Override
  public WorkloadLine next() throws IOException {
    if (stop != null) {
      return null;
    }
    WorkloadLine line = source.next();
    if (line instanceof MalformedLine malformed && !malformed.isOutOfRange()) {
      stop = malformed;
    }
    return line;
  }

  @Override
  public boolean isReady() {
    return source.isReady();
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
