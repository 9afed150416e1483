package io.rialto.node.member;

/**
 * The refusal of a newcomer whose id is another node's. Released leaders give it no code of its
 * own, so a newcomer recognizes it by its words, which must not change.
 */
public final class TakenId {
  private static final String KNOWN = " knows another node as ";
  private static final String MEMBER = " is a member already, at ";

  private TakenId() {}

  public static String knownTo(String nodeId, String id) {
    return nodeId + KNOWN + id + ": join with another --id, on an empty directory";
  }

  /** The member has the newcomer's id or its Raft address. */
  public static String byMember(Member member) {
    return member.id()
        + MEMBER
        + member.service()
        + ": join with another --id or --address, on an empty directory";
  }

  /** Whether a leader's refusal says that this id is another node's. */
  public static boolean isIn(String refusal, String id) {
    return refusal.contains(KNOWN + id + ":") || refusal.startsWith(id + MEMBER);
  }
}
