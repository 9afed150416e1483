package io.rialto.node.raft.ratis;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.DivisionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads what Ratis reports of a server's role, without the server's lock. Any thread. */
public final class RoleReport {
  private static final Logger LOG = LoggerFactory.getLogger(RoleReport.class);

  private RoleReport() {}

  /** Empty if a leader steps down meanwhile, which fails an assertion on its term in Ratis. */
  public static RoleInfoProto of(DivisionInfo server) {
    try {
      return server.getRoleInfoProto();
    } catch (IllegalStateException e) {
      LOG.debug("the role has changed while it was read", e);
      return RoleInfoProto.getDefaultInstance();
    }
  }
}
