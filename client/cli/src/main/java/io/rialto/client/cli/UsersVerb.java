package io.rialto.client.cli;

import io.rialto.files.StandardOutput;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.MakeCodeReply;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code users}: for administrators. */
@Command(
    name = "users",
    mixinStandardHelpOptions = true,
    description = "Manages users and their roles (RBAC). Requires the administrator role.",
    subcommands = {
      UsersVerb.Add.class,
      UsersVerb.Change.class,
      UsersVerb.Password.class,
      LoginLinkVerb.class,
      UsersVerb.Listing.class,
      UsersVerb.Log.class
    })
final class UsersVerb implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "missing subcommand: add, change, password, link, list or log");
  }

  /** What {@code add} and {@code change} have in common. */
  abstract static class Put extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Parameters(
        paramLabel = "USER",
        description = "The user name. The user owns the account of the same name.")
    private String name;

    @Option(
        names = "--role",
        paramLabel = "ROLE",
        description =
            "trader (the default for a new user), viewer (reads every account), operator"
                + " (manages the cluster) or administrator.")
    private String role;

    int put(PutUserRequest.Builder request, String done) {
      request.setUser(name);
      if (role != null) {
        request.setRole(roleOf(role));
      }
      return run(
          (client, console) -> {
            AccessReply reply =
                request.getIsNew()
                    ? AccessChanges.addUser(client, request.build())
                    : client.call(AccessGrpc.getPutUserMethod(), request.build());
            return tell(
                console,
                reply.getCode(),
                reply.getMessage(),
                String.format(Locale.ROOT, done, name));
          });
    }

    private Role roleOf(String text) {
      try {
        return Role.valueOf(text.toUpperCase(Locale.ROOT));
      } catch (IllegalArgumentException e) {
        throw new ParameterException(
            spec.commandLine(),
            "'" + text + "' is not a role: use trader, viewer, operator or administrator",
            e);
      }
    }
  }

  @Command(name = "add", description = "Creates a user, who then needs a code to set a password.")
  static final class Add extends Put {

    @Option(names = "--premium", description = "Put the user in the premium tier.")
    private boolean premium;

    @Override
    public Integer call() {
      return put(
          PutUserRequest.newBuilder().setIsNew(true).setIsPremium(premium),
          "%1$s is a user. Next: ./rialto users password %1$s");
    }
  }

  @Command(
      name = "change",
      description =
          "Changes a user's role, tier or status. Settings that are not given stay"
              + " unchanged. A role change or --disable ends the user's logins.",
      footer =
          """

          The last administrator cannot be disabled or given another role (LAST_ADMINISTRATOR). A \
          disabled user's orders and triggers stay open and can fill, until an administrator \
          cancels them or resets the account.

          An operator can transfer leadership, take snapshots, scrub, change membership, see the \
          archive's status, rewind log time, raise the storage format and switch to exchange \
          symbols. Only an administrator can dump the whole audit log, configure the archive and \
          retention, and read the class list.

          Sessions and request ids are visible only to the user who first used them.

          Disabling, a new role and a new password take effect at one log index on all nodes. The \
          user's commands before that index are applied, and those after it get NOT_LOGGED_IN and \
          have no effect. It is different after a logout, or when a token expires or an API key \
          ends: an open stream refuses further commands, within a second of an expiry, but \
          commands that were already admitted may still be applied. A lagging node can answer \
          stale reads and watches until it applies the change.\
          """)
  static final class Change extends Put {

    @ArgGroup(exclusive = true)
    private Tier tier = new Tier();

    @ArgGroup(exclusive = true)
    private Entry entry = new Entry();

    private static final class Tier {
      @Option(names = "--premium", description = "Move the user to the premium tier.")
      private boolean premium;

      @Option(names = "--free", description = "Move the user to the free tier.")
      private boolean free;
    }

    private static final class Entry {
      @Option(
          names = "--disable",
          description = "Prevent the user from logging in, and end the user's logins.")
      private boolean disable;

      @Option(names = "--enable", description = "Allow the user to log in again.")
      private boolean enable;
    }

    @Override
    public Integer call() {
      PutUserRequest.Builder request = PutUserRequest.newBuilder();
      if (tier.premium || tier.free) {
        request.setIsPremium(tier.premium);
      }
      if (entry.disable || entry.enable) {
        request.setIsDisabled(entry.disable);
      }
      return put(request, entry.disable ? "%s may not log in any more" : "%s is changed");
    }
  }

  @Command(
      name = "password",
      description = "Prints a code, valid for one hour, for setting or resetting a password.")
  static final class Password extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Parameters(paramLabel = "USER", description = "The user who needs the code.")
    private String name;

    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            MakeCodeRequest request = MakeCodeRequest.newBuilder().setUser(name).build();
            MakeCodeReply reply = client.call(AccessGrpc.getMakeCodeMethod(), request);
            if (reply.getCode() == ResultCode.OK) {
              StandardOutput.noteChange("the code is lost: run the command again for a new one");
            }
            String next = "./rialto login " + name + " --code " + reply.getPasswordCode();
            return tell(console, reply.getCode(), reply.getMessage(), next);
          });
    }
  }

  @Command(name = "list", description = "Lists all users.")
  @ReadOnly
  static final class Listing extends AccessCall implements Callable<Integer> {
    private static final String LINE = "%-24s %-14s %-8s %-12s %s";

    @Override
    public Integer call() {
      return ask(
          (client, console) -> {
            List<UserEntry> users =
                client.list(AccessGrpc.getListUsersMethod(), ListUsersRequest.getDefaultInstance());
            console.print(
                String.format(
                    Locale.ROOT, LINE, "user", "role", "tier", "may log in", "last seen"));
            users.forEach(user -> console.print(line(user)));
            return ExitCodes.DONE;
          });
    }

    private static String line(UserEntry user) {
      String state = user.getMayLogIn() ? "yes" : "no password";
      return String.format(
          Locale.ROOT,
          LINE,
          user.getUser(),
          user.getRole().name().toLowerCase(Locale.ROOT),
          user.getIsPremium() ? "premium" : "free",
          user.getIsDisabled() ? "disabled" : state,
          user.getLastUsedMillis() == 0 ? "" : Moments.dateTime(user.getLastUsedMillis()));
    }
  }

  @Command(
      name = "log",
      description =
          "Shows the access log. It lists successful and refused logins, changes to users,"
              + " and actions on behalf of other users, oldest first.",
      footer =
          """

          The audit log does not record who acted for a user, but this log does, and it cannot be \
          edited through the service. It also shows resets with --recover-access, and who \
          created, used or revoked invitations, cards, login links and API keys. A call that is \
          refused for lack of rights is in neither log.\
          """)
  @ReadOnly
  static final class Log extends AccessCall implements Callable<Integer> {

    @Option(
        names = "--latest",
        paramLabel = "N",
        defaultValue = "100",
        description = "Show at most the latest N entries; 0 shows all (default: ${DEFAULT-VALUE}).")
    private int latest;

    @Override
    public Integer call() {
      ReadLogRequest request = ReadLogRequest.newBuilder().setLatest(latest).build();
      return ask(
          (client, console) -> {
            client
                .list(AccessGrpc.getReadLogMethod(), request)
                .forEach(event -> console.print(line(event)));
            return ExitCodes.DONE;
          });
    }

    private static String line(AccessEvent event) {
      String actor = event.getActor().isEmpty() ? "an anonymous client" : event.getActor();
      String user = event.getUser();
      String what =
          switch (event.getKind()) {
            case LOG_IN -> actor + " logged in";
            case LOG_OUT -> actor + " logged out";
            case PASSWORD -> actor + " set a password";
            case SIGN_UP -> actor + " signed up";
            case USER -> actor + " made or changed " + user;
            case CODE -> actor + " gave " + user + " a code for a password";
            case ACCESS ->
                actor
                    + (event.getDetail().isEmpty()
                        ? " changed the authentication or sign-up setting"
                        : " changed a setting");
            case COMMANDS ->
                actor
                    + " sent commands of "
                    + (user.isEmpty() ? "everybody" : user)
                    + ": "
                    + event.getCount();
            case REFUSED ->
                event.getCount()
                    + " wrong passwords for "
                    + (user.isEmpty() ? "unknown users" : user);
            case RECOVERY -> "access recovery made " + user + " an administrator";
            case UNRECOGNIZED -> "something that this version does not know";
          };
      String detail = event.getDetail().isEmpty() ? "" : ": " + event.getDetail();
      return Moments.dateTime(event.getLogTimeMillis())
          + "  "
          + event.getLogIndex()
          + "  "
          + what
          + detail;
    }
  }
}
