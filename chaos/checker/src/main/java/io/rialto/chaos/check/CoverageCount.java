package io.rialto.chaos.check;

import io.rialto.chaos.history.Call;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.MachineCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the {@link Coverage} of a history from the calls and answers that its clients saw. */
final class CoverageCount {
  private static final String SUMMARY = "Summary";

  private CoverageCount() {}

  static Coverage of(HistoryContents history, Optional<MachineJar> machine) {
    return machine.isPresent()
        ? ofCustom(history.operations, machine.get().contract(), machine.get().canWait())
        : ofTrading(history.operations, history.began == null ? List.of() : history.began.load());
  }

  /**
   * Of a custom state machine, all of whose methods and fields should be exercised.
   *
   * @param canWait whether some of its queries can wait for a change
   */
  static Coverage ofCustom(List<Operation> operations, Contract contract, boolean canWait) {
    Map<String, MethodCount> counts = new LinkedHashMap<>();
    Map<String, Contract.Method> methods = new HashMap<>();
    for (Contract.Method method : contract.methods()) {
      methods.put(typeOf(method), method);
      counts.put(typeOf(method), countOf(method));
    }
    for (Operation operation : operations) {
      MachineCall call = callOf(operation);
      MethodCount count = counts.get(call.getType());
      if (count != null) {
        count.add(operation);
        count.addToCases(operation, methods.get(call.getType()).parseRequest(call.getBody()));
      }
    }
    List<Coverage.Method> counted = counts.values().stream().map(MethodCount::method).toList();
    List<Coverage.Gap> gaps = new ArrayList<>();
    counts.values().forEach(count -> gaps.addAll(count.gaps()));
    if (canWait && counted.stream().allMatch(method -> method.waits().asked() == 0)) {
      gaps.add(
          new Coverage.Gap(
              MethodCount.WAITS,
              "no query waited or was woken: the model's nextWaitMillis asked for no wait"));
    }
    return new Coverage(counted, gaps, List.of());
  }

  /**
   * Of trading, whose load calls only some of its methods.
   *
   * @param load the methods that it was meant to call; none if the history does not say
   */
  static Coverage ofTrading(List<Operation> operations, List<String> load) {
    Map<String, MethodCount> counts = tradingMethods();
    for (Operation operation : operations) {
      MethodCount count = counts.get(tradingKeyOf(operation));
      if (count != null) {
        count.add(operation);
      }
    }
    List<Coverage.Method> methods = new ArrayList<>();
    List<Coverage.Gap> gaps = new ArrayList<>();
    List<String> notInLoad = new ArrayList<>();
    for (MethodCount count : counts.values()) {
      Coverage.Method method = count.method();
      if (method.outcomes().calls() > 0 || load.contains(method.name())) {
        methods.add(method);
        gaps.addAll(count.gaps());
      } else {
        notInLoad.add(method.name());
      }
    }
    return new Coverage(methods, gaps, notInLoad);
  }

  /** Those that the gaps of a custom state machine can have, or else those of trading. */
  static List<String> gapNames(Optional<Contract> custom) {
    if (custom.isEmpty()) {
      return tradingMethods().values().stream()
          .flatMap(count -> count.gapNames().stream())
          .toList();
    }
    List<String> names = new ArrayList<>();
    for (Contract.Method method : custom.get().methods()) {
      names.addAll(countOf(method).gapNames());
      if (method.isQuery()) {
        names.add(method.name() + "." + MethodCount.WAITS);
      }
    }
    names.add(MethodCount.WAITS);
    return List.copyOf(names);
  }

  private static MethodCount countOf(Contract.Method method) {
    return new MethodCount(
        method.name(), FieldCondition.of(method.request().getDescriptorForType()));
  }

  /** By {@link #tradingKeyOf}. */
  private static Map<String, MethodCount> tradingMethods() {
    Map<String, MethodCount> counts = new LinkedHashMap<>();
    for (CommandKind kind : CommandKind.values()) {
      if (kind != CommandKind.COMMAND_KIND_UNSPECIFIED && kind != CommandKind.UNRECOGNIZED) {
        counts.put(kind.name(), new MethodCount(kind.name(), List.of()));
      }
    }
    counts.put(SUMMARY, new MethodCount(SUMMARY, List.of()));
    Contract.of("trading", CallsProto.getDescriptor().findServiceByName("TradingCalls"))
        .methods()
        .forEach(method -> counts.put(typeOf(method), new MethodCount(method.name(), List.of())));
    return counts;
  }

  private static String tradingKeyOf(Operation operation) {
    Command command = operation.command();
    if (command != null && !command.hasCall()) {
      return command.getKind().name();
    }
    return operation.call instanceof Call.Read ? SUMMARY : callOf(operation).getType();
  }

  /** An empty one if the operation is no typed call. */
  private static MachineCall callOf(Operation operation) {
    if (operation.call instanceof Call.Query query) {
      return query.request();
    }
    Command command = operation.command();
    return command == null ? MachineCall.getDefaultInstance() : command.getCall();
  }

  private static String typeOf(Contract.Method method) {
    return method.request().getDescriptorForType().getFullName();
  }
}
