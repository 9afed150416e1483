package io.rialto.node;

import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.raft.Archive;
import io.rialto.node.store.Directories;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files that a release wrote, by default 9b0dc7b; a README beside them says how. */
public final class ReleasedData {
  /** Valid in each module that uses the server's test support. */
  public static final Path FOLDER =
      Path.of("../../raft-node/server/src/test/resources/released").toAbsolutePath().normalize();

  private ReleasedData() {}

  /** Ratis' server as released. Maven keeps it beside the other Ratis artifacts. */
  public static Path unpatchedRatis() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.contains("ratis-grpc"))
        .map(entry -> Path.of(entry.replace("ratis-grpc", "ratis-server")))
        .findAny()
        .orElseThrow();
  }

  public static Path file(String name) throws IOException {
    return file("9b0dc7b", name);
  }

  static Path file(String release, String name) throws IOException {
    return FOLDER.resolve(release).resolve(name).toRealPath();
  }

  /** Unpacks an archive into a directory, and returns that directory. */
  public static Path unpack(String name, Path directory) throws IOException {
    Archive.unpack(file(name), directory);
    return directory;
  }

  /** Puts the markers that 0.3.0 wrote into a data directory. */
  public static void unpackMarkers(Path directory) throws IOException {
    Archive.unpack(StoredRelease.FORMAT_8.file("markers.zip"), directory);
  }

  static LiveDirectory live(Path directory) throws IOException {
    return new LiveDirectory(Directories.inside(directory.resolve("live")).get(0));
  }

  public static Code storedJar(Path directory) throws IOException {
    try (StateStore store = StateStore.open(live(directory).current(), StoreOptions.standard())) {
      return StoredCode.in(store.reader()).orElseThrow();
    }
  }
}
