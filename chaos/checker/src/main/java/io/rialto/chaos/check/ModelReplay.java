package io.rialto.chaos.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.rialto.chaos.audit.AuditLogException;
import io.rialto.chaos.audit.AuditLogReader;
import io.rialto.chaos.audit.AuditedCall;
import io.rialto.chaos.audit.AuditedCallback;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.machine.Context;
import io.rialto.machine.Model;
import io.rialto.machine.Rejection;
import io.rialto.machine.ServiceV2;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.InputStream;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Replays by a machine's own model: each command of the log, and between them each query at the log
 * index that it has read.
 */
final class ModelReplay implements Replay {

  /** The model at work on one request. */
  private interface Rule {
    Message apply(Message request) throws Rejection;
  }

  private record Read(Operation operation, MachineCall call, QueryReply reply) {}

  private final Findings findings;
  private final LogMatch match;
  private final Contract contract;
  private final Model model;
  private final int version;
  private final boolean isLevel2;
  private final PriorityQueue<Read> unread =
      new PriorityQueue<>(Comparator.comparingLong(read -> read.reply().getLogIndex()));
  private final Set<String> users = new HashSet<>();
  private long toldIndex;

  /** The last entry in which the service's {@code timePassed} has changed rows. */
  private long timerIndex;

  private long reads;
  private long events;

  ModelReplay(Findings findings, HistoryContents history, LogMatch match, MachineJar machine) {
    this.findings = findings;
    this.match = match;
    contract = machine.contract();
    model = machine.newModel();
    version = machine.service().version();
    isLevel2 = machine.service() instanceof ServiceV2;
    for (Operation operation : history.operations) {
      if (operation.call instanceof Call.Query query
          && operation.answer instanceof Answer.OfQuery answer
          && operation.logIndexSeen() > 0) {
        unread.add(new Read(operation, query.request(), answer.reply()));
      }
    }
  }

  @Override
  public void run(InputStream xml) throws AuditLogException {
    events = new AuditLogReader().readCalls(xml, this::accept, this::callBack);
    compareReadsBefore(Long.MAX_VALUE);
  }

  private void callBack(AuditedCallback logged) {
    compareReadsBefore(logged.logIndex());
    switch (logged.method()) {
      case "restored" -> model.restored(logged.timeMillis());
      case "resumed" -> model.resumed(logged.timeMillis(), logged.sinceMillis());
      case "timePassed" -> {
        timerIndex = logged.logIndex();
        timePassed(logged.logIndex(), logged.timeMillis());
      }
      default -> findings.add(Kind.RULE, 0, "there is no callback " + logged.method());
    }
  }

  /** A service of API level 2 may work in bounded steps, so the number of calls matters. */
  private void timePassed(long logIndex, long timeMillis) {
    if (!isLevel2 || logIndex > toldIndex) {
      toldIndex = logIndex;
      model.timePassed(timeMillis);
    }
  }

  private void accept(AuditedCall logged) {
    compareReadsBefore(logged.logIndex());
    users.add(logged.user());
    timePassed(logged.logIndex(), logged.timeMillis());
    Context context = new Context(logged.timeMillis(), logged.user(), true, version);
    difference(
            contract.command(logged.call().getType()),
            logged.call(),
            command -> model.execute(command, context),
            logged.reply(),
            logged.rejection(),
            logged.reason())
        .ifPresent(text -> findings.add(Kind.RULE, logged.number(), text));
    match.accept(
        logged.number(),
        logged.timeMillis(),
        false,
        (operation, result) -> compare(operation, result.reply(), logged));
  }

  private void compare(Operation operation, Reply reply, AuditedCall logged) {
    boolean isAsLogged =
        operation.command().getCall().equals(logged.call())
            && operation.command().getUser().equals(logged.user())
            && reply.getLogIndex() == logged.logIndex()
            && reply.getLogTimeMillis() == logged.timeMillis()
            && reply.getBody().equals(logged.reply())
            && reply.getReason().equals(logged.reason())
            && (reply.getCode() == ResultCode.OK) == logged.rejection().isEmpty();
    if (!isAsLogged) {
      findings.add(
          Kind.REPLY,
          logged.number(),
          "command "
              + logged.number()
              + " or its reply differs from the audit log, at log index "
              + logged.logIndex());
    }
  }

  private void compareReadsBefore(long logIndex) {
    while (!unread.isEmpty() && unread.element().reply().getLogIndex() < logIndex) {
      Read read = unread.remove();
      reads++;
      timePassed(read.reply().getLogIndex(), read.reply().getLogTimeMillis());
      difference(
              contract.query(read.call().getType()),
              read.call(),
              model::query,
              read.reply().getBody(),
              read.reply().getMessage(),
              read.reply().getReason())
          .ifPresent(text -> findings.add(Kind.READ, 0, text + ": " + read.operation().describe()));
      checkWakeUp(read);
    }
  }

  /**
   * A service that works off deadlines in bounded steps may answer by a deadline before the step
   * that changes its row. So a miss does not count if the entry that was read took such a step.
   */
  private void checkWakeUp(Read read) {
    QueryReply reply = read.reply();
    if (reply.getMissedWakeUp() && reply.getLogIndex() != timerIndex) {
      Contract.Method method = contract.query(read.call().getType());
      findings.add(
          Kind.WAKE_UP,
          0,
          method.name()
              + " "
              + shown(method.parseRequest(read.call().getBody()))
              + " missed a wake-up. It waited at log index "
              + reply.getAwaitedAtLogIndex()
              + " and had its final answer at "
              + reply.getLogIndex()
              + ", but no row had changed under the prefixes that awaits returned: "
              + read.operation().describe());
    }
  }

  /** In words; empty if the model says the same as the nodes did. */
  private static Optional<String> difference(
      Contract.Method method,
      MachineCall call,
      Rule rule,
      ByteString reply,
      String rejection,
      String reason) {
    Message request = method.parseRequest(call.getBody());
    Optional<Message> answered =
        rejection.isEmpty() ? Optional.of(method.parseReply(reply)) : Optional.empty();
    Optional<String> otherwise;
    try {
      Message expected = rule.apply(request);
      otherwise =
          answered.equals(Optional.of(expected))
              ? Optional.empty()
              : Optional.of("answers " + shown(expected));
    } catch (Rejection expected) {
      otherwise =
          isByRule(rejection) && (expected.reason().isEmpty() || expected.reason().equals(reason))
              ? Optional.empty()
              : Optional.of(
                  "rejects it: " + (expected.reason() + " " + expected.getMessage()).strip());
    }
    return otherwise.map(
        words ->
            method.name()
                + " "
                + shown(request)
                + " was answered "
                + answered.map(ModelReplay::shown).orElse(rejection)
                + ", and the model "
                + words);
  }

  private static boolean isByRule(String rejection) {
    String code = ResultCode.RULE_FAILED + ": ";
    return rejection.startsWith(code) && !rejection.startsWith(code + Contract.FAILURE);
  }

  private static String shown(Message message) {
    return "{" + TextFormat.printer().emittingSingleLine(true).printToString(message).strip() + "}";
  }

  @Override
  public Counts counts() {
    return new Counts(reads, events, 0, users.size());
  }
}
