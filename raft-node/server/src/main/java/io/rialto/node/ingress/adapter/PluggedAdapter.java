package io.rialto.node.ingress.adapter;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.ingress.auth.Identity;
import io.rialto.node.ingress.reads.AuditXml;
import io.rialto.node.ingress.watch.WatchReplies;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.ops.Limits;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.plugged.PluggedAudit;
import io.rialto.node.plugged.PluggedRows;
import io.rialto.node.plugged.Rules;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.WatchRequest;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A machine that is plugged in, at a node's port: only what its contract has gets into the log, and
 * watchers see rows.
 */
final class PluggedAdapter implements MachineAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(PluggedAdapter.class);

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
  public Refusal fault(Command command) {
    if (!command.hasCall()) {
      return Refusal.invalid(isNotTrading());
    }
    MachineCall call = command.getCall();
    Rules rules = plugged.inForce();
    int since;
    try {
      Message request = rules.contract().command(call.getType()).parseKnownRequest(call.getBody());
      since = rules.service().since(request);
      signersByType.computeIfAbsent(
          call.getType(),
          type -> List.copyOf(rules.service().signers(request.getDescriptorForType())));
    } catch (IllegalArgumentException e) {
      return isKnownTo(plugged.contract(), call) && !isKnownTo(rules.contract(), call)
          ? Refusal.overloaded(call.getType() + " needs this node's jar: ./rialto cluster upgrade")
          : Refusal.invalid(e.getMessage());
    } catch (RuntimeException bug) {
      LOG.warn("the machine failed to say since when it has {}", call.getType(), bug);
      return Refusal.invalid(Contract.FAILURE + bug);
    }
    // UNAVAILABLE would send the client to another node, with all of its commands.
    return since > version
        ? Refusal.overloaded(
            call.getType() + " needs rows of version " + since + ": ./rialto cluster upgrade")
        : signatureFault(call);
  }

  private static boolean isKnownTo(Contract contract, MachineCall call) {
    try {
      contract.command(call.getType()).parseKnownRequest(call.getBody());
      return true;
    } catch (IllegalArgumentException unknown) {
      return false;
    }
  }

  @Override
  public Optional<String> fault(WatchRequest request) {
    return request.getUsersCount() == 0
        ? Optional.empty()
        : Optional.of(isNotTrading() + ": watch all, and no user");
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
        : Refusal.invalid(
            call.getType() + " is a fact, and none of its signers has signed this one");
  }

  private String isNotTrading() {
    return "this cluster's machine is " + plugged.contract().name() + ", not trading";
  }

  @Override
  public Answer query(MachineCall call, Identity asker, StateView view) {
    Context context =
        new Context(
            view.applied().logTimeMillis(),
            asker.caller().user(),
            asker.isAdministrator(),
            MachineMark.in(view).version());
    return plugged.query(call, context, view);
  }

  @Override
  public void dump(AuditBlock block, DumpLogRequest request, AuditXml xml) {
    String user = request.getUser();
    PluggedAudit.read(
        block,
        executed -> {
          if (user.isEmpty() || executed.command().user().equals(user)) {
            xml.writeCall(block, executed);
          }
        },
        key -> {});
  }

  @Override
  public Optional<News> newsBehind(StateView view, long index) {
    Set<String> keys = new TreeSet<>();
    boolean isWhole =
        AuditReader.behind(
            view,
            index,
            Limits.WATCH_ENTRIES_MAX,
            block -> PluggedAudit.read(block, executed -> {}, keys::add));
    return isWhole ? Optional.of(new ChangedRows(new PluggedRows(view), keys)) : Optional.empty();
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
