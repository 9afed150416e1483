package io.rialto.node.access.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameAdviceTest {
  @ParameterizedTest
  @CsvSource({"José García, Jose_Garcia", "O’Brien, OBrien", "'@prove-a, b ', a_b", "李明, ann_lee"})
  void aRefusalStatesTheRulesAndSuggestsAName(String typed, String suggested) {
    assertThat(NameAdvice.check(typed).orElseThrow())
        .contains("1 to 64", "without blank or comma")
        .endsWith("such as " + suggested);
  }

  @Test
  void everySuggestionIsValid() {
    Random random = new Random(104);
    for (int round = 0; round < 1_000; round++) {
      int[] points = random.ints(random.nextInt(90), 0, 1 << random.nextInt(6, 17)).toArray();
      String suggested = NameAdvice.suggestion(new String(points, 0, points.length));
      assertThat(NameAdvice.check(suggested)).isEmpty();
      assertThat(suggested).matches("[A-Za-z0-9].*");
    }
  }
}
