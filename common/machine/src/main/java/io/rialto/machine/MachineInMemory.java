package io.rialto.machine;

import com.google.protobuf.Message;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.RuleGuard;
import io.rialto.machine.plugin.RuleLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs a service in a unit test as a node does: with its limits, rollback and callbacks. Each
 * command is a log entry of its own, and time moves only when the test says so.
 *
 * <p>A rule's runtime exception is the cause of the {@link Rejection} that a client would get. What
 * would halt a node is thrown as it is. A request that a node would refuse throws {@link
 * IllegalArgumentException}. Signatures of facts are not checked. One thread.
 */
public final class MachineInMemory {
  private static final long START_MILLIS = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
  private static final long TICK_MILLIS = 1_000;

  private final Set<String> administrators = new HashSet<>();
  private Service service;
  private Contract contract;
  private RevertibleRows rows;
  private long timeMillis = START_MILLIS;
  private long dueMillis;
  private boolean hasChanged;

  /** The service and its rows at one moment. */
  public static final class Backup {
    private final Service service;
    private final RevertibleRows rows;
    private final long timeMillis;

    private Backup(MachineInMemory machine) {
      service = machine.service;
      rows = machine.rows.copyFor(service);
      timeMillis = machine.timeMillis;
    }
  }

  /** Starts a new cluster, in which nobody is an administrator. */
  public MachineInMemory(Service service) {
    use(service, new RevertibleRows(service));
    upgradeFrom(0);
  }

  /** Gives a user that role from now on. */
  public MachineInMemory withAdministrator(String user) {
    administrators.add(user);
    return this;
  }

  /** Executes a command; if it is rejected, it has changed no row. */
  public Message execute(String user, Message command) throws Rejection {
    Contract.Method method = contract.command(typeOf(command));
    Message request = method.parseKnownRequest(command.toByteString());
    beginEntry(timeMillis);
    try {
      Message reply = call(method, () -> service.execute(request, contextOf(user), rows));
      if (rows.changedBytes() > RuleLimits.ENTRY_ROW_BYTES_MAX) {
        throw RuleGuard.entryFull(service);
      }
      hasChanged |= rows.commit();
      return reply;
    } finally {
      endEntry();
    }
  }

  /** Answers a query without waiting. */
  public Message query(String user, Message query) throws Rejection {
    return call(contract.query(typeOf(query)), () -> service.query(query, contextOf(user), rows));
  }

  /** The prefixes that a query would wait for now; none if it would be answered. */
  public List<String> awaits(String user, Message query) throws Rejection {
    Message reply = query(user, query);
    List<String> prefixes = new ArrayList<>();
    call(
        contract.query(typeOf(query)),
        () -> {
          prefixes.addAll(RuleGuard.awaits(service, query, contextOf(user), rows));
          return reply;
        });
    return prefixes;
  }

  /**
   * Lets time pass on an idle cluster: there is an entry each second, at each deadline, and at the
   * end.
   */
  public void advance(long millis) {
    long endMillis = after(millis);
    do {
      long nextMillis = Math.max(dueMillis, timeMillis + RuleLimits.DUE_PAUSE_MILLIS_MIN);
      tick(Math.min(endMillis, Math.min(nextMillis, timeMillis + TICK_MILLIS)));
    } while (timeMillis < endMillis);
  }

  /** Lets time pass without a quorum: there is only one entry, at the end. */
  public void outage(long millis) {
    tick(after(millis));
  }

  /** Puts another jar's service in force. */
  public void upgradeTo(Service next) {
    int from = service.version();
    if (next.version() < from || !new Contract(next).name().equals(contract.name())) {
      throw new IllegalArgumentException(
          "the rows need " + contract.name() + ", version " + from + " or later");
    }
    use(next, rows);
    upgradeFrom(from);
  }

  /** Takes a backup, which can be restored any number of times. */
  public Backup backup() {
    return new Backup(this);
  }

  /** Goes back to a backup's rows and service. The clock does not go back. */
  public void restore(Backup backup) {
    use(backup.service, backup.rows);
    timeMillis = Math.max(timeMillis, backup.timeMillis);
    if (service instanceof ServiceV2 second) {
      second.restored(ownContext(service.version()), rows);
    }
    beginEntry(backup.timeMillis);
    endEntry();
  }

  /** Log time, since 1970. */
  public long timeMillis() {
    return timeMillis;
  }

  /** A copy of the rows. */
  public RowReader rows() {
    return rows.copyFor(service);
  }

  private void use(Service next, RevertibleRows stored) {
    contract = new Contract(next);
    service = next;
    rows = stored.copyFor(next);
  }

  private void upgradeFrom(int from) {
    for (int version = from + 1; version <= service.version(); version++) {
      service.upgrade(ownContext(version), rows);
    }
    tick(timeMillis);
  }

  private long after(long millis) {
    if (millis < 0) {
      throw new IllegalArgumentException("time cannot run backwards: " + millis + " ms");
    }
    return Math.addExact(timeMillis, millis);
  }

  private void tick(long atMillis) {
    long sinceMillis = timeMillis;
    timeMillis = atMillis;
    beginEntry(sinceMillis);
    endEntry();
  }

  private void beginEntry(long sinceMillis) {
    Context context = ownContext(service.version());
    if (service instanceof ServiceV2 second
        && timeMillis - sinceMillis > RuleLimits.ENTRY_GAP_MILLIS_MAX) {
      second.resumed(context, sinceMillis, rows);
    }
    service.timePassed(context, rows);
    hasChanged = rows.commit();
  }

  private void endEntry() {
    rows.rollBack();
    dueMillis =
        service instanceof ServiceV2 second
            ? RuleGuard.nextDueMillis(second, ownContext(service.version()), rows, hasChanged)
            : Long.MAX_VALUE;
    rows.rollBack();
  }

  private String typeOf(Message request) {
    int bytesMax = RuleLimits.requestBytesMax(service);
    if (request.getSerializedSize() > bytesMax) {
      throw new IllegalArgumentException(
          "a request of "
              + request.getSerializedSize()
              + " bytes is over the limit of "
              + bytesMax);
    }
    return request.getDescriptorForType().getFullName();
  }

  private Message call(Contract.Method method, RuleGuard.Rule rule) throws Rejection {
    AtomicReference<Throwable> bug = new AtomicReference<>();
    try {
      return RuleGuard.call(service, method, rule, bug::set);
    } catch (Rejection rejection) {
      throw new Rejection(rejection.reason(), rejection.getMessage(), bug.get());
    } finally {
      if (method.isQuery()) {
        rows.rollBack();
      }
    }
  }

  private Context contextOf(String user) {
    return new Context(timeMillis, user, administrators.contains(user), service.version());
  }

  private Context ownContext(int version) {
    return new Context(timeMillis, "", true, version);
  }
}
