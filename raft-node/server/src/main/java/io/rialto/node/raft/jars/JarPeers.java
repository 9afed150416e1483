package io.rialto.node.raft.jars;

import io.rialto.node.member.Member;
import io.rialto.proto.cluster.JarReport;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;

/** The other members, as a takeover needs them. Calls block, for a bounded time. */
public interface JarPeers {

  /** The reports of those that answer. */
  Map<Member, JarReport> ask(Collection<Member> members) throws InterruptedException;

  /** The jar that took over at an entry, from a member that reports it. */
  byte[] fetch(Member member, long logIndex) throws IOException;
}
