package io.rialto.node.backup;

import io.rialto.files.DurableFiles;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The directory that a restore fills with the nodes' data directories. In the end it has all of
 * them or none; in between, and after a crash, a work directory marks it as unfinished.
 */
final class RestoreTarget {
  /** {@code cluster up} knows the name. */
  private static final String WORK = ".restore-";

  /** The jar of a custom state machine, for the nodes' {@code --machine}. */
  private static final String JAR = "machine.jar";

  private final Path data;

  /** The state that the nodes begin with, and the id of their cluster. */
  record Restored(
      StoredReplica state,
      String clusterId,
      boolean hasAuthentication,
      ArchiveState archive,
      Retention retention) {}

  /** Throws unless the directory is empty or absent. A new volume's lost+found does not count. */
  RestoreTarget(Path data) throws IOException {
    this.data = data;
    if (Files.exists(data) && !Files.isDirectory(data)) {
      throw new IOException(data + " is not a directory");
    }
    List<String> names =
        Directories.inside(data).stream()
            .map(file -> file.getFileName().toString())
            .filter(name -> !name.equals("lost+found"))
            .toList();
    if (names.stream().anyMatch(name -> name.startsWith(WORK))) {
      throw new IOException(
          data
              + " is not empty: a restore into it has not finished. If none is running, restore"
              + " again into an empty directory");
    }
    if (!names.isEmpty()) {
      throw new IOException(data + " is not empty");
    }
  }

  /** Blocks until the directories are durable. */
  Restored fill(Restoration restoration, Moment moment) throws IOException {
    List<String> members = restoration.latest().getMembersList();
    NewIncarnation life = NewIncarnation.of(restoration.latest().getClusterId());
    PrivateFiles.createDirectory(data);
    Path work = Files.createTempDirectory(data, WORK, PrivateFiles.DIRECTORY);
    List<Path> made = new ArrayList<>();
    Restored restored;
    try {
      Directories.sync(data);
      restored =
          restoration.at(
              moment,
              work.resolve("replay"),
              state -> {
                keepJar(state, work.resolve(JAR));
                StoredReplica saved = state.save(work.resolve("group"));
                try (StateView view = state.view()) {
                  return new Restored(
                      saved,
                      life.clusterId(),
                      AccessReader.state(view).isClosed(),
                      ArchiveState.in(view),
                      Retention.in(view));
                }
              });
      for (String member : members) {
        made.add(Files.createDirectory(data.resolve(member), PrivateFiles.DIRECTORY));
      }
      life.begin(members, restored.state(), data);
      if (Files.exists(work.resolve(JAR))) {
        made.add(Files.move(work.resolve(JAR), data.resolve(JAR)));
      }
      Directories.sync(data);
    } catch (IOException | RuntimeException e) {
      for (Path directory : made) {
        Directories.deleteFully(directory);
      }
      Directories.deleteFully(work);
      throw e;
    }
    Directories.deleteFully(work);
    // A work directory that came back would mark the restore as unfinished.
    Directories.sync(data);
    return restored;
  }

  private static void keepJar(ReplayedState state, Path file) throws IOException {
    try (StateView view = state.view()) {
      Optional<Code> inForce = StoredCode.in(view);
      if (inForce.isPresent()) {
        DurableFiles.write(file, out -> out.write(inForce.get().bytes()));
      }
    }
  }
}
