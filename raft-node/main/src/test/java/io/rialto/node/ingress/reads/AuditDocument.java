package io.rialto.node.ingress.reads;

import io.rialto.node.application.AuditXml;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.trading.TradingXml;

/** Everyone's audit log as a dump has it, for tests of other packages. */
public final class AuditDocument {

  private AuditDocument() {}

  public static String of(StateReader state) {
    StringBuilder text = new StringBuilder(AuditXml.HEAD);
    TradingXml xml = new TradingXml(new AuditXml(text));
    state.scan(
        Table.AUDIT,
        new byte[0],
        null,
        (key, block) -> {
          AuditBlocks.decode(AuditBlock.open(block)).forEach(xml::write);
          return true;
        });
    return text.append(AuditXml.FOOT).toString();
  }
}
