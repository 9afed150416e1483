package io.rialto.chaos.check;

import io.rialto.machine.plugin.Contract;
import java.util.List;
import java.util.Optional;

/**
 * The gaps in a {@link Coverage} that a user accepts.
 *
 * @param names a method's also stands for its fields and waits, and a field's for what is in it
 * @param isAll whether every gap is accepted, whatever its name
 */
public record AllowedGaps(List<String> names, boolean isAll) {
  public static final AllowedGaps NONE = new AllowedGaps(List.of(), false);

  public AllowedGaps {
    names = names.stream().distinct().toList();
  }

  boolean contains(String gap) {
    return isAll || names.stream().anyMatch(name -> includes(name, gap));
  }

  private static boolean includes(String name, String gap) {
    return gap.equals(name) || gap.startsWith(name + ".");
  }

  /**
   * Finds a misspelt name before a run has spent its time.
   *
   * @param custom the schema of a custom state machine; empty for trading
   * @throws IllegalArgumentException if no gap of that schema can have one of the names
   */
  public void requireKnown(Optional<Contract> custom) {
    List<String> possible = CoverageCount.gapNames(custom);
    for (String name : names) {
      if (possible.stream().noneMatch(gap -> includes(name, gap))) {
        throw new IllegalArgumentException(
            "--allow-gap " + name + " names no gap; there are " + String.join(", ", possible));
      }
    }
  }
}
