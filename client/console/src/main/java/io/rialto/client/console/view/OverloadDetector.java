package io.rialto.client.console.view;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which figures of computers have been above their healthy bound for long enough to matter. A peak
 * of a second is no news. One thread.
 */
final class OverloadDetector {

  /** By computer and figure: for how many beats it has been too much. */
  private Map<String, Integer> beats = new HashMap<>();

  /**
   * Takes the figures of one beat.
   *
   * @param loads by computer
   * @return by computer the names of its figures that are too much, as in {@link HostLoad#shares()}
   */
  Map<String, Set<String>> follow(Map<String, HostLoad> loads) {
    Map<String, Integer> now = new HashMap<>();
    Map<String, Set<String>> over = new LinkedHashMap<>();
    loads.forEach(
        (computer, load) ->
            load.shares()
                .forEach(
                    (figure, share) -> {
                      String name = computer + " " + figure;
                      if (share > ConsoleLimits.HEALTHY_SHARE) {
                        now.put(name, beats.getOrDefault(name, 0) + 1);
                      }
                      if (now.getOrDefault(name, 0) >= ConsoleLimits.PATIENCE_SECONDS) {
                        over.computeIfAbsent(computer, x -> new TreeSet<>()).add(figure);
                      }
                    }));
    beats = now;
    return over;
  }
}
