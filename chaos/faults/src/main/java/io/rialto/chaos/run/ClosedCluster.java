package io.rialto.chaos.run;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.LogInFile;
import io.rialto.client.sdk.AccessClient;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.trading.ResultCode;
import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;

/**
 * A cluster in which nobody acts without a log-in. That of the run's clients is kept where verbs
 * look for it, so that the cluster can be looked at meanwhile, and forgotten in the end.
 */
final class ClosedCluster implements Closeable {

  private final LogInFile logIns;

  private ClosedCluster(LogInFile logIns) {
    this.logIns = logIns;
  }

  /** Closes it, and logs in. */
  static ClosedCluster close(ClusterFile cluster) throws IOException {
    String password = UUID.randomUUID().toString();
    ClusterAccess.close(cluster, password);
    try (AccessClient client = AccessClient.connect(cluster.clientOptions())) {
      LogInReply logIn = client.logIn(ClusterAccess.ADMINISTRATOR, password);
      if (logIn.getCode() != ResultCode.OK) {
        throw new IOException("the administrator could not log in: " + logIn.getMessage());
      }
      LogInFile logIns = LogInFile.of(cluster);
      logIns.put(ClusterAccess.ADMINISTRATOR, logIn.getToken());
      return new ClosedCluster(logIns);
    }
  }

  @Override
  public void close() throws IOException {
    logIns.delete();
  }
}
