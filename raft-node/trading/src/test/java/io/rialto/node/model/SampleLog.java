package io.rialto.node.model;

import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Operation.ByUser;
import io.rialto.node.machine.chassis.Operation.RequestCommand;
import io.rialto.node.machine.chassis.Operation.SessionCommand;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.AuditEvent.SystemEvent;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A random log of fixed length.
 *
 * @param reached what happens in it: outcomes, accepted commands, firings, expiries, duplicates,
 *     more than an entry settles
 */
public record SampleLog(long seed, List<Entry> entries, Set<String> reached) {
  public static final MachineLimits LIMITS = RandomEntries.LIMITS;

  private static final String NEWEST_FORMAT = "newest format";

  /** A log that began in format 4 has written rows of format 5 too after so many entries. */
  private static final int ENTRIES_BEFORE_RAISE = 150;

  /** A few short logs that together reach every rule, and end in the newest storage format. */
  public static List<SampleLog> ofEveryRule(int entriesEach) {
    Set<String> missing = everything();
    List<SampleLog> chosen = new ArrayList<>();
    for (int neededAtLeast = missing.size() * 2 / 3; !missing.isEmpty(); neededAtLeast /= 2) {
      for (long seed = 1; seed <= 400 && !missing.isEmpty(); seed++) {
        SampleLog log = of(seed, entriesEach, true);
        Set<String> gained = new TreeSet<>(missing);
        gained.retainAll(log.reached());
        if (log.reached.contains(NEWEST_FORMAT) && gained.size() >= Math.max(1, neededAtLeast)) {
          chosen.add(log);
          missing.removeAll(gained);
        }
      }
      if (neededAtLeast == 0) {
        throw new IllegalStateException("no log reaches " + missing);
      }
    }
    return chosen;
  }

  private static Set<String> everything() {
    Set<String> names = new TreeSet<>();
    for (Outcome outcome : EnumSet.complementOf(EnumSet.of(Outcome.RULE_FAILED))) {
      names.add(outcome.name());
    }
    for (CommandKind kind : CommandKind.values()) {
      names.add(kind + " done");
    }
    for (String ended : List.of("BUY", "SELL", "SET_BUY_TRIGGER", "SET_SELL_TRIGGER")) {
      names.add("ended " + ended);
    }
    names.add("duplicate");
    names.add("life");
    names.add("upgrade");
    names.add("more due");
    return names;
  }

  /** The log of a seed. */
  public static SampleLog of(long seed, int count) {
    return of(seed, count, false);
  }

  private static SampleLog of(long seed, int count, boolean raisesFormat) {
    RandomEntries random = new RandomEntries(seed);
    InMemoryState rows = new InMemoryState();
    Chassis machine = Trading.chassis(rows, LIMITS);
    SampleLog log = new SampleLog(seed, new ArrayList<>(), new TreeSet<>());
    while (log.entries.size() < count) {
      Entry entry = random.next();
      boolean bootstraps = log.entries.isEmpty() && entry.life() != null;
      boolean upgrades = log.entries.size() == ENTRIES_BEFORE_RAISE && machine.rowForm() == 5;
      if (raisesFormat && (bootstraps || upgrades)) {
        entry = inNewestFormat(entry);
        log.reached.add(NEWEST_FORMAT);
      }
      if (entry.life() != null) {
        log.reached.add(log.entries.isEmpty() ? "life" : "upgrade");
      }
      log.entries.add(entry);
      EntryResult result = machine.apply(entry, false);
      rows.write(result.changes());
      if (result.moreIsDue()) {
        log.reached.add("more due");
      }
      for (int i = 0; i < result.results().size(); i++) {
        log.count(entry.operations().get(i), result.results().get(i));
        if (result.results().get(i).reply().session() > 0) {
          random.sessionOpened(result.results().get(i).reply().session());
        }
      }
    }
    rows.scan(
        Table.AUDIT,
        new byte[0],
        null,
        (key, block) -> log.countEnds(AuditBlocks.decode(AuditBlock.open(block))));
    return log;
  }

  private static Entry inNewestFormat(Entry entry) {
    return new Entry(
        entry.index(),
        entry.term(),
        entry.life(),
        Chassis.NEWEST_FORM,
        entry.machine(),
        entry.server(),
        entry.stampMillis(),
        entry.facts(),
        entry.operations());
  }

  private void count(Operation operation, Result result) {
    Outcome outcome = result.reply().outcome();
    if (operation instanceof ByUser by) {
      count(by.operation(), result);
      return;
    }
    reached.add(outcome.name());
    if (result.duplicate()) {
      reached.add("duplicate");
    } else if (outcome == Outcome.OK && operation instanceof SessionCommand session) {
      reached.add(((Command) session.command()).kind() + " done");
    } else if (outcome == Outcome.OK && operation instanceof RequestCommand request) {
      reached.add(((Command) request.command()).kind() + " done");
    }
  }

  private boolean countEnds(List<AuditEvent> events) {
    for (AuditEvent event : events) {
      if (event instanceof SystemEvent ended) {
        reached.add("ended " + ended.command());
      }
    }
    return true;
  }
}
