package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.grpc.ServerMethodDefinition;
import io.rialto.machine.Context;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.ContractFiles;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.AskedQuery;
import io.rialto.node.application.AuditXml;
import io.rialto.node.application.DeclaredService;
import io.rialto.node.application.StateReads;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.application.WatchReplies;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryCap;
import io.rialto.node.sequencer.MeasuredCap;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Verdict;
import io.rialto.proto.cluster.CompareSchemasReply;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.FieldNames;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.WatchRequest;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A machine that is plugged in, at a node's port: only what its contract has gets into the log, and
 * watchers see rows.
 */
final class PluggedAdapter implements ApplicationAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(PluggedAdapter.class);

  /** About what a key in a set takes in the heap beyond its characters. */
  private static final int KEY_OVERHEAD_BYTES = 80;

  /** A command whose schema fingerprint fits this jar. */
  private record Checked(String checkedJar) implements Request {}

  private final Plugged plugged;
  private final Map<String, List<PublicKey>> signersByType = new ConcurrentHashMap<>();

  /** The rows have this one at least. */
  private volatile int version = 1;

  PluggedAdapter(Plugged plugged, ReplicatedMachine machine) {
    this.plugged = plugged;
    for (Contract.Method method : plugged.contract().methods()) {
      Descriptor type = method.request().getDescriptorForType();
      signersByType.put(type.getFullName(), List.copyOf(plugged.service().signers(type)));
    }
    machine.onApplied(result -> version = Math.max(1, result.machineVersion()));
  }

  @Override
  public EntryCap newEntryCap() {
    return new MeasuredCap();
  }

  @Override
  public DeclaredService service() {
    return () -> plugged.inForce().contract().service();
  }

  @Override
  public Verdict admit(Command command, Identity sender) {
    // Read before the check, so that a jar which comes during it is noticed.
    String jar = plugged.jarInForce();
    Refusal fault = fault(command);
    if (fault != null) {
      return fault;
    }
    return command.getSchemaFingerprint().isEmpty() ? Request.NONE : new Checked(jar);
  }

  private Refusal fault(Command command) {
    if (!command.hasCall()) {
      return Refusal.invalid(isNotTrading());
    }
    MachineCall call = command.getCall();
    Rules rules = plugged.inForce();
    Refusal conflict = schemaFault(command.getSchemaFingerprint(), rules);
    if (conflict != null) {
      return conflict;
    }
    int since;
    try {
      Message request = rules.parseCommand(call);
      since = rules.service().since(request);
      signersByType.computeIfAbsent(
          call.getType(),
          type -> List.copyOf(rules.service().signers(request.getDescriptorForType())));
    } catch (IllegalArgumentException e) {
      return isKnownTo(plugged.configured(), call) && !isKnownTo(rules, call)
          ? Refusal.overloaded(call.getType() + " needs this node's jar: ./rialto cluster upgrade")
          : Refusal.invalid(e.getMessage());
    } catch (RuntimeException bug) {
      LOG.warn(
          "the state machine failed to report which version introduced {}", call.getType(), bug);
      return Refusal.invalid(Contract.FAILURE + bug);
    }
    // UNAVAILABLE would send the client to another node, with all of its commands.
    return since > version
        ? Refusal.overloaded(
            call.getType() + " needs state machine version " + since + ": ./rialto cluster upgrade")
        : signatureFault(call);
  }

  @Override
  public Refusal schemaFault(ByteString fingerprint, StateView view) {
    return fingerprint.isEmpty() ? null : schemaFault(fingerprint, plugged.rulesIn(view));
  }

  private static Refusal schemaFault(ByteString fingerprint, Rules rules) {
    return rules.calls().conflict(fingerprint).map(Refusal::incompatibleSchema).orElse(null);
  }

  @Override
  public List<ServerMethodDefinition<?, ?>> methods(StateReads reads, Sequencer sequencer) {
    return new NoAccounts(reads).methods();
  }

  @Override
  public Optional<GetSchemaReply> schema(StateView view) {
    Contract contract = plugged.rulesIn(view).contract();
    String stored = StoredCode.digestIn(view);
    return Optional.of(
        GetSchemaReply.newBuilder()
            .setDigest(stored.isEmpty() ? plugged.code().map(Code::digest).orElse("") : stored)
            .setName(contract.name())
            .addAllFiles(ContractFiles.of(contract))
            .setTakesLargeRequests(contract.takesLargeRequests())
            .setFirstLogIndex(StoredCode.firstIndexIn(view).orElse(0))
            .build());
  }

  @Override
  public Optional<MachineCommand> formerlyValid(Command command) {
    MachineCall call = command.getCall();
    return command.hasCall()
        ? Optional.of(new PluggedCommand(command.getUser(), command.getNumber(), call))
        : Optional.empty();
  }

  private static boolean isKnownTo(Rules rules, MachineCall call) {
    try {
      rules.parseCommand(call);
      return true;
    } catch (IllegalArgumentException unknown) {
      return false;
    }
  }

  @Override
  public Optional<String> fault(WatchRequest request) {
    if (request.getUsersCount() == 0) {
      return Optional.empty();
    }
    // A client that was given only endpoints does not know the schema.
    boolean hasWatch =
        plugged.contract().methods().stream()
            .anyMatch(method -> method.name().equalsIgnoreCase("watch"));
    return Optional.of(
        isNotTrading()
            + ": watch all, and no user"
            + (hasWatch ? "; its own method is ./rialto call watch" : ""));
  }

  private Refusal signatureFault(MachineCall call) {
    List<PublicKey> signers = signersByType.get(call.getType());
    if (signers.isEmpty()) {
      return call.getSignature().isEmpty()
          ? null
          : Refusal.invalid(call.getType() + " takes no signature");
    }
    return signers.stream().anyMatch(key -> MachineCalls.isSignedBy(call, key))
        ? null
        : Refusal.invalid(call.getType() + " needs a valid signature from one of its signers");
  }

  private String isNotTrading() {
    return "this cluster's state machine is " + plugged.contract().name() + ", not trading";
  }

  @Override
  public Reply reply(Result result) {
    Outcome outcome = result.reply().outcome();
    Body body = result.reply().body();
    Reply.Builder reply = Replies.envelope(result).setBody(PluggedReply.replyOf(outcome, body));
    if (reply.getReason().isEmpty()) {
      reply.setReason(PluggedReply.reasonOf(outcome, body));
    }
    return reply.build();
  }

  @Override
  public void describe(Standing standing, NodeStatus.Builder status) {
    status
        .setSymbols(Symbols.COURSE)
        .setQuotes(QuoteFigures.getDefaultInstance())
        .getMachineBuilder()
        .setDigest(standing.codeDigest())
        .setConfiguredDigest(plugged.code().map(Code::digest).orElse(""))
        .addAllHungRules(plugged.hungRules());
  }

  @Override
  public int version() {
    return plugged.mark().version();
  }

  @Override
  public QueryReply.Builder query(AskedQuery query) {
    return query(query, Optional.empty());
  }

  @Override
  public QueryReply.Builder query(AskedQuery query, Consumer<List<String>> awaited) {
    return query(query, Optional.of(awaited));
  }

  private QueryReply.Builder query(AskedQuery query, Optional<Consumer<List<String>>> awaited) {
    StateView view = query.view();
    Identity asker = query.asker();
    Context context =
        new Context(
            view.applied().logTimeMillis(),
            asker.caller().user(),
            asker.isAdministrator(),
            MachineMark.in(view).version());
    Answer answer = plugged.query(query.call(), context, view, awaited);
    return Replies.envelope(answer)
        .setBody(PluggedReply.replyOf(answer.outcome(), answer.body()))
        .setReason(PluggedReply.reasonOf(answer.outcome(), answer.body()));
  }

  @Override
  public void dump(AuditBlock block, DumpLogRequest request, AuditXml xml) {
    dump(block, request, Optional.empty(), xml);
  }

  @Override
  public Optional<NamedDump> namedDump(StateView view, DumpLogRequest request) {
    if (!request.getFieldNames()) {
      return Optional.empty();
    }
    CallText text = plugged.callText(view);
    return Optional.of(
        new NamedDump(
            FieldNames.newBuilder()
                .setDigest(text.digest())
                .setKnownFromLogIndex(text.knownFromIndex())
                .build(),
            (block, xml) -> dump(block, request, Optional.of(text), xml)));
  }

  private static void dump(
      AuditBlock block, DumpLogRequest request, Optional<CallText> text, AuditXml xml) {
    String user = request.getUser();
    long assumedFrom = request.getAssumeSchemaFromLogIndex();
    PluggedAudit.read(
        block,
        executed -> {
          if (user.isEmpty() || executed.command().user().equals(user)) {
            writeCall(block, executed, text.flatMap(names -> names.of(executed, assumedFrom)), xml);
          }
        },
        callback -> {
          if (user.isEmpty()) {
            writeCallback(block, callback, xml);
          }
        },
        key -> {});
  }

  private static void writeCallback(
      AuditBlock block, PluggedAudit.Callback callback, AuditXml xml) {
    xml.begin("callback", block.logTimeMillis(), block.server(), 0);
    xml.field("logIndex", Long.toString(block.index()));
    xml.field("method", callback.method());
    xml.text("since", callback.sinceMillis() == 0 ? "" : Long.toString(callback.sinceMillis()));
    xml.end("callback");
  }

  /** A command of a machine that is plugged in; the schema of trading does not know these. */
  private static void writeCall(
      AuditBlock block,
      PluggedAudit.Executed executed,
      Optional<CallText.Named> named,
      AuditXml xml) {
    MachineCall call = executed.command().call();
    xml.begin("call", block.logTimeMillis(), block.server(), executed.command().number());
    xml.field("logIndex", Long.toString(executed.logIndex()));
    xml.field("username", executed.command().user());
    xml.field("type", call.getType());
    xml.bytes("request", call.getBody());
    if (!call.getSignature().isEmpty()) {
      xml.field("signedAt", Long.toString(call.getSignedAtMillis()));
      xml.bytes("signature", call.getSignature());
    }
    Answer answer = executed.answer();
    xml.bytes("reply", PluggedReply.replyOf(answer.outcome(), answer.body()));
    xml.text("errorMessage", answer.message());
    xml.text("reason", PluggedReply.reasonOf(answer.outcome(), answer.body()));
    named.ifPresent(fields -> writeFields(fields, xml));
    xml.end("call");
  }

  private static void writeFields(CallText.Named call, AuditXml xml) {
    xml.field("method", call.method());
    xml.unicode("requestFields", call.request());
    xml.unicode("replyFields", call.reply());
    xml.text("schemaAssumed", call.isAssumed() ? "true" : "");
  }

  @Override
  public Optional<CompareSchemasReply> compareSchemas(StateView view) {
    return plugged
        .schemaChanges(view)
        .map(
            changes ->
                CompareSchemasReply.newBuilder()
                    .setConfiguredDigest(plugged.code().orElseThrow().digest())
                    .addAllChanges(changes)
                    .build());
  }

  @Override
  public Optional<News> newsBehind(StateView view, long index) {
    Set<String> keys = new TreeSet<>();
    long[] bytesLeft = {WatchLimits.WATCH_KEYS_BYTES_MAX};
    Consumer<String> changed =
        key -> {
          if (bytesLeft[0] >= 0 && keys.add(key)) {
            bytesLeft[0] -= KEY_OVERHEAD_BYTES + key.length();
          }
        };
    boolean isWhole =
        AuditReader.behind(
            view,
            index,
            WatchLimits.WATCH_ENTRIES_MAX,
            block -> PluggedAudit.read(block, executed -> {}, callback -> {}, changed));
    return isWhole && bytesLeft[0] >= 0
        ? Optional.of(new ChangedRows(new PluggedRows(view), keys))
        : Optional.empty();
  }

  @Override
  public boolean tellAll(StateView view, Set<String> users, WatchReplies replies) {
    boolean[] goesOn = {true};
    new PluggedRows(view)
        .scanBytes("", (key, row) -> goesOn[0] = replies.add(key, Optional.of(row)));
    return goesOn[0];
  }

  private record ChangedRows(PluggedRows rows, Set<String> keys) implements News {
    @Override
    public int count() {
      return keys.size();
    }

    @Override
    public boolean tell(Set<String> users, WatchReplies replies) {
      return keys.stream().allMatch(key -> replies.add(key, rows.bytes(key)));
    }
  }
}
