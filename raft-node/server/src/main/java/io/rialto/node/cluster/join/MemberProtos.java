package io.rialto.node.cluster.join;

import io.rialto.node.member.Member;
import java.util.List;

/** Members as the contract writes them. */
public final class MemberProtos {
  private MemberProtos() {}

  public static List<io.rialto.proto.cluster.Member> of(List<Member> members) {
    return members.stream().map(MemberProtos::of).toList();
  }

  public static io.rialto.proto.cluster.Member of(Member member) {
    return member.toProto();
  }

  /** Throws {@link IllegalArgumentException} naming what is wrong. */
  public static Member read(io.rialto.proto.cluster.Member member) {
    String text = member.getNodeId() + "=" + member.getRaftEndpoint() + "/" + member.getEndpoint();
    return Member.parseAll(text).get(0);
  }
}
