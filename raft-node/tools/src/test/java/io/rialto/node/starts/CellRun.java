package io.rialto.node.starts;

import static io.rialto.node.starts.Hosts.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.starts.Cell.Side;
import io.rialto.node.starts.Hosts.Options;
import io.rialto.node.starts.Volumes.Origin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Starts the hosts as a {@link Cell} says, uses what serves, and puts the right directories back.
 */
final class CellRun {
  private final Cell cell;
  private final Volumes volumes;
  private final Hosts hosts;
  private final Path work;
  private final Map<Side, Long> deposited = new HashMap<>();
  private final Map<Path, Set<String>> held = new HashMap<>();
  private String[] clusterId = {};

  CellRun(Cell cell, Volumes volumes, Path work) {
    this.cell = cell;
    this.volumes = volumes;
    this.work = work;
    hosts = volumes.hosts;
  }

  void check() throws IOException {
    try {
      layOut();
      start();
      depositThrough(VOTERS.stream().filter(cell::serves).toList());
      VOTERS.forEach(host -> hosts.awaitSaying(cell.id(host), cell.says(host)));
      VOTERS.forEach(host -> assertThat(hosts.node(cell.id(host)).hasRestarted).isFalse());
      putRight();
      VOTERS.forEach(host -> assertBalance(host, Side.of(cell.contents().wanted)));
      // A node that has run without its volume rebuilds that, perhaps from a snapshot.
      if (cell.contents().found == null
          && cell.options() == Options.BOOTSTRAP
          && cell.count() == 1) {
        held.remove(right("n1"));
      }
    } finally {
      hosts.stopAll();
    }
    for (Map.Entry<Path, Set<String>> before : held.entrySet()) {
      assertThat(Volumes.holdings(before.getKey(), work))
          .as("%s", before.getKey())
          .containsAll(before.getValue());
    }
  }

  private Path right(String host) {
    return work.resolve(host);
  }

  private Path mounted(String host) {
    return cell.hasRightData() ? right(host) : work.resolve("wrong-" + host);
  }

  private void layOut() throws IOException {
    for (String host : VOTERS) {
      remember(volumes.copy(cell.contents().wanted, host, right(host)));
    }
    if (!cell.hasRightData() && cell.contents().found != null) {
      for (String host : cell.affected()) {
        remember(volumes.copy(cell.contents().found, cell.owner(host), mounted(host)));
      }
    }
    if (cell.contents().wanted == Origin.RESTORED) {
      clusterId = new String[] {"--cluster-id=" + volumes.restoredId()};
    }
  }

  private void remember(Path directory) throws IOException {
    held.put(directory, Volumes.holdings(directory, work));
  }

  /** n3 comes first, so that a join is answered. n2 comes last, so that n1 has a chance to win. */
  private void start() {
    for (String host : List.of("n3", "n1", "n2")) {
      if (cell.affected().contains(host)) {
        hosts.start(cell.id(host), mounted(host), cell.options(), clusterId);
      } else {
        hosts.start(host, right(host), Options.CURRENT_MEMBERS, clusterId);
      }
      boolean meetsN3 =
          host.equals("n1") && cell.count() == 1 && cell.says(host).contains("another cluster");
      hosts.awaitSaying(cell.id(host), meetsN3 ? cell.says(host) : ".");
    }
    VOTERS.forEach(host -> hosts.awaitSaying(cell.id(host), cell.says(host)));
  }

  /** If one history had two serving clusters, each would lack the other's deposit. */
  private void depositThrough(List<String> serving) {
    for (String host : serving) {
      hosts.deposit(host, 1);
      deposited.merge(cell.side(host).orElseThrow(), 1L, Long::sum);
    }
    serving.forEach(host -> assertBalance(host, cell.side(host).orElseThrow()));
  }

  private void assertBalance(String host, Side side) {
    assertThat(hosts.cashCents(host))
        .as("the cash through %s, in %s", host, side)
        .isEqualTo(side.cents() + deposited.getOrDefault(side, 0L));
  }

  /** n1 returns first, and meets the cluster that the other two may have. */
  private void putRight() {
    restart(List.of("n1"));
    if (cell.count() == 3 && cell.serves("n3") && !cell.hasRightData()) {
      hosts.awaitSaying("n1", "belongs to another cluster than that of n2 .*, n3");
      depositThrough(List.of("n2", "n3"));
    }
    restart(cell.affected().subList(1, cell.count()));
    hosts.awaitServing(VOTERS);
  }

  private void restart(List<String> some) {
    hosts.stop(some.stream().map(cell::id).toList());
    some.forEach(host -> hosts.start(host, right(host), Options.CURRENT_MEMBERS, clusterId));
  }
}
