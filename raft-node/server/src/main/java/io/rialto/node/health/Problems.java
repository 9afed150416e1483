package io.rialto.node.health;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Collects a node's current problems from the parts that detect them. Any thread. */
public final class Problems {
  private final List<Supplier<Optional<Problem>>> sources = new CopyOnWriteArrayList<>();

  /** The source must answer at once, also while the disk hangs or the node starts or stops. */
  public void add(Supplier<Optional<Problem>> source) {
    sources.add(source);
  }

  public List<Problem> current() {
    return sources.stream().flatMap(source -> source.get().stream()).toList();
  }
}
