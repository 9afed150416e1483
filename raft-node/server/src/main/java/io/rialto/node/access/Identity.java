package io.rialto.node.access;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AccessReader.LoggedIn;
import io.rialto.node.machine.chassis.ApiKey;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;

/**
 * Who makes a call, by one state, and what they may do. What goes into the log is judged there
 * again.
 *
 * @param token null if none was shown
 * @param loggedIn null without a log-in that counts
 * @param refusal why nothing is answered; null for who is logged in, and for all but strangers
 *     while the cluster is open: without a log-in they are administrators
 * @param isStranger see {@link io.rialto.node.transport.Origin#isStranger}
 */
public record Identity(Token token, LoggedIn loggedIn, Refusal refusal, boolean isStranger) {

  public static final Refusal NEEDS_LOGIN = Refusal.notLoggedIn("authentication is required");

  /** Why a stranger is refused while authentication is disabled. */
  private static final Refusal NEEDS_CERTIFICATE =
      Refusal.denied(
          "authentication is disabled, so a caller from another host needs a certificate: use"
              + " --tls with a directory that `rialto certs DIR --client NAME` has made");

  /** A caller without a login, at a node whose state is missing or may be outdated. */
  public static final Identity UNKNOWN =
      new Identity(
          null,
          null,
          Refusal.unavailable(
              "this node has not replayed its log yet, and does not know whether authentication is"
                  + " enabled"));

  /** Of a caller who is no stranger, or whose token decides. */
  public Identity(Token token, LoggedIn loggedIn, Refusal refusal) {
    this(token, loggedIn, refusal, false);
  }

  /** Like {@link #UNKNOWN}, for a caller who may be judged again by a later state. */
  public static Identity unknown(boolean isStranger) {
    return new Identity(null, null, UNKNOWN.refusal, isStranger);
  }

  /**
   * By the state that is viewed.
   *
   * @param token null for none
   */
  public static Identity in(StateView view, Token token, boolean isStranger) {
    if (token == null) {
      Refusal refusal =
          AccessReader.state(view).isClosed() ? NEEDS_LOGIN : isStranger ? NEEDS_CERTIFICATE : null;
      return new Identity(null, null, refusal, isStranger);
    }
    if (ClusterLife.idIn(view) != token.life()) {
      return refused(token, "the cluster was recreated or restored since that login");
    }
    LoggedIn loggedIn =
        AccessReader.loggedIn(
            view, token.user(), token.secretHash(), view.applied().logTimeMillis());
    return loggedIn == null
        ? refused(token, "that login or API key has ended, or its user has changed since")
        : new Identity(token, loggedIn, null);
  }

  private static Identity refused(Token token, String why) {
    return new Identity(token, null, Refusal.notLoggedIn(why));
  }

  /** The same caller, by another state. */
  public Identity in(StateView view) {
    return in(view, token, isStranger);
  }

  public Caller caller() {
    return loggedIn == null
        ? Caller.NOBODY
        : new Caller(loggedIn.user().id(), loggedIn.user().version());
  }

  /** Null without a login. */
  public User user() {
    return loggedIn == null ? null : loggedIn.user();
  }

  /** Null unless the caller showed a valid API key. */
  public ApiKey key() {
    return loggedIn == null ? null : loggedIn.logIn().key();
  }

  public boolean isReadOnly() {
    return key() != null && !key().mayTrade();
  }

  /** Why the caller may not send commands or use sessions; null if they may. */
  public Refusal mayWrite() {
    return isReadOnly() ? Refusal.denied("the API key " + key().name() + " is read-only") : refusal;
  }

  /** Null for whoever has not logged in. */
  public Role role() {
    return loggedIn == null ? null : loggedIn.user().role();
  }

  /** Why the account may not be read; null if it may. */
  public Refusal mayRead(String user) {
    return refusalUnless(isAnybody() || role().seesAll() || isUser(user), "read " + user);
  }

  public Refusal mayReadAll() {
    return refusalUnless(isAnybody() || role().seesAll(), "read every account");
  }

  /** The same for an audit log; an empty user means everyone's. */
  public Refusal mayDump(String user) {
    String whose = user.isEmpty() ? "everyone's" : user + "'s";
    return refusalUnless(isAdministrator() || isUser(user), "read " + whose + " audit log");
  }

  public Refusal mayOperate() {
    return refusalUnless(isAnybody() || role().operates(), "give orders to the cluster");
  }

  /** As the state machine will decide when it applies the command. */
  public Refusal mayExecute(Command command) {
    String user = command.getUser();
    if (refusal != null || isReadOnly() || isAdministrator() || isUser(user)) {
      return mayWrite();
    }
    return refusalUnless(
        role().seesAll() && command.getKind() == CommandKind.DISPLAY_SUMMARY,
        user.isEmpty() ? "dump everyone's log" : "act for " + user);
  }

  /** Why a method for administrators may not be called; null if it may. */
  public Refusal mayAdminister(String method) {
    return refusalUnless(isAdministrator(), "call " + method + ": only administrators may");
  }

  /** The same for a query, whose name means nothing to a user who asked for a file or a page. */
  public Refusal mayReadAsAdministrator() {
    return refusalUnless(isAdministrator(), "read this: it needs the role administrator");
  }

  private boolean isAnybody() {
    return loggedIn == null;
  }

  public boolean isAdministrator() {
    return isAnybody() || role() == Role.ADMINISTRATOR;
  }

  private boolean isUser(String user) {
    return loggedIn != null && loggedIn.user().id().equals(user);
  }

  private Refusal refusalUnless(boolean isAllowed, String what) {
    if (refusal != null || isAllowed) {
      return refusal;
    }
    return Refusal.denied(caller().user() + " may not " + what);
  }
}
