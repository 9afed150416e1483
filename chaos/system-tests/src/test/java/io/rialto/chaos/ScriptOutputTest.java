package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptOutputTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a":null}      | {"b":null}      | /a exists
          {"a":"1"}       | {"a":1}         | /a is STRING
          {"a":1}         | {"a":1.5}       | /a is INTEGER
          {"a":1}         | {"a":null}      | /a is INTEGER
          {"a":[{"b":1}]} | {"a":[{"c":1}]} | /a/*/b exists
          {"code":1}      | {"code":2}      | /code is 1
          {"a":1}         | {"a":1} done    | /a exists
          {"a":1}         | {"a":1} {"b":1} | /a exists
          {"a":1} {}      | {"b":1} {}      | earlier line/a exists
          a,b,c           | a,b             | column 3 is c
          a,b             | a,c,b           | column 2 is b
          """)
  void aBreakIsFound(String old, String newer, String fact) {
    assertThat(new ScriptOutput(0, old).lostIn(new ScriptOutput(0, newer))).contains(fact);
  }

  @Test
  void anotherStatusIsABreak() {
    assertThat(new ScriptOutput(1, "").lostIn(new ScriptOutput(2, ""))).containsExactly("status 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"{\"a\":1} | {\"b\":1,\"a\":2}", "{\"a\":null} | {\"a\":1}", "a,b | a,b,c"})
  void anAdditionPasses(String old, String newer) {
    assertThat(new ScriptOutput(0, old).lostIn(new ScriptOutput(0, newer))).isEmpty();
  }
}
