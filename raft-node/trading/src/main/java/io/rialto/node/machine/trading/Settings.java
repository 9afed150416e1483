package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Rules;

/** The replicated settings that administrators choose; since storage format 7. */
final class Settings {
  private static final Rules DEFAULTS =
      Rules.newBuilder().setClientIdRetentionMillis(MachineLimits.RETENTION_MILLIS_DEFAULT).build();

  private final Rows rows;
  private Rules rules;

  Settings(Rows rows) {
    this.rows = rows;
    rules = in(rows);
  }

  static Rules in(StateReader state) {
    byte[] row = state.get(Table.META, Keys.RULES);
    return row == null ? DEFAULTS : Messages.parse(Rules.parser(), ByteString.copyFrom(row));
  }

  Rules rules() {
    return rules;
  }

  void set(Rules next) {
    rules = next;
    rows.put(Table.META, Keys.RULES, next.toByteArray());
  }
}
