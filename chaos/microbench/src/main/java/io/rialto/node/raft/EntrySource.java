package io.rialto.node.raft;

import io.rialto.proto.log.LogEntry;

/** Makes the log entries of a benchmark. */
interface EntrySource {
  /** What the others need in the log before them. */
  LogEntry first();

  LogEntry next();
}
