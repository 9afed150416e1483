package io.rialto.node.ingress.adapter;

import io.rialto.node.ingress.auth.Identity;
import io.rialto.node.ingress.reads.AuditXml;
import io.rialto.node.ingress.watch.WatchReplies;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.WatchRequest;
import java.util.Optional;
import java.util.Set;

/** What a node's port does otherwise for each machine. Any thread. */
public sealed interface MachineAdapter permits TradingAdapter, PluggedAdapter {

  /** What a watcher does not know yet. */
  interface News {

    /** How many accounts or rows have changed. */
    int count();

    /** As {@link MachineAdapter#tellAll}, of these alone. */
    boolean tell(Set<String> users, WatchReplies replies);
  }

  static MachineAdapter of(ReplicatedMachine machine) {
    return machine.blueprint() instanceof Plugged plugged
        ? new PluggedAdapter(plugged, machine)
        : new TradingAdapter(machine);
  }

  /** Why a command of a sound shape is kept out of the log; null if it is not. */
  Refusal fault(Command command);

  /** Why a watch is refused; empty if it is not. */
  Optional<String> fault(WatchRequest request);

  /** Answers a query; throws {@link IllegalArgumentException} if the machine has no such one. */
  Answer query(MachineCall call, Identity asker, StateView view);

  /** Writes those of a block's events that a request asks for. */
  void dump(AuditBlock block, DumpLogRequest request, AuditXml xml);

  /** What has changed behind a log index; empty if that lies too far back. */
  Optional<News> newsBehind(StateView view, long index);

  /**
   * Tells a watcher of these users, or with none of all, everything; false if there was no use in
   * going on.
   */
  boolean tellAll(StateView view, Set<String> users, WatchReplies replies);
}
