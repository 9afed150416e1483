package io.rialto.client.cli;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Optional;

/** A subcommand that can stream a {@link CsvExport} to standard output. */
abstract class ExportVerb extends CallVerb {

  /** Returns the exit code. Each page has a deadline of its own. */
  final int export(RialtoClient client, CsvExport export) {
    require(!json, "an export is CSV, and takes no --json");
    String header = export.header();
    for (Optional<Message> query = export.nextQuery();
        query.isPresent();
        query = export.nextQuery()) {
      QueryReply reply = client.query(query.get(), Consistency.STRICT).join();
      if (!export.accepts(reply)) {
        return abort(reply, header.isEmpty());
      }
      if (!write(header + rows(export, reply))) {
        // The main method tells a closed pipe from a loss.
        break;
      }
      header = "";
    }
    return ExitCodes.DONE;
  }

  private static String rows(CsvExport export, QueryReply reply) {
    try {
      return export.rows(reply);
    } catch (InvalidProtocolBufferException malformed) {
      throw new UncheckedIOException("the node's reply does not follow the schema", malformed);
    }
  }

  private boolean write(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    return !out.checkError() && !System.out.checkError();
  }

  /** The file says so too, because it outlives the exit code. */
  private int abort(QueryReply reply, boolean hasBegun) {
    if (hasBegun) {
      write("INCOMPLETE: the export failed here\r\n");
      complain("the export is incomplete");
    }
    boolean isRejected = CommandResult.Kind.of(reply.getCodeValue()) == CommandResult.Kind.REJECTED;
    return fail(
        Reply.newBuilder()
            .setCodeValue(isRejected ? reply.getCodeValue() : ResultCode.UNAVAILABLE_VALUE)
            .setReason(reply.getReason())
            .setMessage(reply.getMessage())
            .build());
  }
}
