package io.rialto.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class MembersTest {
  private static final List<String> NODES = List.of("n1", "n2");

  private final List<Object> awaited = new ArrayList<>();

  @Test
  void aNodeThatAnotherFaultKillsDuringTheWaitIsLeftToThatFault() throws Exception {
    Members.awaitReadyWhereRunning(neverReady(true, ClusterException::new), NODES);

    assertThat(awaited).containsExactly("n1", "n2");
  }

  @Test
  void aNodeThatAnotherFaultEndsAndRestartsDuringTheWaitIsLeftToThatFault() throws Exception {
    Members.awaitReadyWhereRunning(neverReady(false, ClusterException.MemberEnded::new), NODES);

    assertThat(awaited).containsExactly("n1", "n2");
  }

  @Test
  void aNodeThatRunsMustBecomeReady() {
    assertThatThrownBy(
            () -> Members.awaitReadyWhereRunning(neverReady(false, ClusterException::new), NODES))
        .hasMessage("n1 is not ready");
  }

  private Cluster neverReady(
      boolean isKilledWhileAwaited, Function<String, ClusterException> failure) {
    return (Cluster)
        Proxy.newProxyInstance(
            Cluster.class.getClassLoader(),
            new Class<?>[] {Cluster.class},
            (cluster, method, arguments) ->
                switch (method.getName()) {
                  case "isRunning" -> !(isKilledWhileAwaited && awaited.contains(arguments[0]));
                  case "isPaused" -> false;
                  default -> {
                    awaited.add(arguments[0]);
                    throw failure.apply(arguments[0] + " is not ready");
                  }
                });
  }
}
