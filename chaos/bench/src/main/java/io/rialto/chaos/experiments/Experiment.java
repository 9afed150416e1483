package io.rialto.chaos.experiments;

import java.util.Arrays;
import java.util.Optional;

/** What can be run, in this order. */
public enum Experiment {
  ONE_USER('a', "One user's commands with and without a quote cache"),
  RESPONSE_TIMES('b', "Response times of QUOTE and BUY, and where the time goes"),
  CHANGED_PRICES('c', "Response times with a cached quote and after it has expired"),
  COMPONENTS('d', "CPU time and memory of each process"),
  RETRIEVAL('e', "Retrieving quotes with and without hedged requests"),
  BOOKSTORE('f', "The bookstore: response times with and without a cache, and a crash"),
  MEMORY('g', "Memory of each process over a run"),
  AUDIT('h', "Audit logging and dump throughput"),
  QUOTE_WINDOW('i', "The 60-second window: throughput and quote cost by concurrency");

  private final char letter;
  private final String title;

  Experiment(char letter, String title) {
    this.letter = letter;
    this.title = title;
  }

  /** How it is named on the command line, in files and in JSON. */
  public String letter() {
    return String.valueOf(letter);
  }

  String title() {
    return title;
  }

  public static Optional<Experiment> of(String letter) {
    return Arrays.stream(values()).filter(one -> one.letter().equals(letter)).findFirst();
  }
}
