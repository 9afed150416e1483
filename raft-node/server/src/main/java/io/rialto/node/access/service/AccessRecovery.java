package io.rialto.node.access.service;

import io.rialto.node.access.Passwords;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.log.RecoverAccess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an administrator who has a password that whoever started this node has chosen: once, when
 * this node leads. Looks at it each time that it runs; one thread.
 */
public final class AccessRecovery implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(AccessRecovery.class);
  private static final String ADMINISTRATOR = "root";

  private enum Progress {
    DUE,
    UNDER_WAY,
    DONE
  }

  private final ReplicatedMachine machine;
  private final Sequencer sequencer;
  private final Passwords passwords;
  private final String password;
  private volatile Progress progress = Progress.DUE;

  /** Throws {@link IllegalArgumentException} if that can be no password. */
  public AccessRecovery(
      ReplicatedMachine machine, Sequencer sequencer, Passwords passwords, String password) {
    this.machine = machine;
    this.sequencer = sequencer;
    this.passwords = passwords;
    this.password = password;
    passwords
        .fault(password)
        .ifPresent(
            fault -> {
              throw new IllegalArgumentException("--recover-access: " + fault);
            });
  }

  @Override
  public void run() {
    if (progress == Progress.DUE && sequencer.leading() && !machine.standing().isOutdated()) {
      progress = Progress.UNDER_WAY;
      passwords
          .matches(password, passwordNow())
          .thenCompose(
              isSet -> isSet ? CompletableFuture.completedFuture("") : passwords.hash(password))
          .whenComplete(this::propose);
    }
  }

  /** Of the administrator, if there is one who can come in. */
  private String passwordNow() {
    try (StateView view = machine.view()) {
      User user = AccessReader.user(view, ADMINISTRATOR);
      boolean comesIn = user != null && user.role() == Role.ADMINISTRATOR && !user.isDisabled();
      return comesIn ? user.password() : "";
    }
  }

  private void propose(String hashed, Throwable failure) {
    if (failure != null) {
      progress = Progress.DUE;
    } else if (hashed.isEmpty()) {
      done();
    } else {
      RecoverAccess order =
          RecoverAccess.newBuilder().setUser(ADMINISTRATOR).setPassword(hashed).build();
      sequencer.accept(
          List.of(
              Operations.order(
                  Caller.NOBODY, operation -> operation.setRecoverAccess(order), new Proposed())));
    }
  }

  private void done() {
    progress = Progress.DONE;
    LOG.warn(
        "{} can log in with the password of --recover-access: start this node without it now",
        ADMINISTRATOR);
  }

  private final class Proposed implements ReplyTo {
    @Override
    public void settled(Result result) {
      done();
    }

    @Override
    public void refused(Refusal refusal) {
      progress = Progress.DUE;
    }
  }
}
