package io.rialto.client.cli;

import io.rialto.client.sdk.AccessClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.SetAccessRequest;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.trading.ResultCode;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code access}: whether a cluster is open to everybody. */
@Command(
    name = "access",
    mixinStandardHelpOptions = true,
    description =
        "Enables and disables authentication. By default it is disabled, and every client"
            + " is an administrator.",
    subcommands = {
      AccessVerb.Show.class,
      AccessVerb.Close.class,
      AccessVerb.Open.class,
      AccessVerb.SignUp.class
    },
    footer =
        """

        While authentication is disabled, a node with TLS and without --open asks clients beyond \
        loopback for a certificate of either CA, whatever its name, and otherwise answers \
        PERMISSION_DENIED. Logging in, sign-up, status, health and metrics need none. Nodes that \
        listen beyond loopback without TLS refuse to enable authentication, because passwords \
        would travel in plain text.

        After exit code 4, the outcome of a change to access or users is unknown: repeat it with \
        the --request-id that the message names. If a repeated access enable answers \
        NOT_LOGGED_IN, authentication is already enabled.

        A node that has just started answers UNAVAILABLE to anonymous callers, to tokens that it \
        does not know yet, and to calls of operators and administrators, until it has caught up \
        with a leader. Only if its own log has not enabled authentication does it serve stale \
        reads, dumps and watches to anonymous callers meanwhile.\
        """)
final class AccessVerb implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "missing subcommand: show, close (enable), open (disable) or sign-up");
  }

  @Command(
      name = "show",
      description = "Shows whether authentication is enabled, and who you are logged in as.")
  @ReadOnly
  static final class Show extends AccessCall implements Callable<Integer> {
    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            WhoAmIReply reply =
                client.call(AccessGrpc.getWhoAmIMethod(), WhoAmIRequest.getDefaultInstance());
            if (reply.getCode() != ResultCode.OK) {
              return tell(console, reply.getCode(), reply.getMessage(), "");
            }
            console.print(
                reply.getIsClosed()
                    ? "authentication is enabled; sign-up "
                        + (reply.getAllowsSignUp() ? "on" : "off")
                    : "authentication is disabled: every client is an administrator");
            console.print(
                reply.getUser().isEmpty()
                    ? "you are not logged in"
                    : "you are "
                        + reply.getUser()
                        + ", "
                        + reply.getRole().name().toLowerCase(Locale.ROOT));
            return ExitCodes.DONE;
          });
    }
  }

  @Command(
      name = "close",
      aliases = "enable",
      description = {
        "Enables authentication. From one log index on, every client must log in. Creates"
            + " the administrator if necessary, and sets that user's password."
      })
  static final class Close extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Parameters(
        paramLabel = "USER",
        defaultValue = "root",
        description = "The administrator (default: ${DEFAULT-VALUE}).")
    private String name;

    @Mixin private PasswordOptions passwords;

    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            String password = passwords.read("New password of " + name, true);
            CloseRequest request =
                CloseRequest.newBuilder().setUser(name).setPassword(password).build();
            AccessReply reply = AccessChanges.close(client, request);
            if (reply.getCode() == ResultCode.OK && reply.getDuplicate() && isDisabled(client)) {
              console.complain(
                  "access enable: authentication is disabled. This request id enabled it at log"
                      + " index "
                      + reply.getLogIndex()
                      + ", and somebody has disabled it since. Run the command with a new id");
              return ExitCodes.REJECTED;
            }
            String at = reply.getLogIndex() == 0 ? "" : " at log index " + reply.getLogIndex();
            return tell(
                console,
                reply.getCode(),
                reply.getMessage(),
                "authentication is enabled" + at + ". Next: ./rialto login " + name);
          });
    }

    private static boolean isDisabled(AccessClient client) {
      WhoAmIReply who =
          client.call(AccessGrpc.getWhoAmIMethod(), WhoAmIRequest.getDefaultInstance());
      return who.getCode() == ResultCode.OK && !who.getIsClosed();
    }
  }

  @Command(
      name = "open",
      aliases = "disable",
      description =
          "Disables authentication: every client that can connect is an administrator, and"
              + " published consoles serve nobody. Asks first at a terminal.")
  static final class Open extends AccessCall implements Callable<Integer> {
    private static final String WAY_BACK = "To enable it again: ./rialto access enable";

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Mixin ChangeOptions change;

    /** A script, which cannot be asked, goes on. */
    boolean isConfirmed(boolean isTerminal, PrintWriter screen, InputStream answers) {
      if (yes || !isTerminal) {
        return true;
      }
      screen.println(
          "Without authentication, every client that can connect is an administrator, and"
              + " published consoles serve nobody. This does not open a contest for trading.");
      screen.println(WAY_BACK);
      return Terminal.agrees("Disable authentication?", screen, answers);
    }

    @Override
    public Integer call() {
      if (!isConfirmed(Terminal.isConversation(), spec.commandLine().getErr(), System.in)) {
        new Console(spec.commandLine()).complain("access disable: nothing was changed");
        return ExitCodes.USAGE;
      }
      return change(
          AccessGrpc.getSetAccessMethod(),
          SetAccessRequest.getDefaultInstance(),
          "authentication is disabled: every client is an administrator. " + WAY_BACK);
    }
  }

  @Command(
      name = "sign-up",
      description =
          "Allows or forbids self-registration of traders. Also enables authentication if"
              + " it is disabled.",
      footer =
          """

          Sign-up is off by default, and disabling authentication turns it off. A new name must \
          have no account yet, and must not resemble an existing user's name.\
          """)
  static final class SignUp extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Parameters(paramLabel = "on|off", description = "Whether anyone may register as a trader.")
    private String allowed;

    @Override
    public Integer call() {
      if (!allowed.equals("on") && !allowed.equals("off")) {
        throw new ParameterException(
            spec.commandLine(), "expected on or off, not '" + allowed + "'");
      }
      SetAccessRequest request =
          SetAccessRequest.newBuilder()
              .setIsClosed(true)
              .setAllowsSignUp(allowed.equals("on"))
              .build();
      return change(AccessGrpc.getSetAccessMethod(), request, "sign-up is " + allowed);
    }
  }
}
