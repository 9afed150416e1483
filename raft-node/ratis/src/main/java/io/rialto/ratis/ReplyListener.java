package io.rialto.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;

/** A log appender that sees its follower's replies, which Ratis shows to no subclass. */
public interface ReplyListener {
  /** Comes on a gRPC thread, after Ratis has handled the reply. */
  void replied(AppendEntriesReplyProto reply);
}
