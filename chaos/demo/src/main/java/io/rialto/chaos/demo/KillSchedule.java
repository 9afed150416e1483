package io.rialto.chaos.demo;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * When leaders are killed, and how far the workload may run ahead of that: evenly spread over the
 * commands, each kill while commands are under way, and the next only when the node is back.
 * Without holding the workload back, a small one would be over before its leader is dead.
 * Thread-safe.
 */
final class KillSchedule {

  private final long commands;
  private final int kills;
  private final boolean stepped;
  private long finished;
  private int called;
  private int confirmed;
  private int killed;
  private int recovered;
  private boolean givenUp;

  /**
   * @param commands to come
   * @param kills how many
   * @param stepped whether each kill waits for a viewer, and then for {@link #confirmKill}
   */
  KillSchedule(long commands, int kills, boolean stepped) {
    this.commands = commands;
    this.kills = kills;
    this.stepped = stepped;
  }

  long commands() {
    return commands;
  }

  /** After so many finished commands a kill, counted from 0, is due. */
  private long dueAfter(int kill) {
    return commands * (kill + 1) / (kills + 1);
  }

  /** Whether the next kill is to be called for now; true once for each. */
  synchronized boolean isKillDue(long finished) {
    this.finished = finished;
    notifyAll();
    boolean due = called < kills && called == recovered && finished > dueAfter(called);
    if (due) {
      called++;
    }
    return due;
  }

  /**
   * Releases the commands that were kept back while the viewer read, and waits until replies flow
   * again. Otherwise an idle leader would die, and the reading time would count as its failover.
   */
  synchronized void confirmKill(Duration waitMax) throws InterruptedException {
    if (!stepped) {
      return;
    }
    long allowedBefore = commandsAllowed();
    confirmed++;
    long awaited = Math.min(allowedBefore + 1, Math.min(commandsAllowed(), commands));
    long deadline = System.nanoTime() + waitMax.toNanos();
    while (finished < awaited && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }

  /** A leader is dead. */
  synchronized void killed() {
    killed++;
  }

  /** The dead leader takes part again. */
  synchronized void recovered() {
    recovered++;
  }

  /** Something went wrong: the workload need not wait for further kills. */
  synchronized void giveUp() {
    givenUp = true;
  }

  /** How many commands may be sent by now. */
  synchronized long commandsAllowed() {
    if (givenUp || killed == kills) {
      return commands;
    }
    long due = dueAfter(killed);
    // While a node is away: up to where the next would be killed. Else half way beyond, so that
    // commands are under way. Half of those are kept back until a viewer confirms the kill.
    int divisor = stepped && confirmed == killed ? 4 : 2;
    return killed > recovered ? due : due + Math.max(2, (dueAfter(killed + 1) - due) / divisor);
  }
}
