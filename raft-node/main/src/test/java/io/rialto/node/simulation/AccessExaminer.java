package io.rialto.node.simulation;

import static io.rialto.node.simulation.Examiner.check;

import io.rialto.node.access.Token;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Role;
import io.rialto.proto.log.LoggedOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Works out from the log alone when each token is revoked, and checks that nothing is accepted
 * afterwards (docs/operating/security.md).
 *
 * <p>Disabling a user, changing a role and enabling authentication take effect at their place in
 * the log. Logout and expiry do so for reads. The log does not name a command's token, so for
 * commands they take effect where a node admits the call; one that was admitted may still execute.
 */
final class AccessExaminer {

  /** Why a token no longer counts. */
  private enum Cause {
    LOGOUT(Happening.REFUSED_AFTER_LOGOUT),
    EXPIRY(Happening.REFUSED_AFTER_EXPIRY),
    DISABLING(Happening.REFUSED_AFTER_DISABLING),
    ROLE_CHANGE(Happening.REFUSED_AFTER_ROLE_CHANGE);

    private final Happening refusal;

    Cause(Happening refusal) {
      this.refusal = refusal;
    }
  }

  private record Revocation(long index, Cause cause) {}

  private record User(Role role, boolean isDisabled) {}

  private static final class Login {
    final String user;
    final long endMillis;

    /** The first one; null while the token counts. */
    Revocation revocation;

    boolean userHasChanged;

    Login(String user, long endMillis) {
      this.user = user;
      this.endMillis = endMillis;
    }
  }

  private final Coverage coverage;
  private final Map<String, User> users = new HashMap<>();

  /** By the hash of their secret. */
  private final Map<String, Login> logins = new HashMap<>();

  private final Map<String, Login> valid = new LinkedHashMap<>();
  private final IdentityHashMap<LoggedOperation, Login> admitted = new IdentityHashMap<>();
  private final Map<Long, Login> executedUnder = new HashMap<>();
  private long enabledIndex = Long.MAX_VALUE;

  AccessExaminer(Coverage coverage) {
    this.coverage = coverage;
  }

  // The nodes.

  /**
   * A node hands an operation to its sequencer.
   *
   * @param token null for none
   * @param knownIndex up to which the node has to know of revocations
   */
  void admitted(LoggedOperation operation, Token token, long knownIndex) {
    if (token != null) {
      checkValid("an operation is admitted", token, knownIndex);
      admitted.put(operation, logins.get(token.secretHash()));
    }
  }

  /** A node answers a read from the state at this index. */
  void read(Token token, long index) {
    if (token == null) {
      check(index < enabledIndex, "a read without a login is answered at %d", index);
    } else {
      checkValid("a read is answered", token, index);
    }
  }

  private void checkValid(String what, Token token, long index) {
    Revocation revocation = logins.get(token.secretHash()).revocation;
    check(
        revocation == null || index < revocation.index(),
        "%s at index %d with a token of %s after %s",
        what,
        index,
        token.user(),
        revocation);
  }

  /** A node refuses a token. */
  void refused(Token token) {
    Revocation revocation = logins.get(token.secretHash()).revocation;
    if (revocation != null) {
      coverage.met(revocation.cause().refusal);
    }
  }

  // The log.

  /** An entry begins. */
  void timePassed(long index, long logTimeMillis) {
    for (Login login : new ArrayList<>(valid.values())) {
      if (login.endMillis < logTimeMillis) {
        revoke(login, index, Cause.EXPIRY);
      }
    }
  }

  /** An operation on users or logins has been applied. */
  void changed(Operation.AccessOrder order, Result result) {
    if (result.reply().outcome() != Outcome.OK) {
      return;
    }
    long index = result.reply().index();
    if (order instanceof Operation.LogIn logIn) {
      check(!users.get(logIn.user()).isDisabled(), "%s logs in while disabled", logIn.user());
      Login login = new Login(logIn.user(), result.reply().logTimeMillis() + logIn.lifeMillis());
      logins.put(logIn.secret(), login);
      valid.put(logIn.secret(), login);
    } else if (order instanceof Operation.LogOut logOut) {
      revoke(logins.get(logOut.secret()), index, Cause.LOGOUT);
    } else if (order instanceof Operation.PutUser put) {
      put(put, index);
    } else if (order instanceof Operation.Close) {
      enabledIndex = Math.min(enabledIndex, index);
    }
  }

  private void put(Operation.PutUser put, long index) {
    User after = new User(put.role(), put.isDisabled());
    User before = users.put(put.user(), after);
    if (before == null || before.equals(after)) {
      return;
    }
    for (Login login : logins.values()) {
      if (login.user.equals(put.user())) {
        login.userHasChanged = true;
        revoke(login, index, after.isDisabled() ? Cause.DISABLING : Cause.ROLE_CHANGE);
      }
    }
  }

  private void revoke(Login login, long index, Cause cause) {
    if (login.revocation == null) {
      login.revocation = new Revocation(index, cause);
      valid.values().remove(login);
    }
  }

  /** A client's operation has been applied: a command, a resolve, or a session's opening. */
  void applied(LoggedOperation logged, Operation operation, Result result) {
    Login login = admitted.get(logged);
    if (result.reply().outcome() == Outcome.NOT_LOGGED_IN) {
      check(
          login == null ? enabledIndex != Long.MAX_VALUE : login.userHasChanged,
          "%s is refused, though its caller has not changed",
          operation);
      coverage.met(login == null ? Happening.ANONYMOUS_REFUSED : Happening.REVOKED_IN_FLIGHT);
    } else if (login == null) {
      check(enabledIndex == Long.MAX_VALUE, "%s is accepted without a login", operation);
    } else {
      check(!login.userHasChanged, "%s is accepted after %s has changed", operation, login.user);
      if (operation instanceof Operation.SessionCommand command) {
        seeCommand(command.command().number(), login, result);
      } else if (operation instanceof Operation.RequestCommand request) {
        seeCommand(request.command().number(), login, result);
      }
    }
  }

  private void seeCommand(long number, Login login, Result result) {
    if (!result.duplicate()) {
      executedUnder.put(number, login);
    } else if (executedUnder.getOrDefault(number, login) != login) {
      coverage.met(Happening.DUPLICATE_AFTER_NEW_LOGIN);
    }
    if (login.revocation != null) {
      coverage.met(Happening.ADMITTED_COMMAND_OUTLIVES_TOKEN);
    }
  }

  /** The tokens that count now, as the operations that would end them. */
  List<Operation.LogOut> possibleLogouts() {
    return valid.entrySet().stream()
        .map(login -> new Operation.LogOut(login.getValue().user, login.getKey()))
        .toList();
  }
}
