package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.OrderlyEnd;
import io.rialto.admin.cluster.ProcessMark;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.helper.Companions;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Starts the console for {@code cluster up}. A cluster without one is still a cluster. */
final class ConsoleStart {

  private final Path directory;
  private final PrintWriter error;

  // Guarded by this, because a shutdown hook may cancel.
  private boolean mayLaunch;
  private Optional<ProcessMark> helper = Optional.empty();

  ConsoleStart(Path directory, boolean isWanted, PrintWriter error) {
    this.directory = directory;
    this.mayLaunch = isWanted;
    this.error = error;
  }

  /** Launches it once, and does not wait. Returns whether that has worked. */
  synchronized boolean launch() {
    if (mayLaunch) {
      mayLaunch = false;
      try {
        helper = Optional.of(Companions.start(directory, Programs.below(Checkout.root())));
      } catch (IOException e) {
        report(e);
      }
    }
    return helper.isPresent();
  }

  /** Launches it if that is still to do, and waits for its page. */
  Optional<String> awaitAddress() throws InterruptedException {
    try {
      return launch() ? Companions.await(directory) : Optional.empty();
    } catch (IOException e) {
      report(e);
      return Optional.empty();
    }
  }

  /** Ends what was launched, since the cluster did not start. */
  synchronized void cancel() {
    mayLaunch = false;
    if (helper.isPresent()) {
      try {
        // It may not have written the file by which it is found.
        OrderlyEnd.of(List.of(helper.get()), error::println);
        Companions.stop(directory);
      } catch (IOException e) {
        error.println("cluster up: the console may still run: " + Reason.of(e));
      }
    }
  }

  private void report(IOException failure) {
    error.println("cluster up: there is no console: " + Reason.of(failure));
  }
}
