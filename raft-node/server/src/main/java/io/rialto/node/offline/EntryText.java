package io.rialto.node.offline;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.member.Member;
import io.rialto.node.raft.ratis.StoredLog.Stored;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedCard;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.LoggedStudent;
import io.rialto.proto.log.SetCode;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.MachineCall;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Log entries for people, a line for each operation: index, time, the leader that wrote it, and
 * what it is. Password hashes, tokens, real names and student numbers are never shown.
 *
 * @param contract of the state machine; without it, its commands show field numbers
 */
public record EntryText(Optional<Contract> contract) {
  private static final TextFormat.Printer ONE_LINE = TextFormat.printer().emittingSingleLine(true);
  private static final int HASH_BYTES_SHOWN = 8;

  /** What the state machine is given; empty for a configuration, or bytes that are no entry. */
  public static Optional<LogEntry> parsed(Stored stored) {
    try {
      return stored.content() == null
          ? Optional.empty()
          : Optional.of(LogEntry.parseFrom(stored.content()));
    } catch (InvalidProtocolBufferException noEntry) {
      return Optional.empty();
    }
  }

  /** What somebody asked for: commands, changes to users, upgrades. No ticks, sessions, logins. */
  public List<String> commands(Stored stored) {
    return lines(stored, false);
  }

  /** All that is in an entry; at least one line. */
  public List<String> all(Stored stored) {
    return lines(stored, true);
  }

  private List<String> lines(Stored stored, boolean all) {
    if (stored.content() == null) {
      String members = stored.index() + "  members " + String.join(", ", stored.members());
      return all ? List.of(members + " (term " + stored.term() + ")") : List.of();
    }
    Optional<LogEntry> parsed = parsed(stored);
    if (parsed.isEmpty()) {
      return List.of(stored.index() + "  " + stored.content().size() + " bytes that are no entry");
    }
    Instant stamp = Instant.ofEpochMilli(parsed.get().getStampMillis());
    String place = stored.index() + "  " + stamp + "  " + parsed.get().getServer();
    return parts(parsed.get(), all).stream().map(part -> place + "  " + part).toList();
  }

  private List<String> parts(LogEntry entry, boolean all) {
    List<String> parts = new ArrayList<>();
    if (entry.getMachineVersion() != 0) {
      parts.add("state machine " + entry.getMachine() + ", version " + entry.getMachineVersion());
    }
    if (entry.hasJarPart()) {
      parts.add(
          "jar "
              + Code.abbreviated(entry.getJarPart().getDigest())
              + (entry.getJarPart().getLast() ? " is in force" : " is arriving"));
    }
    if (entry.getRewindTime()) {
      parts.add("request to rewind log time");
    }
    if (entry.getExchangeSymbols()) {
      parts.add("exchange symbols are accepted");
    }
    if (all) {
      entry
          .getMissingQuotesList()
          .forEach(q -> parts.add("no quote for " + q.getSymbol() + ": " + q.getReason()));
      if (entry.hasLife()) {
        parts.add("cluster incarnation " + entry.getLife().getId() + " begins");
      }
      entry.getMovesList().stream()
          .map(move -> Member.of(move.getMember()))
          .forEach(moved -> parts.add(moved.id() + " moves to " + moved.addresses()));
      entry
          .getQuotesList()
          .forEach(q -> parts.add("quote " + q.getSymbol() + " " + dollars(q.getPriceCents())));
      entry
          .getHashReportsList()
          .forEach(
              report ->
                  parts.add(
                      report.getNodeId()
                          + " reports hash "
                          + hash(report.getHash())
                          + " after entry "
                          + report.getLogIndex()));
    }
    for (LoggedOperation operation : entry.getOperationsList()) {
      if (all || isCommand(operation)) {
        String caller = operation.getCaller();
        parts.add(text(operation) + (caller.isEmpty() ? "" : " (by " + caller + ")"));
      }
    }
    return all && parts.isEmpty() ? List.of("tick") : parts;
  }

  private static boolean isCommand(LoggedOperation operation) {
    return switch (operation.getOperationCase()) {
      case OPEN_SESSION,
          RESOLVE,
          END_SESSION,
          LOG_IN,
          LOG_OUT,
          LOG_IN_USED,
          LOG_INS_REFUSED,
          ARCHIVE_NOTE ->
          false;
      default -> true;
    };
  }

  private static String subject(SetCode code) {
    if (code.getInvitationSeats() > 0) {
      return "new invitation, seats " + code.getInvitationSeats();
    }
    return code.getRevokedInvitation().isEmpty()
        ? code.getUser()
        : "revokes invitation " + code.getRevokedInvitation();
  }

