package io.rialto.node;

import io.rialto.node.raft.Archive;
import java.io.IOException;
import java.nio.file.Path;

/** The files that a release wrote, by default 9b0dc7b; a README beside them says how. */
public final class ReleasedData {
  private ReleasedData() {}

  public static Path file(String name) throws IOException {
    return file("9b0dc7b", name);
  }

  static Path file(String release, String name) throws IOException {
    return NodeClasses.MODULE
        .resolve("src/test/resources/released/" + release + "/" + name)
        .toRealPath();
  }

  /** Unpacks an archive into a directory, and returns that directory. */
  public static Path unpack(String name, Path directory) throws IOException {
    Archive.unpack(file(name), directory);
    return directory;
  }
}
