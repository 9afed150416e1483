package io.rialto.chaos.demo;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets a demo go on from event to event as its viewers press Enter, and says what to look at.
 * Thread-safe.
 */
public final class Steps {

  private final Optional<InputStream> answers;
  private final Consumer<String> screen;

  private Steps(Optional<InputStream> answers, Consumer<String> screen) {
    this.answers = answers;
    this.screen = screen;
  }

  /** Waits for nobody. */
  public static Steps none() {
    return new Steps(Optional.empty(), words -> {});
  }

  /**
   * Waits for a line before each event.
   *
   * @param answers a line lets the demo go on; at their end it waits no more
   * @param screen is told what comes, and what to look at
   */
  public static Steps of(InputStream answers, Consumer<String> screen) {
    return new Steps(Optional.of(answers), screen);
  }

  boolean waitsForViewer() {
    return answers.isPresent();
  }

  /** Returns when the event may come. */
  synchronized void before(String event, String look) throws IOException {
    if (answers.isEmpty()) {
      return;
    }
    screen.accept("next: " + event + ". Press Enter to go on. " + look);
    int read = answers.get().read();
    while (read >= 0 && read != '\n') {
      read = answers.get().read();
    }
  }
}
