package io.rialto.node.backup;

import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.PrivateFiles;
import io.rialto.proto.cluster.Incarnations;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A new life of a cluster: its id is in the cluster's id, from which that of the Raft group
 * follows. So no node of another life is a member, also if the same backup is restored twice.
 */
public record NewIncarnation(long id, String clusterId) {
  private static final Pattern LATER_LIFE = Pattern.compile("-life-[0-9a-z]+$");

  /**
   * Draws one.
   *
   * @param former the cluster's id so far
   */
  public static NewIncarnation of(String former) {
    long id = new SecureRandom().nextLong(1, ClusterLife.ID_MAX);
    String name = LATER_LIFE.matcher(former).replaceFirst("");
    return new NewIncarnation(id, name + "-life-" + Incarnations.text(id));
  }

  /** Makes a data directory for each member, which begins with the same state. */
  public void begin(List<String> members, StoredReplica state, Path data) throws IOException {
    for (String member : members) {
      Path directory = PrivateFiles.createDirectory(data.resolve(member));
      state.copyTo(directory, clusterId);
      new Identity(clusterId, member, UUID.randomUUID(), id, members.stream().sorted().toList())
          .write(directory);
    }
  }
}
