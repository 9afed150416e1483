package io.rialto.node.ingress;

import io.grpc.BindableService;
import io.rialto.node.access.service.AccessControl;
import io.rialto.node.access.service.ApiKeyService;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.archive.Archive;
import io.rialto.node.archive.ArchiveStores;
import io.rialto.node.archive.service.ArchiveReporter;
import io.rialto.node.archive.service.ArchiveService;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.cluster.peers.ClockProblems;
import io.rialto.node.cluster.peers.FormatRaise;
import io.rialto.node.cluster.peers.LeaderBarrier;
import io.rialto.node.cluster.peers.PeerService;
import io.rialto.node.cluster.peers.Peers;
import io.rialto.node.ingress.policy.CommandGate;
import io.rialto.node.ingress.policy.HeapGate;
import io.rialto.node.ingress.reads.QueryThreads;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.ingress.reads.StreamedScans;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.process.FailStop;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.IncarnationStart;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Responder;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SequencerThread;
import io.rialto.node.sequencer.Stamps;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Connects the parts behind a node's public port, and starts and stops them in order. */
public final class Ingress implements AutoCloseable {
  private final ApplicationAdapter adapter;
  private final PublicPort port;
  private final Peers peers;
  private final AccessControl access;
  private final ScheduledExecutorService refreshThread = Schedulers.daemon("rialto-refresh");
  private final ReadThreads readThreads = new ReadThreads();
  private final QueryThreads queryThreads;
  private final ClockProblems clockProblems;
  private final Responder responder = new Responder();
  private final Sequencer sequencer;
  private final FormatRaise formatRaise;
  private final Archive archive;
  private final TradingService trading;
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * @param stepDown gives the engine's leadership up, because this node's clock is wrong; returns
   *     at once
   * @param failStop ends the node if the sequencer fails: without it nothing would be answered
   * @param added further services for the same port; each method needs a row in the policy table
   */
  public Ingress(
      ReplicatedMachine machine,
      ApplicationAdapter adapter,
      IngressOptions options,
      Runnable stepDown,
      FailStop failStop,
      List<BindableService> added) {
    this.adapter = adapter;
    port = new PublicPort(options);
    peers = Peers.of(machine, options, port.callThreads());
    Leaders leaders = peers.leaders();
    Stamps stamps = new Stamps(options.clock(), peers.clocks().peerClocks(), stepDown);
    sequencer =
        new Sequencer(
            machine,
            adapter.input(),
            adapter.settings(),
            adapter.newEntryCap(),
            responder::deliver,
            leaders,
            stamps,
            new IncarnationStart(new SecureRandom(), options.recoveredFor()),
            options.clock(),
            new SequencerThread(failStop));
    clockProblems = new ClockProblems(machine, sequencer, stamps, peers.clocks(), options.clock());
    peers.keepInformed(sequencer);
    formatRaise = new FormatRaise(peers, sequencer);
    access = new AccessControl(peers, sequencer, options, port.callThreads());

    queryThreads = new QueryThreads(options.clock()::nanos);
    HeapGate heap =
        new HeapGate(machine, adapter.heapShares(), options.heapBytes(), options.clock());
    CommandGate gate =
        new CommandGate(machine, adapter, leaders, port.refusals(), heap, options.clock());
    ArchiveReporter reporter = new ArchiveReporter(sequencer, leaders, peers.connections());
    archive =
        new Archive(
            machine,
            reporter,
            new ArchiveStores(),
            options.dataDirectory(),
            options.recoveredFor().getAsLong());
    Reads reads =
        new Reads(
            machine,
            adapter,
            sequencer,
            new LeaderBarrier(leaders, peers.connections())::next,
            readThreads,
            queryThreads,
            archive);
    StreamedScans scans = new StreamedScans(machine, readThreads);
    trading =
        new TradingService(
            machine,
            adapter,
            gate,
            sequencer,
            responder,
            reads,
            archive,
            readThreads,
            options.clock());

    List<BindableService> services = new ArrayList<>(added);
    services.add(trading);
    services.addAll(access.services(reads, readThreads, scans, archive));
    services.add(new ApiKeyService(machine, access.operations(), reads, readThreads));
    services.add(new ArchiveService(archive, reporter, access.operations(), scans, readThreads));
    services.add(new PeerService(machine, sequencer, leaders, options.clock(), access.hashing()));
    port.serve(
        peers,
        access,
        ApplicationMethods.addTo(services, adapter.methods(reads, sequencer)),
        trading,
        adapter.service());
  }

  /**
   * Serves; health says SERVING from now on unless it is set otherwise.
   *
   * @return the port that was bound
   * @throws IOException if the address cannot be bound
   */
  public int start() throws IOException {
    sequencer.start();
    adapter.start(sequencer, refreshThread);
    access.start(refreshThread);
    trading.start(refreshThread);
    int bound = port.start(refreshThread);
    archive.start();
    peers.clocks().start(refreshThread, sequencer::isBusy, sequencer::clockRead);
    refreshThread.scheduleWithFixedDelay(
        formatRaise, 0, ClockLimits.CLOCK_READ_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    return bound;
  }

  /**
   * Brings the rows of all nodes into the newest form, at one log index. Any thread.
   *
   * @param term in which this node found that nobody is joining
   * @param acceptedDigest of a jar that may have an incompatible schema; empty for none
   * @return completes with that index, or with 0 if they have that form; fails with {@link
   *     RefusedException} if this node does not lead in that term, or if another one could not
   *     follow, or if this node's jar is incompatible
   */
  public CompletableFuture<Long> upgradeRows(long term, String acceptedDigest) {
    // A candidate may not have applied the latest members, and could win before its check ends.
    Optional<Refusal> refusal = peers.leaders().unlessLeading();
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(new RefusedException(refusal.get()));
    }
    return peers.checkUpgrade(acceptedDigest).thenCompose(checked -> sequencer.upgradeRows(term));
  }

  public ApplicationAdapter adapter() {
    return adapter;
  }

  public Sequencer sequencer() {
    return sequencer;
  }

  public PublicPort port() {
    return port;
  }

  public Peers peers() {
    return peers;
  }

  public AccessControl access() {
    return access;
  }

  public FormatRaise formatRaise() {
    return formatRaise;
  }

  public ClockProblems clockProblems() {
    return clockProblems;
  }

  public Archive archive() {
    return archive;
  }

  /**
   * Stops: waiting commands are sent back as UNAVAILABLE, entries in flight are given a while to
   * settle, and all that was answered is sent. To be called before the machine is closed.
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    port.health().enterTerminalState();
    refreshThread.shutdownNow();
    archive.close();
    port.refuseNewCalls();
    sequencer.close();
    adapter.close();
    access.close();
    responder.close();
    trading.endStreams();
    port.close();
    peers.connections().close();
    queryThreads.close();
    readThreads.close();
  }
}
