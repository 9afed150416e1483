package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.Programs;
import io.rialto.admin.helper.Companions;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;

/** Starts the console for {@code cluster up}. A cluster without one is still a cluster. */
final class ConsoleStart {

  private final Path directory;
  private final PrintWriter error;

  // Guarded by this, because a shutdown hook may cancel.
  private boolean mayLaunch;
  private boolean isLaunched;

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
        Companions.start(directory, Programs.below(Checkout.root()));
        isLaunched = true;
      } catch (IOException e) {
        report(e);
      }
    }
    return isLaunched;
  }

  /** Launches it if that is still to do, and waits for its page. */
  Optional<String> awaitAddress() throws InterruptedException {
    if (!launch()) {
      return Optional.empty();
    }
    try {
      Optional<String> address = Companions.await(directory);
      if (address.isEmpty()) {
        error.println(
            "cluster up: the console does not answer yet: see console.log and helper.log in "
                + directory);
      }
      return address;
    } catch (IOException e) {
      report(e);
      return Optional.empty();
    }
  }

  /** Ends what was launched, since the cluster did not start. */
  synchronized void cancel() {
    mayLaunch = false;
    if (isLaunched) {
      try {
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
