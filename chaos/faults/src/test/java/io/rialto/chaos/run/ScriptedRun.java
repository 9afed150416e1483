package io.rialto.chaos.run;

import io.rialto.chaos.fault.FaultKind;
import io.rialto.chaos.report.Availability.Lane;
import io.rialto.chaos.report.Availability.LongOutage;
import io.rialto.chaos.report.Availability.Membership;
import io.rialto.chaos.report.Availability.QuorumLoss;
import io.rialto.chaos.report.Availability.Span;
import io.rialto.chaos.report.Availability.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A run of 100 s, told in seconds. Its nodes follow unless a test says otherwise. */
final class ScriptedRun {

  private static final long END_MILLIS = 100_000;

  private final Map<String, NavigableMap<Long, State>> states = new TreeMap<>();
  private final List<Membership> memberships = new ArrayList<>();
  private final List<Strike> strikes = new ArrayList<>();

  ScriptedRun(int voters) {
    voters(0, voters);
  }

  /** From then on, the nodes from n1 to that number vote. */
  ScriptedRun voters(long from, int count) {
    List<String> voters = IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
    voters.forEach(this::statesOf);
    memberships.add(new Membership(from * 1000, voters));
    return this;
  }

  private NavigableMap<Long, State> statesOf(String node) {
    return states.computeIfAbsent(node, unused -> new TreeMap<>(Map.of(0L, State.FOLLOWER)));
  }

  ScriptedRun state(String node, State state, long from, long to) {
    statesOf(node).put(from * 1000, state);
    statesOf(node).putIfAbsent(to * 1000, State.FOLLOWER);
    return this;
  }

  ScriptedRun fault(FaultKind kind, long from, long to, String... nodes) {
    return fault(kind, from, from, to, to, nodes);
  }

  ScriptedRun fault(
      FaultKind kind, long from, long injected, long healing, long healed, String... nodes) {
    strikes.add(
        new Strike(
            kind, List.of(nodes), from * 1000, injected * 1000, healing * 1000, healed * 1000));
    return this;
  }

  ScriptedRun kill(long from, long to, String... nodes) {
    List.of(nodes).forEach(node -> state(node, State.DOWN, from, to));
    return fault(FaultKind.KILL, from, to, nodes);
  }

  List<QuorumLoss> losses() {
    return QuorumLosses.of(lanes(), memberships, strikes, END_MILLIS);
  }

  LongOutage outage(long from, long to) {
    return new OutageCauses(lanes(), losses(), strikes).explain(from * 1000, to * 1000);
  }

  private List<Lane> lanes() {
    List<Lane> lanes = new ArrayList<>();
    states.forEach(
        (node, byStart) -> {
          List<Span> spans = new ArrayList<>();
          byStart.forEach(
              (from, state) -> {
                Long next = byStart.higherKey(from);
                spans.add(new Span(state, 1, from, next == null ? END_MILLIS : next));
              });
          lanes.add(new Lane(node, spans));
        });
    return lanes;
  }
}
