package io.rialto.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

class MembershipTest {

  private static final List<Member> FIRST = Member.parseAll("n1=a:1/a:2,n2=b:1/b:2,n3=c:1/c:2");
  private static final List<Member> LATER = Member.parseAll("n3=c:1/c:2,n1.2=d:1/d:2,n2=b:1/b:2");

  @Test
  void whatItToldFollowsTheLog() {
    Membership membership = new Membership("c1", "n3", FIRST);
    var endpoints = membership.endpoints();
    assertThat(endpoints).containsOnlyKeys("n1", "n2", "n3");

    membership.become(LATER);

    assertThat(membership.ids()).containsExactly("n1.2", "n2", "n3");
    assertThat(membership.otherIds()).containsExactly("n1.2", "n2");
    assertThat(membership.has("n1")).isFalse();
    assertThat(endpoints).containsOnlyKeys("n1.2", "n2", "n3").containsEntry("n1.2", "d:2");
  }

  @Test
  void aNodeKnowsItselfAlsoWhileAndAfterItIsNoMember() {
    Member self = Member.parseAll("n4=e:1/e:2").get(0);
    Membership joining = Membership.ofNewcomer("c1", self, FIRST);
    assertThat(joining.self()).isEqualTo(self);
    assertThat(joining.others()).hasSize(3);

    Membership letGo = new Membership("c1", "n1", FIRST);
    letGo.become(LATER);
    assertThat(letGo.self().service()).hasToString("a:2");
    assertThat(letGo.others()).hasSize(3);
  }

  @Test
  void anIdIsThatOfItsFirstNodeAlsoAfterItHasGone() {
    Membership membership = new Membership("c1", "n3", FIRST);
    membership.become(LATER);
    Member elsewhere = Member.parseAll("n1=f:1/f:2").get(0);

    assertThat(membership.formerIds()).containsExactly("n1");
    assertThat(membership.isAnothers(elsewhere)).isTrue();
    assertThat(membership.isAnothers(FIRST.get(0))).isFalse();
    assertThat(membership.isAnothers(Member.parseAll("n5=f:1/f:2").get(0))).isFalse();
  }

  @Test
  void whoIsNotAmongTheFirstMembersHasToJoin() {
    assertThatThrownBy(() -> new Membership("c1", "n4", FIRST))
        .isInstanceOf(NoSuchElementException.class);
  }
}
