package io.rialto.node;

import io.rialto.node.raft.Archive;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** The files that a release wrote, by default 9b0dc7b; a README beside them says how. */
public final class ReleasedData {
  private ReleasedData() {}

  public static Path file(String name) throws IOException {
    return file("9b0dc7b", name);
  }

  static Path file(String release, String name) throws IOException {
    try {
      return Path.of(ReleasedData.class.getResource("/released/" + release + "/" + name).toURI());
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
