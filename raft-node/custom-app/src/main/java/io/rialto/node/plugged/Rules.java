package io.rialto.node.plugged;

import com.google.protobuf.Message;
import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.machine.plugin.RuleLimits;
import io.rialto.machine.plugin.Schema;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.MachineCall;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The loaded code of one jar. Any thread.
 *
 * @param methods the contract's, which makes a new list each time
 */
public record Rules(
    Service service, Contract contract, List<Contract.Method> methods, CallSchemaCheck calls) {

  /** Throws {@link IllegalArgumentException} if the service's API cannot be carried. */
  Rules(Service service) {
    this(service, new Contract(service));
  }

  private Rules(Service service, Contract contract) {
    this(service, contract, contract.methods(), new CallSchemaCheck(contract));
    long retentionMillis = requestRetentionMillis();
    if (retentionMillis < ChassisLimits.REQUEST_LIFE_MILLIS
        || retentionMillis > ChassisLimits.REQUEST_RETENTION_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "requestIdRetentionMillis() must be 10 minutes to 3650 days, not " + retentionMillis);
    }
  }

  /** Throws {@link IllegalArgumentException} if the jar cannot be used; says why. */
  static Rules of(Code jar) {
    try {
      return new Rules(MachineJar.serviceOf(jar.bytes(), "jar " + jar));
    } catch (IOException | LinkageError e) {
      throw new IllegalArgumentException("jar " + jar + " cannot be loaded on its own: " + e, e);
    }
  }

  /** That of a jar in memory, which is how nodes run it. */
  public static Schema schemaOf(Code jar) {
    return of(jar).schema();
  }

  Schema schema() {
    return Schema.of(service);
  }

  long requestRetentionMillis() {
    return service instanceof ServiceV2 level2
        ? level2.requestIdRetentionMillis()
        : ChassisLimits.REQUEST_RETENTION_MILLIS_DEFAULT;
  }

  boolean isLevel2() {
    return service instanceof ServiceV2;
  }

  /** Throws {@link IllegalArgumentException} unless this code takes the call as a command. */
  public Message parseCommand(MachineCall call) {
    requireSize(call);
    return contract.command(call.getType()).parseKnownRequest(call.getBody());
  }

  void requireSize(MachineCall call) {
    Optional<String> fault = MachineCalls.checkSize(call, RuleLimits.requestBytesMax(service));
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
  }

  /** Why this code cannot run in a storage format; empty if it can. */
  Optional<String> whyUnfitFor(int format) {
    return isLevel2() && !Feature.API_LEVEL_2.isIn(format)
        ? Optional.of(
            "a jar of API level 2 needs storage format 8, which `cluster upgrade` gives a running"
                + " cluster (docs/operating/state-machines.md)")
        : Optional.empty();
  }

  /** The state machine's name, and the newest version that this code can write. */
  public MachineMark mark() {
    return new MachineMark(contract.name(), service.version());
  }
}
