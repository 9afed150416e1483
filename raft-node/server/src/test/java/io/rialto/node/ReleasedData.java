package io.rialto.node;

import io.rialto.node.raft.Archive;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** The files that release 9b0dc7b wrote; a README beside them says how. */
public final class ReleasedData {
  private ReleasedData() {}

  public static Path file(String name) throws IOException {
    try {
      return Path.of(ReleasedData.class.getResource("/released/9b0dc7b/" + name).toURI());
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  /** Unpacks an archive into a directory, and returns that directory. */
  public static Path unpack(String name, Path directory) throws IOException {
    Archive.unpack(file(name), directory);
    return directory;
  }
}
