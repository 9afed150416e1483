package io.rialto.node.backup;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.backup.Nodes.Node;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Iterator;

/** Fetches from one node what a folder lacks. Used once. */
final class Download {
  private final BackupFolder folder;
  private long bytes;

  private BackupFile file;
  private Path part;
  private OutputStream out;
  private MessageDigest digest;
  private long written;

  Download(BackupFolder folder) {
    this.folder = folder;
  }

  /** The node's log does not go back to where the backup ends. */
  static final class GapException extends IOException {
    private static final long serialVersionUID = 1L;

    GapException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * Writes the files that the folder lacks into it; blocks until all are there.
   *
   * @param after the last entry whose log the folder holds; 0 to begin anew
   * @param least an entry that must be in it
   * @return what was sent
   * @throws IOException with the node's id and words, or if the folder cannot be written
   */
  BackupContents from(Node node, Nodes nodes, long after, long least) throws IOException {
    BackupRequest request =
        BackupRequest.newBuilder()
            .setAfterLogIndex(after)
            .setMinLogIndex(least)
            .addAllHeldFiles(folder.held())
            .build();
    Context.CancellableContext call = Context.current().withCancellation();
    Context outside = call.attach();
    try {
      Iterator<BackupPart> parts = nodes.calls(node.endpoint()).backup(request);
      BackupContents contents = parts.next().getContents();
      folder.setAsideUnrecordedLog(contents);
      while (parts.hasNext()) {
        take(parts.next());
      }
      finishFile();
      return contents;
    } catch (StatusRuntimeException e) {
      String message = node.status().getNodeId() + ": " + Nodes.reason(e);
      throw e.getStatus().getCode() == Status.Code.OUT_OF_RANGE
          ? new GapException(message, e)
          : new IOException(message, e);
    } finally {
      call.detach(outside);
      // Else a call that is given up would go on, and the node would serve no other.
      call.cancel(null);
      if (out != null) {
        out.close();
      }
    }
  }

  private void take(BackupPart part) throws IOException {
    switch (part.getPartCase()) {
      case FILE -> {
        finishFile();
        begin(part.getFile());
      }
      case BYTES -> {
        if (out == null) {
          throw new IOException("a node sent bytes that belong to no file");
        }
        part.getBytes().writeTo(out);
        written += part.getBytes().size();
      }
      case CONTENTS, PART_NOT_SET -> throw new IOException("a node sent parts out of order");
    }
  }

  private void begin(BackupFile next) throws IOException {
    file = next;
    part = folder.begin(next);
    written = 0;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
    out = new DigestOutputStream(Files.newOutputStream(part), digest);
  }

  private void finishFile() throws IOException {
    if (out == null) {
      return;
    }
    out.close();
    out = null;
    boolean same =
        file.getSha256().isEmpty() || file.getSha256().equals(ByteString.copyFrom(digest.digest()));
    if (written != file.getLengthBytes() || !same) {
      throw new IOException(file.getName() + " arrived damaged");
    }
    BackupFolder.finish(part, folder.place(file));
    bytes += written;
  }

  /** Bytes of files that were written. */
  long bytes() {
    return bytes;
  }
}
