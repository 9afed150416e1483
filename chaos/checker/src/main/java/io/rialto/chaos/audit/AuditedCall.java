package io.rialto.chaos.audit;

import com.google.protobuf.ByteString;
import io.rialto.proto.trading.MachineCall;

/**
 * A command of a machine that is plugged in, as the audit log has it.
 *
 * @param timeMillis log time
 * @param rejection why it was rejected; empty if it was done
 */
public record AuditedCall(
    long logIndex,
    long timeMillis,
    long number,
    String user,
    MachineCall call,
    ByteString reply,
    String rejection,
    String reason) {}