  private static String apiKey(String name) {
    return name.isEmpty() ? "" : ", API key " + name;
  }

  private String text(LoggedOperation operation) {
    String kind = operation.getOperationCase().name();
    return switch (operation.getOperationCase()) {
      case SESSION_COMMAND ->
          text(operation.getSessionCommand().getCommand())
              + " (session "
              + operation.getSessionCommand().getSession()
              + ", sequence "
              + operation.getSessionCommand().getSequence()
              + ")";
      case REQUEST_COMMAND -> {
        String id = operation.getRequestCommand().getRequestId();
        yield text(operation.getRequestCommand().getCommand())
            + (id.isEmpty() ? "" : " (request id " + id + ")");
      }
      case PUT_USER -> kind + " " + line(ONE_LINE.printToString(operation.getPutUser()));
      case SET_ACCESS -> kind + " " + line(ONE_LINE.printToString(operation.getSetAccess()));
      case SET_ARCHIVE -> kind + " " + line(ONE_LINE.printToString(operation.getSetArchive()));
      case SET_RETENTION ->
          kind + " period_millis: " + operation.getSetRetention().getPeriodMillis();
      case DECLARE_LOST -> kind + " " + line(ONE_LINE.printToString(operation.getDeclareLost()));
      case ARCHIVE_NOTE -> kind + " " + line(ONE_LINE.printToString(operation.getArchiveNote()));
      case SET_TIER -> kind + " " + line(ONE_LINE.printToString(operation.getSetTier()));
      case SET_PASSWORD -> kind + " " + operation.getSetPassword().getUser();
      case SIGN_UP -> kind + " " + operation.getSignUp().getUser();
      case SET_CODE -> kind + " " + subject(operation.getSetCode());
      case PUT_STUDENTS ->
          kind
              + " "
              + String.join(
                  ", ",
                  operation.getPutStudents().getStudentsList().stream()
                      .map(LoggedStudent::getUser)
                      .toList());
      case MAKE_CARDS ->
          kind
              + " "
              + String.join(
                  ", ",
                  operation.getMakeCards().getCardsList().stream()
                      .map(LoggedCard::getUser)
                      .toList());
      case REVOKE_CARDS ->
          kind + " " + String.join(", ", operation.getRevokeCards().getUsersList());
      case CLOSE -> kind + " " + operation.getClose().getUser();
      case RECOVER_ACCESS -> kind + " " + operation.getRecoverAccess().getUser();
      case LOG_IN ->
          kind + " " + operation.getLogIn().getUser() + apiKey(operation.getLogIn().getKeyName());
      case LOG_OUT ->
          kind + " " + operation.getLogOut().getUser() + apiKey(operation.getLogOut().getKeyName());
      default -> kind;
    };
  }

  /** Trading commands look as they do in a workload file. */
  private String text(Command command) {
    if (command.hasCall()) {
      return text(command.getCall()) + " for " + command.getUser();
    }
    List<String> values = new ArrayList<>(List.of(command.getKind().name(), command.getUser()));
    values.add(command.getSymbol());
    values.add(command.getAmountCents() == 0 ? "" : dollars(command.getAmountCents()));
    values.add(command.getFilename());
    values.removeIf(String::isEmpty);
    return String.join(",", values);
  }

  private String text(MachineCall call) {
    if (contract.isPresent()) {
      try {
        Contract.Method method = contract.get().command(call.getType());
        return method.name()
            + " "
            + line(ONE_LINE.printToString(method.parseRequest(call.getBody())));
      } catch (IllegalArgumentException ofAnotherVersion) {
        return call.getType() + " " + fields(call.getBody());
      }
    }
    return call.getType() + " " + fields(call.getBody());
  }

  /** A protobuf message whose type is unknown, by field numbers. */
  public static String fields(ByteString message) {
    try {
      return line(ONE_LINE.printToString(UnknownFieldSet.parseFrom(message)));
    } catch (InvalidProtocolBufferException noMessage) {
      return HexFormat.of().formatHex(message.toByteArray());
    }
  }

  private static String line(String fields) {
    return "{" + fields.strip().replaceAll("\\s*\n\\s*", " ") + "}";
  }

  /** The first bytes, as {@code cluster status} shows them. */
  public static String hash(ByteString hash) {
    return HexFormat.of().formatHex(hash.toByteArray(), 0, Math.min(HASH_BYTES_SHOWN, hash.size()));
  }

  public static String dollars(long cents) {
    return BigDecimal.valueOf(cents, 2).toPlainString();
  }
}
