package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What a sequence or request id has come to, kept for duplicates: the reply, and what tells the
 * command that it answers from another.
 *
 * <p>All that a row of trading holds is bounded (64 characters a user, 128 a cryptokey, none of a
 * file's name), so that with its key it takes at most 256 bytes, and a session's full window of
 * 65,536 replies 16 MB. Only a cryptokey of over 100 characters can add to that, 24 bytes at most.
 *
 * @param command null for a mark of {@link Operation.Resolve}: the sequence never was applied and
 *     never will be
 * @param summaryOf the user whose account goes with the reply, made afresh each time; empty if none
 */
public record RecordedReply(CommandDigest command, String summaryOf, Reply reply) {
  private static final int CANCELLED = 0;
  private static final int COMMAND = 1;

  public static RecordedReply of(MachineCommand command, Reply reply, CommandDigest.Maker digests) {
    return new RecordedReply(digests.of(command), summaryOf(command, reply), reply);
  }

  static String summaryOf(MachineCommand command, Reply reply) {
    return command.onlyLooks() && reply.outcome() == Outcome.OK ? command.user() : "";
  }

  public static RecordedReply cancelled(Reply reply) {
    return new RecordedReply(null, "", reply);
  }

  /** A mark answers every command: nothing was recorded that it could differ from. */
  public boolean answers(MachineCommand sent, CommandDigest.Maker digests) {
    return command == null || command.equals(digests.of(sent));
  }

  public RowEncoder encodeInto(RowEncoder encoder, Body.Form bodies) {
    if (command == null) {
      encoder.byte1(CANCELLED);
    } else {
      encoder.byte1(COMMAND).fixed8(command.high()).fixed8(command.low()).text(summaryOf);
    }
    encoder
        .number(reply.outcome().number())
        .text(reply.message())
        .number(reply.index())
        .number(reply.term())
        .number(reply.logTimeMillis())
        .number(reply.number());
    bodies.write(reply.body(), encoder);
    bodies.writeTail(reply.body(), encoder.number(reply.session()));
    return encoder;
  }

  public static RecordedReply decode(byte[] row, Body.Form bodies) {
    RowDecoder decoder = new RowDecoder(row);
    boolean cancelled = decoder.byte1() == CANCELLED;
    CommandDigest command =
        cancelled ? null : new CommandDigest(decoder.fixed8(), decoder.fixed8());
    String summaryOf = cancelled ? "" : decoder.text();
    Reply reply =
        new Reply(
            Outcome.of((int) decoder.number()),
            decoder.text(),
            decoder.number(),
            decoder.number(),
            decoder.number(),
            decoder.number(),
            bodies.read(decoder),
            decoder.number());
    if (!decoder.isAtEnd()) {
      reply = reply.withBody(bodies.readTail(reply.body(), decoder));
    }
    decoder.end();
    return new RecordedReply(command, summaryOf, reply);
  }
}
