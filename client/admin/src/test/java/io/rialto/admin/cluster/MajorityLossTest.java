package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MajorityLossTest {

  @Test
  void oneOrTwoVotersSurviveNoFailure() {
    assertThat(MajorityLoss.ofSize(1).orElseThrow()).contains("one voter survives no failure");
    assertThat(MajorityLoss.ofSize(2).orElseThrow()).contains("two voters survives no failure");
  }

  @Test
  void anEvenNumberSurvivesNoMoreThanTheOddOneBelow() {
    assertThat(MajorityLoss.ofSize(4).orElseThrow()).contains("than one of 3", "majority is 3");
    assertThat(MajorityLoss.ofSize(6).orElseThrow()).contains("than one of 5", "majority is 4");
    assertThat(List.of(3, 5, 7)).allMatch(voters -> MajorityLoss.ofSize(voters).isEmpty());
  }

  @Test
  void exactlyTheFailureThatTakesTheMajorityIsNamed() throws ClusterException {
    int[] survived = {0, 0, 1, 1, 2, 2, 3};
    for (int voters = 1; voters <= survived.length; voters++) {
      for (int down = 0; down < voters; down++) {
        assertThat(MajorityLoss.without("n" + voters, cluster(voters, down)).isPresent())
            .as("%d voters, %d down", voters, down)
            .isEqualTo(down == survived[voters - 1]);
      }
    }
    assertThat(MajorityLoss.without("n2", cluster(2, 0)).orElseThrow())
        .startsWith("a cluster of two voters survives no failure: without n2 no majority is left");
    assertThat(MajorityLoss.without("n3", cluster(3, 1)).orElseThrow()).startsWith("n1 is down");
  }

  @Test
  void aMemberWithoutAVoteOrOneThatIsDownCostsNothing() throws ClusterException {
    assertThat(MajorityLoss.without("quote-proxy", cluster(2, 0))).isEmpty();
    assertThat(MajorityLoss.without("n1", cluster(3, 1))).isEmpty();
  }

  /** The first {@code down} voters do not run. */
  private static Cluster cluster(int voters, int down) {
    List<String> nodes = IntStream.rangeClosed(1, voters).mapToObj(i -> "n" + i).toList();
    return (Cluster)
        Proxy.newProxyInstance(
            Cluster.class.getClassLoader(),
            new Class<?>[] {Cluster.class},
            (cluster, method, arguments) ->
                switch (method.getName()) {
                  case "nodes" -> nodes;
                  case "isRunning" -> nodes.indexOf((String) arguments[0]) >= down;
                  case "isPaused" -> false;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
