package io.rialto.node.access.service;

import io.grpc.Context;
import io.rialto.node.access.LoginThrottle;
import io.rialto.node.access.Passwords;
import io.rialto.node.ingress.auth.LoginActivityRecorder;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.LoginLink;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Finds out whether somebody has shown what only one user has. The futures fail with {@link
 * RefusedException} if not: in the same words, after the same time, whether there is such a user or
 * not. Only a leader whose state is current judges: a node that lags would take a new user for
 * unknown and a new password for wrong. Thread-safe.
 */
public final class CredentialVerifier {

  private final ReplicatedMachine machine;
  private final Passwords passwords;
  private final LoginActivityRecorder notes;
  private final Reads reads;
  private final Executor threads;
  private final LoginThrottle wrongTries = new LoginThrottle();

  public CredentialVerifier(
      ReplicatedMachine machine,
      Passwords passwords,
      LoginActivityRecorder notes,
      Reads reads,
      Executor threads) {
    this.machine = machine;
    this.passwords = passwords;
    this.notes = notes;
    this.reads = reads;
    this.threads = threads;
  }

  /**
   * @param address from which the password comes
   */
  CompletableFuture<User> byPassword(String name, String password, String address) {
    return tried(
        name,
        address,
        () -> {
          User user = user(name);
          return passwords
              .matches(password, user == null ? "" : user.password())
              .thenApply(isRight -> isRight && !user.isDisabled() ? user : null);
        });
  }

  /** The same for a code that an administrator gave. */
  CompletableFuture<User> byCode(String name, String code, String address) {
    return tried(name, address, () -> CompletableFuture.completedFuture(userOfCode(name, code)));
  }

  private User userOfCode(String name, String code) {
    try (StateView view = machine.briefView()) {
      User user = AccessReader.userLike(view, name);
      boolean isRight =
          user != null
              && !user.isDisabled()
              && user.code().equals(Passwords.hashOfCode(code))
              && user.hasCode(view.applied().logTimeMillis(), ClusterLife.idIn(view));
      return isRight ? user : null;
    }
  }

  /** The same for the hash of a login link's secret, whose 256 bits need no throttle. */
  CompletableFuture<User> byLink(String secret) {
    return whenCurrent(
        () -> {
          User user = userOfLink(secret);
          if (user != null) {
            return CompletableFuture.completedFuture(user);
          }
          notes.refused("");
          return refused(Refusal.wrongLink());
        });
  }

  private User userOfLink(String secret) {
    try (StateView view = machine.briefView()) {
      return LoginLink.userOf(view, secret, view.applied().logTimeMillis());
    }
  }

  /**
   * The same for a client's certificate.
   *
   * @param name that it holds, which must be exact; empty if none was shown
   */
  CompletableFuture<User> byCertificate(String name) {
    if (name.isEmpty()) {
      return refused(Refusal.noCertificate());
    }
    return whenCurrent(
        () -> {
          User user = user(name);
          return user == null || !user.id().equals(name) || user.isDisabled()
              ? refused(Refusal.noCertificate())
              : CompletableFuture.completedFuture(user);
        });
  }

  private CompletableFuture<User> whenCurrent(Supplier<CompletableFuture<User>> look) {
    return reads
        .afterBarrier()
        .thenComposeAsync(current -> look.get(), Context.current().fixedContextExecutor(threads));
  }

  /** No two users' names differ only in case, so an exact name always finds its own user. */
  private User user(String name) {
    try (StateView view = machine.briefView()) {
      return AccessReader.userLike(view, name);
    }
  }

  private CompletableFuture<User> tried(
      String name, String address, Supplier<CompletableFuture<User>> look) {
    return unlessHeld(
        name,
        address,
        () ->
            whenCurrent(look)
                .thenCompose(
                    // Again, or guesses that were sent together would all be judged.
                    user ->
                        unlessHeld(
                            name,
                            address,
                            () -> user == null ? wrong(name, address) : right(user))));
  }

  private CompletableFuture<User> unlessHeld(
      String name, String address, Supplier<CompletableFuture<User>> goOn) {
    long waitMillis = wrongTries.waitMillis(name, address);
    return waitMillis > 0 ? refused(Refusal.tryLater((int) waitMillis)) : goOn.get();
  }

  private CompletableFuture<User> right(User user) {
    wrongTries.right(user.id());
    return CompletableFuture.completedFuture(user);
  }

  private CompletableFuture<User> wrong(String name, String address) {
    User user = user(name);
    notes.refused(user == null ? "" : user.id());
    long delayMillis = wrongTries.wrong(name, address);
    return CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS))
        .thenCompose(held -> refused(Refusal.wrongPassword()));
  }

  private static CompletableFuture<User> refused(Refusal refusal) {
    return CompletableFuture.failedFuture(new RefusedException(refusal));
  }
}
