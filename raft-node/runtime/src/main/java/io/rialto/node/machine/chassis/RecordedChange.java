package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What an administrative change has come to, kept for its duplicates. It holds no secret, because a
 * state machine only ever sees their hashes.
 *
 * @param digest of the {@link Operation.RequestChange}
 */
record RecordedChange(long digest, Reply reply) {
  private static final int NO_BODY = 0;
  private static final int INVITATION = 1;
  private static final int INVITATION_REJECTION = 2;
  private static final int KEY_REJECTION = 3;
  private static final int ROSTER_REJECTION = 4;

  RowEncoder encode() {
    RowEncoder row =
        new RowEncoder()
            .fixed8(digest)
            .number(reply.outcome().number())
            .text(reply.message())
            .number(reply.index())
            .number(reply.term())
            .number(reply.logTimeMillis());
    return switch (reply.body()) {
      case Body.None _ -> row.byte1(NO_BODY);
      case Invitation invitation -> invitation.writeTo(row.byte1(INVITATION));
      case Invitation.Rejection reason -> row.byte1(INVITATION_REJECTION).text(reason.name());
      case ApiKey.Rejection reason -> row.byte1(KEY_REJECTION).text(reason.name());
      case Student.Rejection reason -> row.byte1(ROSTER_REJECTION).text(reason.name());
      default -> throw new IllegalStateException("no stored form for " + reply.body().getClass());
    };
  }

  static RecordedChange decode(byte[] row) {
    RowDecoder in = new RowDecoder(row);
    long digest = in.fixed8();
    Outcome outcome = Outcome.of((int) in.number());
    Reply reply =
        new Reply(outcome, in.text(), in.number(), in.number(), in.number(), 0, body(in), 0);
    in.end();
    return new RecordedChange(digest, reply);
  }

  private static Body body(RowDecoder in) {
    int kind = in.byte1();
    return switch (kind) {
      case NO_BODY -> Body.NONE;
      case INVITATION -> Invitation.read(in);
      case INVITATION_REJECTION -> Invitation.Rejection.valueOf(in.text());
      case KEY_REJECTION -> ApiKey.Rejection.valueOf(in.text());
      case ROSTER_REJECTION -> Student.Rejection.valueOf(in.text());
      default -> throw new IllegalStateException("a change's reply has the unknown body " + kind);
    };
  }
}
