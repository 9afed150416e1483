package io.rialto.node.lifecycle;

import com.google.common.io.Closer;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.cluster.join.JoinAddress;
import io.rialto.node.cluster.join.JoinMark;
import io.rialto.node.cluster.join.JoinStart;
import io.rialto.node.cluster.move.OwnAddress;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DiskGuard;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.health.HealthPort;
import io.rialto.node.lifecycle.StartChecks.DivergedException;
import io.rialto.node.lifecycle.StartChecks.RemovedException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.repair.Restart;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.statemachine.TargetFormat;
import io.rialto.node.store.PrivateFiles;
import io.rialto.node.transport.Transport;
import io.rialto.tls.NodeCertificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** A data directory that is known to be this node's, and the cluster to which it belongs. */
public record DataDirectory(
    Path path,
    Identity identity,
    Membership membership,
    Transport transport,
    QuoteSources quotes,
    RestartRepair repair) {

  /** Writes nothing until the options, the cluster to join and the ports have been checked. */
  public static DataDirectory claim(NodeConfig config, Restart restart, Closer resources)
      throws StartException, InterruptedException {
    NodeOptions options = config.options();
    try {
      TargetFormat.warning().ifPresent(LoggerFactory.getLogger(DataDirectory.class)::warn);
      config.application().check(options);
      QuoteSources quotes = QuoteSources.of(options);
      Transport opened = config.openTransport();
      resources.register(() -> opened.certificates().ifPresent(NodeCertificates::stopWatching));
      Path path = options.dataDirectory().toAbsolutePath();
      DirectoryAccess.requirePermissions(path);
      StartChecks.requireRestoredVoters(path, options);
      JoinStart joining = new JoinStart(options, path, opened);
      Optional<JoinRecord> joined = joining.decide();
      Membership membership =
          joined
              .map(JoinRecord::membership)
              .orElseGet(
                  () -> new Membership(options.clusterId(), options.nodeId(), options.members()));
      StartChecks.refuseIfFromBeforeARestore(membership, options);
      OwnAddress.resolve(path, membership, options);
      if (joined.isPresent()) {
        joined.get().requireAddress(options.address(), membership);
      }
      Transport transport = opened.among(membership).within(membership.cluster());
      if (options.moveTo(membership.nodeId()).isPresent()) {
        JoinAddress.requireCertified("--move-to", membership.self(), transport);
      }
      StartChecks.requireFreePorts(membership, options);
      StartChecks.requireProtected(membership, options);

      PrivateFiles.createDirectory(path);
      DiskGuard.requireRoom(options.diskThresholds(), DiskGuard.Disk.of(path));
      boolean mayBeEmpty =
          options.bootstrap()
              || options.rejoins()
              || joined.isPresent()
              || RestartRepair.isRebuilding(path);
      String storedId = joined.isPresent() ? joining.storedId(joined.get()) : membership.nodeId();
      Identity identity = Identity.claim(path, membership.clusterId(), storedId, mayBeEmpty);
      resources.register(DirectoryAccess.lock(path, membership.clusterId()));
      if (joined.isPresent()) {
        identity = joining.store(joined.get(), identity);
        quotes = quotes.withDefaults(joined.get(), path);
      }
      transport.trackMembers(membership, quotes.proxies());

      StartChecks.refuseIfDiverged(path);
      StartChecks.refuseIfRemoved(path);
      StartChecks.setupWarnings(path, membership.self())
          .forEach(LoggerFactory.getLogger(DataDirectory.class)::warn);
      StartChecks.loadDatabase(DataFile.NATIVE.in(path));
      StartChecks.loadIncarnation(path, identity, membership.cluster());
      RestartRepair repair =
          new RestartRepair(
              path, membership, transport, config.repair(), options.diskThresholds(), restart);
      resources.register(repair::close);
      return new DataDirectory(path, identity, membership, transport, quotes, repair);
    } catch (IOException
        | ForeignDirectoryException
        | DivergedException
        | RemovedException
        | RuntimeException e) {
      throw StartException.of(e);
    }
  }

  /** Whether the node has no past here, so that it must get a vote floor before Ratis starts. */
  public boolean isBlank() throws IOException {
    return Identity.isUnused(path)
        || (membership.isNewcomer() && new JoinMark(path).isChangeable());
  }

  /** Holds the Raft port meanwhile, so that a second start of this node fails. */
  public void repairIfDue(HealthPort health) throws IOException, InterruptedException {
    if (!repair.isDue()) {
      return;
    }
    health.busyWith(repair::progress);
    try (ServerSocket port = new ServerSocket()) {
      Member.Address raft = membership.listening().raft();
      port.bind(new InetSocketAddress(raft.host(), raft.port()));
      repair.beforeStart();
    }
  }

  public IngressOptions ingressOptions(Optional<String> recoveryPassword) {
    Member self = membership.listening();
    return new IngressOptions(
        self.id(),
        new InetSocketAddress(self.service().host(), self.service().port()),
        membership.endpoints(),
        NodeClock.SYSTEM,
        () -> identity.life() != 0 ? identity.life() : membership.cluster().restoredIncarnation(),
        transport,
        recoveryPassword,
        path,
        Runtime.getRuntime().maxMemory());
  }
}
