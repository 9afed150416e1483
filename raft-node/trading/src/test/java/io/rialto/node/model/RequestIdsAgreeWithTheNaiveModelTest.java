package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.proto.shape.RequestIds;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Own, dated and almost dated ids, repeated at any age, across outages and the upgrade to 11. */
@Tag("P2")
class RequestIdsAgreeWithTheNaiveModelTest {
  private static final int UPGRADE = 100;
  private static final int ENTRIES = 500;

  private final SideBySide both = new SideBySide(new MachineLimits(2, 10, 60, 100, 0, 1_000));
  private final List<String> ids = new ArrayList<>();
  private long now = 1_790_000_000_000L;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void fromFormat11OnNoIdIsExecutedTwice(long seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    Set<String> executed = new HashSet<>();
    Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
    for (int index = 1; index <= ENTRIES; index++) {
      now += random.nextInt(100) == 0 ? 3_600_000 : random.nextInt(12_000);
      List<String> sent = List.of(id(random), id(random), id(random));
      List<Result> results = both.apply(entry(index, sent)).results();
      for (int place = 0; place < sent.size() && index >= UPGRADE; place++) {
        Result result = results.get(place);
        outcomes.add(result.reply().outcome());
        if (result.reply().outcome() == Outcome.OK && !result.duplicate()) {
          assertThat(executed.add(sent.get(place))).as(sent.get(place)).isTrue();
        }
      }
    }
    both.checkAccounts();
    assertThat(outcomes).contains(Outcome.OK, Outcome.UNKNOWN_OUTCOME);
  }

  private Entry entry(int index, List<String> sent) {
    Command add = new Command(CommandKind.ADD, "alice", "", 1, "", 0);
    return new Entry(
        index,
        1,
        index == 1 ? new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false) : null,
        index == 1 ? 10 : index == UPGRADE ? 11 : 0,
        null,
        "n1",
        now,
        List.of(),
        sent.stream().<Operation>map(id -> new Operation.RequestCommand(id, "", add)).toList());
  }

  private String id(Random random) {
    if (!ids.isEmpty() && random.nextInt(3) > 0) {
      return ids.get(random.nextInt(ids.size()));
    }
    long date = now + (random.nextBoolean() ? 0 : random.nextInt(-900_000, 300_000));
    StringBuilder id = new StringBuilder(RequestIds.dated(date));
    id.replace(22, id.length(), "%032x".formatted(ids.size()));
    switch (random.nextInt(6)) {
      case 0 -> id.setCharAt(random.nextInt(id.length()), (char) random.nextInt(' ', '~'));
      case 1 -> id.deleteCharAt(random.nextInt(id.length()));
      case 2 -> id.replace(0, id.length(), "payment-" + ids.size());
      default -> {}
    }
    ids.add(id.toString());
    return ids.getLast();
  }
}
