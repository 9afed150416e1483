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
    subcommands = {KeysVerb.Create.class, KeysVerb.Show.class, KeysVerb.Revoke.class})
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

    @Parameters(paramLabel = "NAME", description = "Letters, digits, '.', '_' and '-'.")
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
