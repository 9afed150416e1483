package io.rialto.chaos.check;

import io.rialto.chaos.audit.AuditLogException;
import java.io.InputStream;
import java.util.List;

/**
 * The part of a check that knows a machine's rules: replies and reads against its audit log. Used
 * once.
 */
interface Replay {

  /** How much was looked at. */
  record Counts(long reads, long events, long quotes, long users) {}

  /** Goes through all of the log. */
  void run(InputStream xml) throws AuditLogException;

  Counts counts();

  /** What could not be checked, in words. */
  default List<String> doubts() {
    return List.of();
  }
}
