package io.rialto.node.ingress.auth;

import io.rialto.node.access.Token;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AccessReader.LoggedIn;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;

/**
 * Who makes a call, by one state, and what this node may answer them itself. What goes into the log
 * is judged there.
 *
 * @param token null if none was shown
 * @param loggedIn null without a log-in that counts
 * @param refusal why nothing is answered; null for who is logged in, and for everybody while the
 *     cluster is open: without a log-in they are administrators
 */
public record Identity(Token token, LoggedIn loggedIn, Refusal refusal) {

  /** Whoever it is: without a state that cannot be known. */
  static final Identity UNKNOWN = refused(null, "this node does not know yet who may come in");

  /**
   * By the state that is viewed.
   *
   * @param token null for none
   */
  static Identity in(StateView view, Token token) {
    if (token == null) {
      return AccessReader.state(view).isClosed()
          ? refused(null, "this cluster is closed")
          : new Identity(null, null, null);
    }
    if (ClusterLife.idIn(view) != token.life()) {
      return refused(token, "the cluster was made anew or restored since that log-in");
    }
    LoggedIn loggedIn =
        AccessReader.loggedIn(
            view, token.user(), token.secretHash(), view.applied().logTimeMillis());
    return loggedIn == null
        ? refused(token, "that log-in is over, or the user has changed since")
        : new Identity(token, loggedIn, null);
  }

  private static Identity refused(Token token, String why) {
    return new Identity(token, null, Refusal.notLoggedIn(why));
  }

  /** The same caller, by another state. */
  public Identity in(StateView view) {
    return in(view, token);
  }

  public Caller caller() {
    return loggedIn == null
        ? Caller.NOBODY
        : new Caller(loggedIn.user().id(), loggedIn.user().version());
  }

  /** Null for whoever has not logged in. */
  Role role() {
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

  /** A backup holds everybody's account and log, and the hashes of passwords. */
  public Refusal mayBackUp() {
    return refusalUnless(isAdministrator(), "take backups");
  }

  Refusal mayAdminister() {
    return refusalUnless(isAdministrator(), "see the users");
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
