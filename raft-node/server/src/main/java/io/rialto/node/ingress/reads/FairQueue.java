package io.rialto.node.ingress.reads;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Lets callers take turns on a pool's threads, and keeps each caller's reads in order. For each
 * read, the pool gets one task, which runs whichever read is next. So the pool's own queue bounds
 * the reads that wait here. Thread-safe.
 */
final class FairQueue {
  private record Waiting(ReadCaller caller, Runnable read) {}

  private final ThreadPoolExecutor pool;

  /** By the caller's name, in the order of their turns. No line is empty. Guarded by this. */
  private final Map<String, Queue<Waiting>> lines = new LinkedHashMap<>();

  FairQueue(ThreadPoolExecutor pool) {
    this.pool = pool;
  }

  /**
   * Queues a read. It also runs if its caller has left, and must then end at once.
   *
   * @throws RejectedExecutionException if the pool is full or shut down
   */
  synchronized void execute(ReadCaller caller, Runnable read) {
    // The pool is asked first, so that a refused read leaves nothing behind.
    pool.execute(() -> next().run());
    lines.computeIfAbsent(caller.name(), name -> new ArrayDeque<>()).add(new Waiting(caller, read));
  }

  private synchronized Runnable next() {
    String name = lines.keySet().iterator().next();
    Queue<Waiting> line = lines.get(name);
    Waiting first = line.remove();
    if (line.isEmpty()) {
      lines.remove(name);
    } else if (!first.caller().hasLeft()) {
      // An abandoned attempt uses no turn, or its retry would wait a round for each of them.
      lines.remove(name);
      lines.put(name, line);
    }
    return first.read();
  }
}
