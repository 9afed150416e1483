package io.rialto.client.cli;

import io.rialto.client.sdk.AccessClient;
import io.rialto.files.StandardOutput;
import io.rialto.proto.access.Invitation;
import io.rialto.proto.access.InvitationReply;
import io.rialto.proto.access.ListInvitationsReply;
import io.rialto.proto.shape.DurationText;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code invitations}: links with which people sign up as traders. */
@Command(
    name = "invitations",
    mixinStandardHelpOptions = true,
    description = "Manages links with which people sign up as traders. For administrators.",
    subcommands = {
      InvitationsVerb.Create.class,
      InvitationsVerb.Show.class,
      InvitationsVerb.Revoke.class
    },
    footer =
        """

        An invitation works even while sign-up is off. Only a new user takes a seat: an attempt \
        with a name that is taken does not, nor does a repeated request. A link that is revoked, \
        expired, full or mistyped shows the reason, at the latest when the form is sent. A \
        mistyped one counts as a failed login of the visitor's address.

        The cluster stores only a hash of a link's 128 random bits. A restore revokes all \
        invitations, because the backup lacks later revocations and sign-ups.\
        """)
final class InvitationsVerb implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "missing subcommand: create, list or revoke");
  }

  @Command(
      name = "create",
      description = "Creates an invitation and prints its link, which cannot be shown again.")
  static final class Create extends KeysVerb.KeyCall {
    @Mixin ChangeOptions change;

    @Option(
        names = "--seats",
        paramLabel = "N",
        defaultValue = "50",
        description = "How many people can sign up, 1 to 10000 (default: ${DEFAULT-VALUE}).")
    private int seats;

    @Option(
        names = "--expires-in",
        paramLabel = "TIME",
        defaultValue = "7d",
        description = "How long the link is valid, 1m to 365d (default: ${DEFAULT-VALUE}).")
    private String expiresIn;

    @Option(
        names = "--group",
        paramLabel = "GROUP",
        description = "The group of those who sign up, such as \"Period 3\".")
    private String group = "";

    @Option(
        names = "--url",
        paramLabel = "URL",
        description = "The console's address for the link (default: the console of cluster up).")
    private String url;

    @Override
    public Integer call() {
      return run(this::create);
    }

    private int create(AccessClient client, Console console) throws IOException {
      Duration life =
          DurationText.parse(expiresIn)
              .orElseThrow(
                  () -> new IllegalArgumentException("--expires-in is a time such as 2h or 7d"));
      String address = consoleUrl(url);
      InvitationReply reply = client.createInvitation(seats, life, group.strip());
      if (reply.getCode() == ResultCode.OK && address.isEmpty()) {
        console.complain("invitations create: put the console's address before the #");
      }
      ObjectNode json = InvitationJson.of(reply, address);
      if (reply.getCode() == ResultCode.OK) {
        StandardOutput.noteChange(
            "the link is lost; end it with: invitations revoke " + reply.getInvitation().getId());
      }
      return print(console, reply.getCode(), json, json.path("link").asString());
    }
  }

  @Command(name = "list", description = "Lists the invitations, newest first.")
  @ReadOnly
  static final class Show extends KeysVerb.KeyCall {
    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            ListInvitationsReply reply = client.listInvitations();
            return print(
                console,
                reply.getCode(),
                InvitationJson.of(reply),
                table(reply.getInvitationsList()));
          });
    }

    private static String table(List<Invitation> invitations) {
      StringJoiner lines = new StringJoiner(System.lineSeparator()).setEmptyValue("no invitations");
      for (Invitation invitation : invitations) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%s  %-7s  until %s  %d of %d seats taken%s",
                invitation.getId(),
                invitation.getStatus(),
                Moments.dateTime(invitation.getEndMillis()),
                invitation.getSeatsTaken(),
                invitation.getSeats(),
                invitation.getGroup().isEmpty() ? "" : "  " + invitation.getGroup()));
      }
      return lines.toString();
    }
  }

  @Command(name = "revoke", description = "Ends an invitation. Those who have signed up stay.")
  static final class Revoke extends KeysVerb.KeyCall {
    @Mixin ChangeOptions change;

    @Parameters(
        paramLabel = "ID",
        description = "The invitation's id, which invitations list prints.")
    private String id;

    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            InvitationReply reply = client.revokeInvitation(id);
            return print(
                console, reply.getCode(), InvitationJson.of(reply, ""), id + " is revoked");
          });
    }
  }
}
