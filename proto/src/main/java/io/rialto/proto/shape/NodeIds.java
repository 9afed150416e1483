package io.rialto.proto.shape;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** What nodes are called: n1, n2, …; who takes the place of n1 is n1.2, then n1.3. Any thread. */
public final class NodeIds {
  private static final String GENERATION = "[.][0-9]{1,6}$";

  private NodeIds() {}

  /** An id as it is; n1 of 1. */
  public static String of(String word) {
    return word.matches("[0-9]+") ? "n" + word : word;
  }

  /** The same for all that have had one place: n1 of n1.2. */
  public static String name(String id) {
    return id.replaceFirst(GENERATION, "");
  }

  private static int generation(String id) {
    return name(id).equals(id) ? 1 : Integer.parseInt(id.substring(name(id).length() + 1));
  }

  /** Who comes next in its place: n1.2 of n1. */
  public static String successor(String id) {
    return name(id) + "." + (generation(id) + 1);
  }

  /** Whether a node came later to the same place than another. */
  public static boolean succeeds(String id, String former) {
    return name(id).equals(name(former)) && generation(id) > generation(former);
  }

  /** The number after the highest among these. */
  public static String next(Collection<String> ids) {
    int last =
        ids.stream()
            .map(NodeIds::name)
            .filter(name -> name.matches("n[0-9]{1,6}"))
            .mapToInt(name -> Integer.parseInt(name.substring(1)))
            .max()
            .orElse(0);
    return "n" + (last + 1);
  }

  /**
   * Whom a number or an id means: that node or, if it is gone and no generation is named, the
   * latest in its place.
   */
  public static Optional<String> meant(String word, Collection<String> ids) {
    String id = of(word);
    return ids.contains(id)
        ? Optional.of(id)
        : ids.stream()
            .filter(other -> name(other).equals(id))
            .max(Comparator.comparingInt(NodeIds::generation));
  }
}
