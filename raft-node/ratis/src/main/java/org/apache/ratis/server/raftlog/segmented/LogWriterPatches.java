package org.apache.ratis.server.raftlog.segmented;

import io.rialto.files.DurableFiles;
import io.rialto.ratis.PatchContext;
import io.rialto.ratis.Replaces;
import io.rialto.ratis.Replaces.CallerField;
import java.io.File;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog.Task;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.FileUtils;

/**
 * Makes each change to the log's files durable before the next one, so that a crash at any point
 * leaves a valid log, and completes no write before its fsync.
 */
final class LogWriterPatches {
  private static final String TRUNCATE = "SegmentedRaftLogWorker$TruncateLog.execute";

  private LogWriterPatches() {}

  @Replaces(call = "writeLogEntry", in = "SegmentedRaftLog.appendEntryImpl")
  static Task queueWrite(
      SegmentedRaftLogWorker writer,
      LogEntryProto entry,
      TransactionContext transaction,
      @CallerField("stateMachine") StateMachine stateMachine) {
    PatchContext.of(stateMachine).queuing(entry);
    Task write = writer.writeLogEntry(entry, transaction);
    PatchContext.of(stateMachine).queued(write.getFuture());
    return write;
  }

  @Replaces(call = "execute", in = "SegmentedRaftLogWorker.run")
  static void execute(
      Task task,
      SegmentedRaftLogWorker writer,
      @CallerField("storage") RaftStorage storage,
      @CallerField("writeTasks") SegmentedRaftLogWorker.WriteLogTasks writes,
      @CallerField("stateMachine") StateMachine stateMachine)
      throws IOException {
    PatchContext.reportingFailure(stateMachine, PatchContext.of(stateMachine)::announceChanges);
    // Ratis ignores the failure of a truncation or a purge.
    PatchContext.reportingFailure(stateMachine, task::execute);
    if (task.getClass().getSimpleName().equals("StartLogSegment")) {
      Path directory = storage.getStorageDir().getCurrentDir().toPath();
      PatchContext.reportingFailure(stateMachine, () -> DurableFiles.sync(directory));
      PatchContext.of(stateMachine).listener().fileStarted();
    }
    // Writes up to this index complete without an fsync, and Ratis' truncation does not lower it.
    writes.updateIndex(writer.getFlushIndex());
  }

  @Replaces(call = "flush", in = "SegmentedRaftLogWorker.flushOutStream")
  static void flush(
      SegmentedRaftLogOutputStream segment,
      @CallerField("lastWrittenIndex") long index,
      @CallerField("stateMachine") StateMachine stateMachine)
      throws IOException {
    long startNanos = System.nanoTime();
    segment.flush();
    PatchContext.of(stateMachine).flushed(System.nanoTime() - startNanos);
    PatchContext.of(stateMachine).listener().synced(index);
  }

  @Replaces(call = "move", in = "SegmentedRaftLogWorker$FinalizeLogSegment.execute")
  static void rename(File from, File to, CopyOption[] options) throws IOException {
    FileUtils.move(from, to, options);
    DurableFiles.sync(to.toPath().getParent());
  }

  @Replaces(
      call = "deleteFile",
      in = {TRUNCATE, "SegmentedRaftLogWorker$PurgeLog.execute"})
  static Path delete(File segment) throws IOException {
    DurableFiles.delete(segment.toPath());
    return segment.toPath();
  }

  /** Reopens a closed segment first: one with fewer entries than its name says is corrupt. */
  @Replaces(call = "truncateFile", in = TRUNCATE)
  static void truncate(File segment, long length) throws IOException {
    File open = asOpen(segment);
    rename(segment, open, new CopyOption[0]);
    FileUtils.truncateFile(open, length);
    DurableFiles.sync(open.toPath());
  }

  @Replaces(call = "move", in = TRUNCATE)
  static void closeTruncated(File segment, File closed, CopyOption[] options) throws IOException {
    rename(asOpen(segment), closed, options);
  }

  private static File asOpen(File segment) {
    return new File(
        segment.getParent(),
        segment.getName().replaceFirst("^log_(\\d+)-\\d+$", "log_inprogress_$1"));
  }

  /** No write is queued at a snapshot install, and a discarded purge would leave a gap on disk. */
  @Replaces(call = "clear", in = "SegmentedRaftLogWorker.syncWithSnapshot")
  static void keepQueuedTasks(DataBlockingQueue<?> queue) {}
}
