package io.rialto.client.cli.roster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.User;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The command line has a copy of the nodes' rule for logins that look alike, because neither module
 * may depend on the other. This module sees both.
 */
class LikenessTest {
  private static final List<String> PRINTABLE =
      IntStream.rangeClosed('!', '~').mapToObj(Character::toString).toList();

  @Test
  void bothAgreeOnEveryPairOfCharacters() {
    assertAgreement(joined(PRINTABLE, PRINTABLE));
  }

  @Test
  void bothAgreeWhereOneReplacementCouldLeadToAnother() {
    List<String> alike = List.of("i", "I", "1", "l", "0", "r", "N", "n", "m", "v", "w");
    List<String> pairs = joined(alike, alike);

    assertAgreement(joined(pairs, pairs));
  }

  private static List<String> joined(List<String> starts, List<String> ends) {
    return starts.stream().flatMap(start -> ends.stream().map(end -> start + end)).toList();
  }

  private static void assertAgreement(List<String> logins) {
    assertThat(logins).allMatch(login -> Logins.likeness(login).equals(User.likeness(login)));
  }
}
