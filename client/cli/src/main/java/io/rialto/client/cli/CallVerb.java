package io.rialto.client.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * What the subcommands for the calls of {@code calls.proto} share: the connection, and how a result
 * is shown.
 */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class CallVerb implements Callable<Integer> {

  @Spec CommandSpec spec;

  @Option(names = "--json", description = "Print JSON, one object per line.")
  boolean json;

  @Mixin private ClusterOptions cluster;

  /** Makes the calls and returns the exit code. */
  abstract int run(RialtoClient client);

  @Override
  public final Integer call() {
    try (RialtoClient client = cluster.connect()) {
      return run(client);
    } catch (NoClusterException fault) {
      complain(fault.getMessage());
      return ExitCodes.USAGE;
    }
  }

  /** The client id of the command, if it has one. */
  Optional<String> clientId() {
    return Optional.empty();
  }

  /**
   * Prints a result and returns its exit code.
   *
   * @param asJson adds the body's fields to the outcome's
   */
  final <T> int show(
      CallResult<T> result, BiConsumer<ObjectNode, T> asJson, Function<T, List<String>> asLines) {
    Reply reply = result.reply();
    if (json) {
      ObjectNode object = ReplyJson.outcome(reply);
      clientId().ifPresent(id -> object.put("clientId", id));
      result.body().ifPresent(body -> asJson.accept(object, body));
      console().printJson(object);
    } else {
      result.body().map(asLines).orElse(List.of()).forEach(console()::print);
      if (reply.getDuplicate()) {
        console().print("duplicate: this repeats an earlier command and changed nothing");
      }
    }
    explain(result.kind(), ReplyText.why(reply));
    if (System.out.checkError()) {
      complain("standard output cannot be written");
      // A script that took an applied command for a failure would send it again under a new id.
      if (clientId().isEmpty() && result.kind() == CommandResult.Kind.DONE) {
        return ExitCodes.USAGE;
      }
    }
    return reply.getCode() == ResultCode.INVALID_ARGUMENT
        ? ExitCodes.USAGE
        : ExitCodes.of(result.kind());
  }

  private void explain(CommandResult.Kind kind, String why) {
    switch (kind) {
      case DONE -> {}
      case REJECTED -> complain(console().bad("rejected") + ", " + why);
      case RETRY -> complain(console().doubtful("nothing happened") + ", try again: " + why);
      case UNKNOWN -> {
        complain(console().doubtful("outcome unknown") + ", " + why);
        console()
            .complain(
                "to settle it, run the same command again"
                    + clientId().map(id -> " with --client-id " + id).orElse(""));
      }
    }
  }

  final Console console() {
    return new Console(spec.commandLine());
  }

  final void complain(String text) {
    console()
        .complain(spec.qualifiedName().substring(spec.root().name().length() + 1) + ": " + text);
  }

  final void require(boolean holds, String fault) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), fault);
    }
  }

  /** An empty one, as from an unset shell variable, would match everything. */
  final String filter(String option, String value) {
    require(!"".equals(value), option + " must not be empty");
    return value == null ? "" : value;
  }

  /** A command that is applied once per client id. */
  abstract static class WithClientId extends CallVerb {
    @Option(
        names = "--client-id",
        paramLabel = "ID",
        description =
            "Your own reference, 1 to 128 printable ASCII characters. The command is applied"
                + " once per id (default: a new id).")
    private String clientId;

    @Override
    final Optional<String> clientId() {
      if (clientId == null) {
        clientId = UUID.randomUUID().toString();
      }
      return Optional.of(clientId);
    }
  }

  /** A query for a page of an account's orders or transfers. */
  abstract static class Listing extends CallVerb {
    @Parameters(paramLabel = "USER", description = "The account's user.")
    String user;

    @Option(
        names = "--client-id",
        paramLabel = "ID",
        description = "Only the one with this client id.")
    String wantedClientId;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue an earlier list.")
    String after = "";

    @Option(
        names = "--count",
        paramLabel = "N",
        description = "At most so many, 1 to 1000 (default: 100).")
    int count;
  }

  /** Reads decimal money. */
  static final class Cents implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        return Money.parseCents(text);
      } catch (IllegalArgumentException fault) {
        throw new TypeConversionException(fault.getMessage());
      }
    }
  }
}
