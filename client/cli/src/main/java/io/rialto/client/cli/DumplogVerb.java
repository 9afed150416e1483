package io.rialto.client.cli;

import io.grpc.Status;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RejectedException;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * {@code dumplog FILE}: the command DUMPLOG, then the audit log up to it, written whole or not at
 * all.
 */
@CommandLine.Command(
    name = "dumplog",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Sends DUMPLOG and writes the audit log up to that command to FILE as XML. A"
          + " regular file appears only when it is complete; a device or pipe is written"
          + " directly. Exits with 1 if events of the range are lost from the archive, or deleted by the retention period.",
      "With --json, prints one object: file, user, logIndex, bytes, deletedUpToLogIndex, and the command's"
          + " reply (null with --up-to)."
    })
@ReadOnly(isAudited = true)
final class DumplogVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description = "The output file, or - for standard output. The audit log records this name.")
  private String file;

  @Option(
      names = "--user",
      paramLabel = "USER",
      description = "Include only this user's events (default: all users).")
  private String user = "";

  @Option(
      names = "--from",
      paramLabel = "INDEX",
      description = "Begin at this log index, for example after a loss in the archive.")
  private Long from;

  @Option(
      names = "--up-to",
      paramLabel = "INDEX",
      description = "Dump the audit log up to this log index, without sending a command.")
  private Long upTo;

  @Option(
      names = "--limited-history",
      description = "Leave out what is older than your tier allows, instead of being refused.")
  private boolean limitedHistory;

  @Option(
      names = "--retained",
      description =
          "Leave out what the retention period has deleted, instead of being refused. A comment in the file says so.")
  private boolean retained;

  @Option(
      names = "--field-names",
      description =
          "Also write a custom state machine's requests and replies by field name, for the calls"
              + " that the jar in force is known to have applied.")
  private boolean fieldNames;

  @Option(
      names = "--assume-schema-from",
      paramLabel = "INDEX",
      description =
          "With --field-names: also use that jar's names for earlier calls from this log index on,"
              + " and mark them.")
  private Long assumedFrom;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  @Mixin private RequestOptions request;

  @Mixin private ClusterOptions cluster;

  @Override
  public Integer call() {
    Command command =
        Command.newBuilder()
            .setKind(CommandKind.DUMPLOG)
            .setFilename(file)
            .setUser(user)
            .setNumber(request.number())
            .build();
    check(command);
    Console console = new Console(spec.commandLine());
    if (OutputFile.isStandardOutput(Path.of(file))) {
      console = console.besideOutput();
    }
    // Opened first: nothing is sent for a file that cannot be written.
    try (OutputFile out = OutputFile.open(Path.of(file));
        RialtoClient client = cluster.connect()) {
      return dump(client, command, out, console);
    } catch (NoClusterException | UnwritableFileException fault) {
      if (System.out.checkError()) {
        // The main method tells a closed pipe from a loss.
        return ExitCodes.DONE;
      }
      console.complain("dumplog: " + fault.getMessage());
      return ExitCodes.USAGE;
    } catch (RejectedException refused) {
      console.complain("dumplog: " + refused.getMessage());
      return ExitCodes.REJECTED;
    } catch (IOException failure) {
      console.complain("dumplog: no dump: " + failure.getMessage());
      boolean isLost = Status.fromThrowable(failure).getCode() == Status.Code.DATA_LOSS;
      return isLost ? ExitCodes.REJECTED : ExitCodes.RETRY;
    }
  }

  private void check(Command command) {
    CommandShape.check(command)
        .ifPresent(
            fault -> {
              throw new ParameterException(spec.commandLine(), fault);
            });
    if (upTo != null && upTo < 1) {
      throw new ParameterException(
          spec.commandLine(), "--up-to must be a log index, 1 or more, not " + upTo);
    }
    if (from != null && (from < 1 || (upTo != null && from > upTo))) {
      throw new ParameterException(
          spec.commandLine(),
          "--from must be a log index, 1 or more and not beyond --up-to, not " + from);
    }
    if (assumedFrom != null && (!fieldNames || assumedFrom < 1)) {
      throw new ParameterException(
          spec.commandLine(),
          "--assume-schema-from needs --field-names and a log index, 1 or more");
    }
    if (json && OutputFile.isStandardOutput(Path.of(file))) {
      throw new ParameterException(
          spec.commandLine(),
          "--json needs a file to dump to: standard output would hold the audit log, too");
    }
  }

  private int dump(RialtoClient client, Command command, OutputFile out, Console console)
      throws IOException {
    String requestId = request.id().orElseGet(() -> UUID.randomUUID().toString());
    CommandResult result = null;
    long index;
    if (upTo != null) {
      index = upTo;
    } else if (cluster.hasAnotherMachine()) {
      // It has no DUMPLOG: all that the node has applied.
      index = 0;
    } else {
      RepeatAdvice.noteRequestId(requestId);
      result = client.request(requestId, command).join();
      if (result.kind() != CommandResult.Kind.DONE) {
        printReply(client, command, requestId, result, console);
        return ExitCodes.of(result.kind());
      }
      index = result.reply().getLogIndex();
    }
    DumpLogRequest dump =
        DumpLogRequest.newBuilder()
            .setUser(user)
            .setFromLogIndex(from == null ? 0 : from)
            .setUpToLogIndex(index)
            .setAcceptsLimitedHistory(limitedHistory)
            .setFieldNames(fieldNames)
            .setAssumeSchemaFromLogIndex(assumedFrom == null ? 0 : assumedFrom)
            .setAcceptsDeletedHistory(retained)
            .build();
    DumpLogChunk[] header = {DumpLogChunk.getDefaultInstance()};
    long logIndex = client.dumpLog(dump, first -> header[0] = first, out);
    if (from != null && from > logIndex) {
      console.complain("dumplog: --from " + from + " is beyond the log, which ends at " + logIndex);
      return ExitCodes.USAGE;
    }
    out.complete();
    if (header[0].getLimitedBeforeLogIndex() > 0) {
      console.complain(
          "dumplog: older history exists, before log index "
              + header[0].getLimitedBeforeLogIndex()
              + ": your tier does not show it");
    }
    long deletedUpTo = header[0].getDeletedUpToLogIndex();
    if (deletedUpTo > 0) {
      console.complain(
          "dumplog: incomplete: the retention period has deleted the events up to log index "
              + deletedUpTo);
    }
    if (fieldNames) {
      missingNames(header[0]).ifPresent(console::complain);
    }
    printDone(command, requestId, result, logIndex, deletedUpTo, out.bytes(), console);
    return ExitCodes.DONE;
  }

  private Optional<String> missingNames(DumpLogChunk header) {
    if (!header.hasFieldNames()) {
      return Optional.of("dumplog: --field-names added nothing: it needs a custom state machine");
    }
    long known = header.getFieldNames().getKnownFromLogIndex();
    long named = assumedFrom == null ? known : Math.min(known, assumedFrom);
    return named <= (from == null ? 1 : from)
        ? Optional.empty()
        : Optional.of(
            "dumplog: calls before log index "
                + named
                + " have no field names, because another jar may have applied them. If the present"
                + " schema fits them, add --assume-schema-from INDEX");
  }

  private void printReply(
      RialtoClient client,
      Command command,
      String requestId,
      CommandResult result,
      Console console) {
    if (json) {
      console.printJson(ReplyJson.of(command, requestId, result));
    } else {
      new ReplyText(console).print(command, result, RepeatAdvice.of(client, requestId, request));
      RepeatAdvice.afterRetry(client, result.kind(), request).ifPresent(console::complain);
    }
  }

  private void printDone(
      Command command,
      String requestId,
      CommandResult result,
      long logIndex,
      long deletedUpTo,
      long bytes,
      Console console) {
    if (json) {
      var object =
          JsonNodeFactory.instance
              .objectNode()
              .put("file", file)
              .put("user", user.isEmpty() ? null : user)
              .put("logIndex", logIndex)
              .put("bytes", bytes)
              .put("deletedUpToLogIndex", deletedUpTo);
      object.set(
          "reply", result == null ? object.nullNode() : ReplyJson.of(command, requestId, result));
      console.printJson(object);
    } else {
      console.print(
          "dumplog: "
              + console.good("done")
              + ", "
              + bytes
              + " bytes"
              + (from == null ? "" : " from log index " + from)
              + " up to log index "
              + logIndex
              + " in "
              + file);
    }
  }
}
