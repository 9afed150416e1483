package io.rialto.node.access.service;

import io.grpc.BindableService;
import io.rialto.node.access.Hashing;
import io.rialto.node.access.PasswordThread;
import io.rialto.node.access.Passwords;
import io.rialto.node.archive.Archive;
import io.rialto.node.cluster.peers.Peers;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.LoginActivityRecorder;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.ingress.reads.StreamedScans;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.transport.Transport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Connects the parts that hash passwords, verify credentials and manage users. */
public final class AccessControl implements AutoCloseable {
  /** How often a node that is to let root in checks whether it leads. */
  private static final int RECOVERY_CHECK_MILLIS = 500;

  private final PasswordThread passwordThread = new PasswordThread();
  private final Hashing hashing = new CallScopedHashing(passwordThread);
  private final LogInCounts logIns = new LogInCounts();
  private final ReplicatedMachine machine;
  private final Transport transport;
  private final Executor callThreads;
  private final Passwords passwords;
  private final LoginActivityRecorder notes;
  private final AccessOperations operations;
  private final Optional<AccessRecovery> recovery;

  public AccessControl(
      Peers peers, Sequencer sequencer, IngressOptions options, Executor callThreads) {
    this.callThreads = callThreads;
    machine = peers.machine();
    transport = options.transport();
    passwords =
        new Passwords(
            new FairHashing(
                new RemotePasswordHashing(peers.leaders(), peers.connections(), hashing)));
    notes = new LoginActivityRecorder(sequencer);
    operations = new AccessOperations(sequencer, machine);
    recovery =
        options
            .recoveryPassword()
            .map(password -> new AccessRecovery(machine, sequencer, passwords, password));
  }

  public Authentication authentication(Refusals refusals) {
    return new Authentication(machine, transport, notes, refusals, callThreads);
  }

  /** Those about users, their logins, invitations and the class list. */
  public List<BindableService> services(
      Reads reads, ReadThreads readThreads, StreamedScans scans, Archive archive) {
    AccessService access = service(reads, scans, archive);
    CurrentState state = new CurrentState(machine, reads, readThreads);
    return List.of(
        access,
        new InvitationService(machine, operations, passwords, state),
        new LoginLinkService(operations, access),
        new RosterService(operations, passwords, state, transport));
  }

  private AccessService service(Reads reads, StreamedScans scans, Archive archive) {
    return new AccessService(
        machine,
        transport,
        passwords,
        new CredentialVerifier(machine, passwords, notes, reads, callThreads),
        operations,
        new AccessReads(machine, scans, archive),
        logIns);
  }

  /** Hashes on this node, also for a leader. */
  public Hashing hashing() {
    return hashing;
  }

  public AccessOperations operations() {
    return operations;
  }

  /** Who came to log in, since the start. Any thread. */
  public LogInCounts logIns() {
    return logIns;
  }

  /** Begins the periodic work, which ends with the timer. */
  public void start(ScheduledExecutorService timer) {
    recovery.ifPresent(
        look ->
            timer.scheduleWithFixedDelay(look, 0, RECOVERY_CHECK_MILLIS, TimeUnit.MILLISECONDS));
  }

  @Override
  public void close() {
    passwordThread.close();
  }
}
