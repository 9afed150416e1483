package io.rialto.node.machine.chassis;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** What one place of a log entry asks for. */
public sealed interface Operation
    permits Operation.SessionCommand,
        Operation.RequestCommand,
        Operation.OpenSession,
        Operation.Resolve,
        Operation.EndSession,
        Operation.ByUser,
        Operation.AccessOrder,
        Operation.RequestChange,
        Operation.AccessNote,
        ArchiveNote {

  /**
   * A command within a session: applied exactly once. {@code predecessor} is 0 for a user's first.
   */
  record SessionCommand(
      long session,
      long sequence,
      long lowestUnanswered,
      long predecessor,
      String caller,
      MachineCommand command)
      implements Operation {}

  /** A command outside any session. An empty request id: not protected against being sent twice. */
  record RequestCommand(String requestId, String caller, MachineCommand command)
      implements Operation {}

  /** Opens a session; its id is given by the machine. */
  record OpenSession() implements Operation {}

  /** Settles a sequence: answers with its result, or marks it as never to be applied. */
  record Resolve(long session, long sequence, long lowestUnanswered) implements Operation {}

  /** Ends a session that its client needs no more; only since the fifth form of rows. */
  record EndSession(long session) implements Operation {}

  /**
   * An operation of somebody who is logged in, to be refused if the user has changed since.
   *
   * @param version of the user, as the node saw it that took the operation
   */
  record ByUser(String user, long version, Operation operation) implements Operation {}

  /**
   * An order that is applied once per request id; since storage format 11.
   *
   * @param digest the same for all attempts, although their orders have different salts and secrets
   */
  record RequestChange(String requestId, long digest, AccessOrder order) implements Operation {}

  /** Changes users, log-ins, or who may come in; only since the fifth form of rows. */
  sealed interface AccessOrder extends Operation {

    /** Whom it concerns; empty for all. */
    String user();

    /** What it is called where such changes are listed. */
    AccessEvent.Kind kind();

    /** What it changes, where the kind does not say. It is stored, so its words are format. */
    default String detail() {
      return "";
    }

    /** Its lines in the access log. */
    default List<Line> lines() {
      return List.of(new Line(user(), detail()));
    }

    /** See {@link AccessEvent}. */
    record Line(String user, String detail) {}
  }

  /** What users do for themselves, without a log-in or before they have one. */
  sealed interface OwnOrder extends AccessOrder {}

  /**
   * Somebody has shown a password or a certificate.
   *
   * @param secret the SHA-256 of the log-in's secret, in hex
   */
  record LogIn(String user, long version, String secret, long lifeMillis) implements OwnOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.LOG_IN;
    }
  }

  /** Whoever has the secret needs it no more. */
  record LogOut(String user, String secret) implements OwnOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.LOG_OUT;
    }
  }

  /** The user, of a version that was seen, has shown the old password or a code. */
  record SetPassword(String user, long version, String password) implements OwnOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.PASSWORD;
    }
  }

  /** Somebody makes a trader. */
  record SignUp(String user, String password) implements OwnOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.SIGN_UP;
    }
  }

  /**
   * Makes a user without a password, or changes one.
   *
   * @param role null: a trader, or as it was
   * @param isPremium null: free, or as it was
   * @param isDisabled null: no, or as it was
   */
  record PutUser(String user, boolean isNew, Role role, Boolean isPremium, Boolean isDisabled)
      implements AccessOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.USER;
    }

    @Override
    public String detail() {
      StringJoiner changes = new StringJoiner(", ");
      if (isNew) {
        changes.add("added");
      }
      if (role != null) {
        changes.add("role " + role.name().toLowerCase(Locale.ROOT));
      }
      if (isPremium != null) {
        changes.add(isPremium ? "premium" : "free");
      }
      if (isDisabled != null) {
        changes.add(isDisabled ? "disabled" : "enabled");
      }
      return changes.toString();
    }
  }

  /**
   * Gives a user a code to set a password with.
   *
   * @param code its SHA-256, in hex
   */
  record SetCode(String user, String code, long lifeMillis) implements AccessOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.CODE;
    }
  }

  record SetAccess(boolean isClosed, boolean allowsSignUp) implements AccessOrder {
    @Override
    public String user() {
      return "";
    }

    @Override
    public String detail() {
      return (isClosed ? "authentication enabled" : "authentication disabled")
          + (allowsSignUp ? ", sign-up on" : ", sign-up off");
    }

    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.ACCESS;
    }
  }

  /** Closes the cluster, with an administrator who can come in. */
  record Close(String user, String password) implements AccessOrder {
    @Override
    public String detail() {
      return "authentication enabled";
    }

    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.ACCESS;
    }
  }

  /** Whoever can start a node makes an administrator who can come in; no caller can ask for it. */
  record RecoverAccess(String user, String password) implements AccessOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.RECOVERY;
    }
  }

  /** Changes a user's API keys; since storage format 7. */
  sealed interface KeyOrder extends AccessOrder {
    @Override
    default AccessEvent.Kind kind() {
      return AccessEvent.Kind.USER;
    }
  }

  /**
   * Creates an API key of the caller.
   *
   * @param secret its SHA-256, in hex
   */
  record CreateKey(String user, ApiKey key, String secret) implements KeyOrder {
    @Override
    public String detail() {
      return "API key " + key.name() + " created, scope " + key.scope();
    }
  }

  record RevokeKey(String user, String name) implements KeyOrder {
    @Override
    public String detail() {
      return "API key " + name + " revoked";
    }
  }

  /**
   * Signs up with an invitation; since storage format 7, as are the next two.
   *
   * @param secret its SHA-256, in hex
   */
  record AcceptInvitation(String secret, String user, String password) implements OwnOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.SIGN_UP;
    }

    @Override
    public String detail() {
      return "invitation " + Invitation.idOf(secret);
    }
  }

  record CreateInvitation(String secret, int seats, long lifeMillis, String group)
      implements Setting {
    public CreateInvitation(String secret, int seats, long lifeMillis) {
      this(secret, seats, lifeMillis, "");
    }

    @Override
    public String detail() {
      return "invitation "
          + Invitation.idOf(secret)
          + " created, seats "
          + seats
          + ", valid for "
          + lifeMillis / 1_000
          + " s";
    }
  }

  record RevokeInvitation(String id) implements Setting {
    @Override
    public String detail() {
      return "invitation " + id + " revoked";
    }
  }

  /** Changes the class list or its cards, all or nothing; since storage format 10. */
  sealed interface RosterOrder extends AccessOrder {
    @Override
    default String user() {
      return "";
    }
  }

  /**
   * Creates and changes students, each at most once.
   *
   * @param revision that the class list must have; null for any
   */
  record PutStudents(List<StudentChange> changes, Long revision) implements RosterOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.USER;
    }

    @Override
    public List<Line> lines() {
      return changes.stream()
          .map(
              change ->
                  new Line(change.user(), change.isNew() ? "added, class list" : "class list"))
          .toList();
    }
  }

  record StudentChange(String user, boolean isNew, Student student) {}

  record MakeCards(List<Card> cards, long lifeMillis) implements RosterOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.CODE;
    }

    @Override
    public List<Line> lines() {
      String detail = "card, valid for " + lifeMillis / 1_000 + " s";
      return cards.stream().map(card -> new Line(card.user(), detail)).toList();
    }
  }

  /**
   * A code with which a trader sets a password.
   *
   * @param code its SHA-256, in hex
   */
  record Card(String user, String code) {}

  record RevokeCards(List<String> users) implements RosterOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.USER;
    }

    @Override
    public List<Line> lines() {
      return users.stream().map(user -> new Line(user, "card revoked")).toList();
    }
  }

  /**
   * Sets a password unless the card has ended meanwhile; since storage format 10, as are the next
   * two.
   *
   * @param code its SHA-256, in hex
   */
  record UseCard(String code, SetPassword change) implements OwnOrder {
    @Override
    public String user() {
      return change.user();
    }

    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.PASSWORD;
    }

    @Override
    public String detail() {
      return "card";
    }
  }

  /**
   * Creates a {@link LoginLink} of the caller.
   *
   * @param secret its SHA-256, in hex
   */
  record CreateLink(String user, String secret, long lifeMillis) implements AccessOrder {
    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.USER;
    }

    @Override
    public String detail() {
      return "login link created";
    }
  }

  /**
   * Logs in, and ends the link.
   *
   * @param secret its SHA-256, in hex
   */
  record UseLink(String secret, LogIn logIn) implements OwnOrder {
    @Override
    public String user() {
      return logIn.user();
    }

    @Override
    public AccessEvent.Kind kind() {
      return AccessEvent.Kind.LOG_IN;
    }

    @Override
    public String detail() {
      return "login link";
    }
  }

  /** A setting of the whole cluster; since storage format 6. */
  sealed interface Setting extends AccessOrder {
    @Override
    default String user() {
      return "";
    }

    @Override
    default AccessEvent.Kind kind() {
      return AccessEvent.Kind.ACCESS;
    }
  }

  /** The archive's policy. With an age of 0 archiving stops, and the store is ignored. */
  record SetArchive(ArchiveState.Store store, long afterMillis) implements Setting {
    @Override
    public String detail() {
      return afterMillis == 0
          ? "archive off"
          : "archive to " + store.url() + " after " + afterMillis / 1_000 + " s";
    }
  }

  /** The audit log's retention period, or 0 for none; since storage format 10. */
  record SetRetention(long periodMillis) implements Setting {
    @Override
    public String detail() {
      return periodMillis == 0
          ? "audit retention off"
          : "audit retention " + periodMillis / 1_000 + " s";
    }
  }

  /** Accepts the loss of the missing archive segments in a range; since storage format 7. */
  record DeclareLost(LogRanges.Range range) implements Setting {
    @Override
    public String detail() {
      return "missing archive segments declared lost, within log index " + range;
    }
  }

  /** Changes a {@link Tier}; what is null stays as it was. */
  record SetTier(
      boolean isPremium,
      Long historyMillis,
      Integer commandsPerSecond,
      Integer burst,
      Integer quotesPerMinute)
      implements Setting {
    @Override
    public String detail() {
      return (isPremium ? "premium tier" : "free tier")
          + (historyMillis == null ? "" : ", history " + historyMillis / 1_000 + " s")
          + (commandsPerSecond == null ? "" : ", " + commandsPerSecond + " commands/s")
          + (burst == null ? "" : ", burst " + burst)
          + (quotesPerMinute == null ? "" : ", " + quotesPerMinute + " quotes/min");
    }
  }

  /** What a leader has noticed about log-ins; no caller can ask for it. */
  sealed interface AccessNote extends Operation {}

  /** A log-in that counts was used, for the first time in a while. */
  record LogInUsed(String user, String secret) implements AccessNote {}

  /**
   * Log-ins were refused.
   *
   * @param user empty for names that no user has
   */
  record LogInsRefused(String user, long count) implements AccessNote {}
}
