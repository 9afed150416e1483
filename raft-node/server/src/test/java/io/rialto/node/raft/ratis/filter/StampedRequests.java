package io.rialto.node.raft.ratis.filter;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.ratis.StoredReplica;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.util.ProtoUtils;

/** Raft requests as a node of a given incarnation sends them, and the check of their receiver. */
public final class StampedRequests {
  static final List<Member> PAIR = Member.parseAll("n1=h:1/h:2,n2=h:3/h:4");

  private StampedRequests() {}

  public static IncarnationCheck node(long incarnation) throws IOException {
    Membership membership = new Membership("rialto", "n1", PAIR);
    membership.cluster().applied(1, incarnation);
    return new IncarnationCheck(membership);
  }

  public static Message sent(Message kind, String sender, long incarnation) throws IOException {
    RaftRpcRequestProto header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(ByteString.copyFromUtf8(sender))
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(StoredReplica.groupId("rialto")))
            .build();
    Message request =
        kind.toBuilder().setField(kind.getDescriptorForType().findFieldByNumber(1), header).build();
    return kind.getParserForType().parseFrom(node(incarnation).stamp(request).toByteArray());
  }
}
