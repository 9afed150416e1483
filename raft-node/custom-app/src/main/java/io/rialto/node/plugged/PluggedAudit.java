package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Step;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.proto.trading.MachineCall;
import java.util.function.Consumer;

/**
 * The audit events of a machine that is plugged in: each command with its answer, and the keys of
 * changed rows. Stateless.
 */
public final class PluggedAudit {
  private static final int COMMAND = 1;
  private static final int CHANGED = 2;
  private static final int CALLBACK = 3;

  /** A command that was executed, under its transaction number. */
  public record Executed(long logIndex, PluggedCommand command, Answer answer) {}

  /**
   * A call of {@code restored}, of {@code resumed}, or of a {@code timePassed} that has changed
   * rows; from API level 2 on.
   *
   * @param sinceMillis the argument of {@code resumed}; else 0
   */
  public record Callback(String method, long sinceMillis) {}

  private PluggedAudit() {}

  static void command(Step step, long number, PluggedCommand command, Answer answer) {
    step.audit().mayBeNew(command.user());
    RowEncoder event = step.audit().begin(COMMAND, step.audit().placeOf(command.user()), number);
    event.number(step.moment().index()).block(command.call().toByteArray());
    event.number(answer.outcome().number()).text(answer.message());
    PluggedReply.FORM.write(answer.body(), event);
  }

  static void callback(Step step, String method, long sinceMillis) {
    step.audit().begin(CALLBACK, step.audit().placeOf(""), 0).text(method).number(sinceMillis);
  }

  static void changed(Step step, byte[] key) {
    step.audit().begin(CHANGED, step.audit().placeOf(""), 0).block(key);
  }

  /**
   * Hands on a block's events, in log order; throws {@link IllegalStateException} if it is damaged.
   */
  public static void read(
      AuditBlock block,
      Consumer<Executed> commands,
      Consumer<Callback> callbacks,
      Consumer<String> changedKeys) {
    RowDecoder in = block.events();
    for (long left = block.count(); left > 0; left--) {
      int type = in.byte1();
      String user = block.users().get((int) in.number());
      long number = in.number();
      switch (type) {
        case COMMAND -> commands.accept(executed(in, user, number));
        case CHANGED -> changedKeys.accept(in.text());
        case CALLBACK -> callbacks.accept(new Callback(in.text(), in.number()));
        default -> throw new IllegalStateException("an audit event of unknown type " + type);
      }
    }
    in.end();
  }

  private static Executed executed(RowDecoder in, String user, long number) {
    long logIndex = in.number();
    MachineCall call = Messages.parse(MachineCall.parser(), ByteString.copyFrom(in.block()));
    Answer answer =
        new Answer(Outcome.of((int) in.number()), in.text(), PluggedReply.FORM.read(in));
    return new Executed(logIndex, new PluggedCommand(user, number, call), answer);
  }
}
