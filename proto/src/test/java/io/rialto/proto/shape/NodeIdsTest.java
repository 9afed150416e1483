package io.rialto.proto.shape;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeIdsTest {
  @Test
  void generationsCountAsNumbers() {
    assertThat(NodeIds.successor("n1")).isEqualTo("n1.2");
    assertThat(NodeIds.successor("n1.9")).isEqualTo("n1.10");
    assertThat(List.of("n1", "n1.9", "n1.10", "n11.10"))
        .filteredOn(id -> NodeIds.succeeds(id, "n1.9"))
        .containsExactly("n1.10");
    assertThat(NodeIds.next(List.of("n9", "n10.2", "east"))).isEqualTo("n11");
  }

  @Test
  void aNameMeansItsOwnNodeUntilThatIsGone() {
    assertThat(NodeIds.meant("1", List.of("n1", "n1.2"))).contains("n1");
    assertThat(NodeIds.meant("n1", List.of("n1.10", "n1.9"))).contains("n1.10");
    assertThat(NodeIds.meant("n1.2", List.of("n1.3"))).isEmpty();
  }
}
