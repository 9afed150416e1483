package io.rialto.node.backup;

import io.rialto.client.cli.S3Options;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.proto.cluster.BackupTakenRequest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Where a subcommand's backups are: in a folder, or in a bucket with a temporary local copy. */
public final class BackupPlace implements Closeable {
  private final String name;

  /** Null for a folder. */
  private final Mirror mirror;

  /** Asks no store yet. Throws {@link ParameterException} if the address is malformed. */
  public static BackupPlace open(CommandSpec spec, String place, S3Options s3) throws IOException {
    if (!StoreAddress.isUrl(place) && s3.endpoint().isEmpty() && s3.region().isEmpty()) {
      return new BackupPlace(place, null);
    }
    StoreAddress address;
    try {
      address =
          new StoreAddress(StoreAddress.isUrl(place) ? place : "/", s3.endpoint(), s3.region());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    return new BackupPlace(address.url(), new Mirror(address.open(), MirrorDirectory.create()));
  }

  private BackupPlace(String name, Mirror mirror) {
    this.name = name;
    this.mirror = mirror;
  }

  /** For taking a backup, which locks it first. */
  BackupFolder toWrite() {
    return mirror == null ? new BackupFolder(Path.of(name)) : new BackupFolder(mirror);
  }

  /** Of a bucket, blocks until all is fetched. */
  BackupFolder toRead() throws IOException {
    if (mirror != null) {
      mirror.pull();
    }
    return toWrite();
  }

  /** The local directory to read; of a bucket, blocks until all is fetched. */
  public Path fetch() throws IOException {
    return toRead().root();
  }

  /** As nodes know it. */
  BackupTakenRequest.Builder mark() throws IOException {
    return mirror == null ? FolderName.of(Path.of(name)) : FolderName.ofBucket(name);
  }

  /** A message with the bucket's names in place of the copy's paths. */
  public String named(String message) {
    return mirror == null ? message : mirror.named(message);
  }

  @Override
  public void close() throws IOException {
    if (mirror != null) {
      mirror.close();
    }
  }
}
