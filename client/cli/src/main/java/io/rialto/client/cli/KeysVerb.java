package io.rialto.client.cli;

import io.rialto.client.sdk.CommandResult;
import io.rialto.files.StandardOutput;
import io.rialto.proto.access.ApiKey;
import io.rialto.proto.access.KeyReply;
import io.rialto.proto.access.ListKeysReply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code keys}: a user's API keys. */
@Command(
    name = "keys",
    mixinStandardHelpOptions = true,
    description = "Manages API keys for programs. Requires a login.",
    subcommands = {KeysVerb.Create.class, KeysVerb.Show.class, KeysVerb.Revoke.class},
    footer =
        """

        The scope read allows summaries, history, watches, stored prices and typed queries, as \
        far as the user's role does. The scope trade also allows sessions and trading commands, \
        including deposits and withdrawals. QUOTE, DISPLAY_SUMMARY and DUMPLOG write to the log \
        and need trade, but dumplog --up-to works with read. A key's scope cannot be changed.

        No key can manage keys, passwords, users or settings, log out, take a backup or operate \
        the cluster. An administrator's key reaches every account, but cannot change the rules, \
        reset an account, or halt, resume, split or settle a symbol. Keys restrict nobody while \
        authentication is disabled.

        A user can have 100 valid keys. They share the user's tier, sessions and request ids, so \
        a program can retry a command with a replacement key. Administrators can list and revoke \
        another user's keys, but cannot create them.

        A key ends when it is revoked, when its user is disabled or gets a new password or role, \
        and on a restore or a recovery, which could otherwise undo a revocation. Its open watches \
        and dumps end with it. A logout, a change of tier and a rewind of log time do not end it.

        If a repeated creation answers SECRET_LOST, revoke the name and create it again. The \
        cluster stores only the SHA-256 hash of a secret's 256 random bits. The audit log records \
        commands under the user, without the key's name. The time of the last use is when a \
        leader last saw the key, to within five minutes.\
        """)
final class KeysVerb implements Runnable {
  private static final String OWNER = "The owner, for administrators (default: you).";

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "missing subcommand: create, list or revoke");
  }

  abstract static class KeyCall extends AccessCall implements Callable<Integer> {
    @Option(names = "--json", description = "Print the reply as JSON.")
    boolean json;

    int print(Console console, ResultCode code, ObjectNode reply, String done) {
      if (!json) {
        return tell(console, code, reply.get("message").asString(), done);
      }
      console.printJson(reply);
      return ExitCodes.of(CommandResult.Kind.of(code.getNumber()));
    }
  }

  @Command(
      name = "create",
      description = "Creates a key and prints its secret, which cannot be shown again.")
  static final class Create extends KeyCall {
    @Mixin ChangeOptions change;

    @Parameters(
        paramLabel = "NAME",
        description = "A name for the key, of letters, digits, '.', '_' and '-'.")
    private String name;

    @Option(
        names = "--scope",
        required = true,
        paramLabel = "read|trade",
        description = "Whether the key only reads, or also sends commands.")
    private String scope;

    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            KeyReply reply = client.createKey(name, scope);
            if (reply.getCode() == ResultCode.OK) {
              StandardOutput.noteChange(
                  "the secret is lost: revoke " + name + " and create it again");
            }
            return print(console, reply.getCode(), KeyJson.of(reply), reply.getSecret());
          });
    }
  }

  @Command(name = "list", description = "Lists the valid keys.")
  @ReadOnly
  static final class Show extends KeyCall {
    @Option(names = "--user", paramLabel = "USER", description = OWNER)
    private String owner = "";

    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            ListKeysReply reply = client.listKeys(owner);
            return print(console, reply.getCode(), KeyJson.of(reply), table(reply.getKeysList()));
          });
    }

    private static String table(List<ApiKey> keys) {
      int width = keys.stream().mapToInt(key -> key.getName().length()).max().orElse(1);
      StringJoiner lines = new StringJoiner(System.lineSeparator()).setEmptyValue("no API keys");
      for (ApiKey key : keys) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%-" + width + "s  %-5s  created %s  last used %s",
                key.getName(),
                key.getScope(),
                Moments.dateTime(key.getCreatedMillis()),
                Moments.dateTime(key.getLastUsedMillis())));
      }
      return lines.toString();
    }
  }

  @Command(name = "revoke", description = "Ends a key and its open streams.")
  static final class Revoke extends KeyCall {
    @Mixin ChangeOptions change;

    @Parameters(paramLabel = "NAME", description = "The key's name.")
    private String name;

    @Option(names = "--user", paramLabel = "USER", description = OWNER)
    private String owner = "";

    @Override
    public Integer call() {
      return run(
          (client, console) -> {
            KeyReply reply = client.revokeKey(name, owner);
            return print(console, reply.getCode(), KeyJson.of(reply), name + " is revoked");
          });
    }
  }
}
