package io.rialto.node.backup;

import io.rialto.proto.cluster.BackupTakenRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/** How nodes tell backup folders apart: by host and path, so that a copy is another folder. */
final class FolderName {
  private static final Path LINUX_HOST = Path.of("/proc/sys/kernel/hostname");

  private FolderName() {}

  /** A message to nodes about a folder, which need not exist. */
  static BackupTakenRequest.Builder of(Path folder) throws IOException {
    return BackupTakenRequest.newBuilder()
        .setHost(host())
        .setFolder(folder.toAbsolutePath().normalize().toString());
  }

  /** A bucket is the same place from every host. */
  static BackupTakenRequest.Builder ofBucket(String url) {
    return BackupTakenRequest.newBuilder().setHost("s3").setFolder(url);
  }

  /** Java asks the resolver, which can take seconds and can fail. */
  static String host() throws IOException {
    if (Files.isReadable(LINUX_HOST)) {
      return Files.readAllLines(LINUX_HOST).get(0);
    }
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unresolved) {
      return "localhost";
    }
  }
}
