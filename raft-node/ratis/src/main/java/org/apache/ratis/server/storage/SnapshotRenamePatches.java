package org.apache.ratis.server.storage;

import io.rialto.files.DurableFiles;
import io.rialto.ratis.Replaces;
import java.io.File;
import java.io.IOException;
import java.nio.file.CopyOption;

/**
 * Makes a received snapshot's new name durable before Ratis deletes older snapshots and the log.
 */
final class SnapshotRenamePatches {
  private SnapshotRenamePatches() {}

  @Replaces(call = "move", in = "SnapshotManager.rename")
  static void rename(File received, File snapshots, CopyOption[] options) throws IOException {
    DurableFiles.move(received.toPath(), snapshots.toPath());
  }
}
