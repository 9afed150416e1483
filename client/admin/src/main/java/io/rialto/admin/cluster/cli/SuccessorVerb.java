package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.DistantMembers;
import io.rialto.admin.cluster.MemberChanges;
import io.rialto.admin.cluster.ProcessCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** What the verbs that put a new node in another one's place have in common. */
abstract class SuccessorVerb extends MemberVerb {
  @Mixin private NewcomerByHand byHand;

  private String successor;

  /** Where the new node is to listen, as RAFTHOST:PORT/HOST:PORT; empty for anywhere. */
  abstract Optional<String> address();

  final NewcomerByHand byHand() {
    return byHand;
  }

  @Override
  String next(String id) {
    return "./rialto cluster status" + byHand.words() + " shows " + successor + " in its place";
  }

  @Override
  String actOn(String said, PrintWriter error) throws IOException, InterruptedException {
    if (!byHand.isMeant()) {
      return super.actOn(said, error);
    }
    DistantMembers members = byHand.members(error);
    String id = members.resolve(said);
    successor = members.replace(id, address());
    return id;
  }

  @Override
  final void act(ProcessCluster cluster, String id) throws ClusterException, InterruptedException {
    requireNode(cluster, id);
    successor = new MemberChanges(cluster).replace(id, address());
  }
}
