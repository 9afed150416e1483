package io.rialto.admin.cluster;

import java.io.File;
import java.util.Optional;
import java.util.stream.Stream;

/** Names a full disk, on which a process cannot even log why it ends. */
public final class FullDisk {

  /** A process that ends gives back a few blocks. */
  private static final long NEXT_TO_NOTHING_BYTES = 1 << 20;

  private FullDisk() {}

  /** A sentence about the first of these files or folders whose disk is full. */
  public static Optional<String> among(Stream<File> places) {
    return places
        // The size is 0 for a missing file, and on a file system that reports none.
        .filter(
            place -> place.getTotalSpace() > 0 && place.getUsableSpace() < NEXT_TO_NOTHING_BYTES)
        .findFirst()
        .map(place -> "the disk of " + place + " is full: free some space, and start what is down");
  }

  static Optional<String> of(ProcessCluster cluster) {
    return among(
        Stream.concat(
            Stream.of(cluster.directory().toFile()),
            cluster.file().nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.data()))
                .map(File::new)));
  }
}
