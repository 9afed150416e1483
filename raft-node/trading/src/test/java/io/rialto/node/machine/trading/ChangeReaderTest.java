package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.trading.ChangeReader.Changed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/**
 * Whoever reads changes now and then, and nothing else, knows the whole state. A failure names its
 * seed; {@code -Drialto.seed} repeats it.
 */
class ChangeReaderTest {
  private static final int EVERYTHING = Integer.MAX_VALUE;

  private final long seed = RandomLog.seed();
  private final Random random = new Random(seed);

  /** Few ends an entry, so that some are due and not done. */
  private final MachineLimits limits = new MachineLimits(10, 64, 1_000, 3, 0, 1_000);

  private final InMemoryState state = new InMemoryState();
  private final Chassis machine = Trading.chassis(state, limits);
  private final TreeMap<String, Summary> accounts = new TreeMap<>();
  private final TreeMap<String, WatchedQuote> quotes = new TreeMap<>();

  @RepeatedTest(30)
  void whoFollowsTheChangesKnowsAllAccountsAndQuotes() {
    long index = 0;
    for (Entry entry : new RandomLog(seed).entries(300)) {
      EntryResult result = machine.apply(entry, false);
      state.write(result.changes());
      if (random.nextInt(3) == 0) {
        follow(ChangeReader.behind(state, index, EVERYTHING).orElseThrow());
        index = entry.index();
        if (!result.moreIsDue()) {
          assertThat(accounts).as("seed %d, entry %d", seed, index).isEqualTo(allAccounts());
        }
        assertThat(List.copyOf(quotes.values()))
            .as("seed %d, entry %d", seed, index)
            .isEqualTo(ChangeReader.quotes(state));
      }
    }
  }

  private void follow(Changed changed) {
    for (String user : changed.users()) {
      Summary summary = AccountReader.summary(state, user);
      if (summary != null) {
        accounts.put(user, summary);
      }
    }
    changed.quotes().forEach(quote -> quotes.put(quote.symbol(), quote));
  }

  private Map<String, Summary> allAccounts() {
    TreeMap<String, Summary> all = new TreeMap<>();
    AccountReader.users(
        state,
        user -> {
          all.put(user, AccountReader.summary(state, user));
          return true;
        });
    return all;
  }

  @Test
  void tooManyEntriesAreNotGoneThrough() {
    for (long index = 1; index <= 3; index++) {
      Command add = new Command(CommandKind.ADD, "user-" + index, "", 100, "", 0);
      Entry entry =
          new Entry(
              index,
              1,
              "n1",
              TradingFloor.START_MILLIS,
              List.of(),
              List.of(new Operation.RequestCommand("", "", add)));
      state.write(machine.apply(entry, false).changes());
    }

    assertThat(ChangeReader.behind(state, 0, 2)).isEmpty();
    assertThat(ChangeReader.behind(state, 1, 2).orElseThrow().users())
        .containsExactly("user-2", "user-3");
    assertThat(ChangeReader.behind(state, 3, 0).orElseThrow().users()).isEmpty();
  }
}
