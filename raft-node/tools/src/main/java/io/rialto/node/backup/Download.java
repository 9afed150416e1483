package io.rialto.node.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.backup.Sources.Node;
import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.Incarnations;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;

/** Fetches from one node what a folder lacks. Used once. */
final class Download {
  private final Staging staging;
  private long bytes;

  private BackupFile file;
  private Path place;
  private HashingOutputStream out;
  private long written;

  Download(Staging staging) {
    this.staging = staging;
  }

  /** The node did not send the backup; another one may. */
  static final class NodeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    NodeException(Node node, StatusRuntimeException cause) {
      super(node.status().getNodeId() + ": " + Nodes.reason(cause), cause);
      this.code = cause.getStatus().getCode();
    }

    /** {@code OUT_OF_RANGE} if its log does not go back far enough. */
    Status.Code code() {
      return code;
    }
  }

  /**
   * Blocks until all files are staged and durable.
   *
   * @throws NodeException with the node's id and words
   * @throws IOException if a file cannot be written; names it
   */
  BackupContents from(Node node, Sources sources, BackupRequest request) throws IOException {
    Context.CancellableContext call = Context.current().withCancellation();
    Context outside = call.attach();
    try {
      Iterator<BackupPart> parts = sources.backup(node, request);
      BackupContents contents = parts.next().getContents();
      if (!RecordFile.isPlausible(contents)) {
        throw unusable("what it sent describes no backup");
      }
      // Behind a load balancer, another node may answer than the one that gave the status.
      if (!contents.getClusterId().equals(node.status().getClusterId())
          || Incarnations.differ(
              Incarnations.of(contents.getClusterId(), contents.getClusterLife()),
              Incarnations.of(node.status()))) {
        throw Status.ABORTED
            .withDescription("it sent the data of another cluster")
            .asRuntimeException();
      }
      while (parts.hasNext()) {
        take(parts.next());
      }
      finishFile();
      return contents;
    } catch (StatusRuntimeException e) {
      throw new NodeException(node, e);
    } catch (IOException e) {
      // A failed write does not say which file it was to.
      throw e instanceof FileSystemException || place == null
          ? e
          : new IOException(place + ": " + e.getMessage(), e);
    } finally {
      call.detach(outside);
      // Else a call that is given up would go on, and the node would serve no other.
      call.cancel(null);
      if (out != null) {
        out.close();
      }
    }
  }

  static StatusRuntimeException unusable(String why) {
    return Status.DATA_LOSS.withDescription(why).asRuntimeException();
  }

  private void take(BackupPart part) throws IOException {
    switch (part.getPartCase()) {
      case FILE -> {
        finishFile();
        begin(part.getFile());
      }
      case BYTES -> {
        if (out == null) {
          throw unusable("it sent bytes that belong to no file");
        }
        part.getBytes().writeTo(out);
        written += part.getBytes().size();
      }
      case CONTENTS, PART_NOT_SET -> throw unusable("it sent parts out of order");
    }
  }

  private void begin(BackupFile next) throws IOException {
    file = next;
    place = staging.place(next);
    written = 0;
    // Two files of a checkpoint can have the same contents.
    Files.deleteIfExists(place);
    out = new HashingOutputStream(Hashing.sha256(), PrivateFiles.create(place));
  }

  private void finishFile() throws IOException {
    if (out == null) {
      return;
    }
    out.close();
    ByteString hash = ByteString.copyFrom(out.hash().asBytes());
    out = null;
    if (written != file.getLengthBytes()
        || !(file.getSha256().isEmpty() || file.getSha256().equals(hash))) {
      throw unusable(file.getName() + " arrived damaged");
    }
    Directories.sync(place);
    bytes += written;
  }

  /** Bytes of files that were written. */
  long bytes() {
    return bytes;
  }
}
