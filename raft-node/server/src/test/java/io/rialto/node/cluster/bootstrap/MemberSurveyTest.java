package io.rialto.node.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.cluster.bootstrap.MemberSurvey.Disk;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberSurveyTest {

  @Test
  void aClusterIsBornWhenEveryMemberHoldsNothing() {
    assertThat(call(Disk.BLANK).isNewCluster()).isTrue();
    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.BLANK).isNewCluster()).isTrue();

    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.SILENT).isNewCluster()).isFalse();
    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.HOLDS_DATA).isNewCluster()).isFalse();
    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.STRANGE).isNewCluster()).isFalse();
  }

  @Test
  void theOperatorsWordStandsInForASilentMemberAndForNoOther() {
    Set<String> n3 = Set.of("n3");
    assertThat(call(n3, Disk.BLANK, Disk.BLANK, Disk.SILENT).isNewCluster()).isTrue();

    assertThat(call(n3, Disk.BLANK, Disk.SILENT, Disk.SILENT).isNewCluster()).isFalse();
    assertThat(call(n3, Disk.BLANK, Disk.BLANK, Disk.HOLDS_DATA).isNewCluster()).isFalse();
    assertThat(call(n3, Disk.BLANK, Disk.BLANK, Disk.STRANGE).isNewCluster()).isFalse();
  }

  @Test
  void onlyOfTwoMembersDoesTheOneWithDataHoldAllOfIt() {
    assertThat(call(Disk.BLANK, Disk.HOLDS_DATA).isReturnToTheOnlyOther()).isTrue();

    assertThat(call(Disk.BLANK, Disk.SILENT).isReturnToTheOnlyOther()).isFalse();
    assertThat(call(Disk.BLANK, Disk.HOLDS_DATA, Disk.HOLDS_DATA).isReturnToTheOnlyOther())
        .isFalse();
  }

  @Test
  void whoeverWaitsForABirthIsToldWhomToStart() {
    assertThat(call(Disk.BLANK, Disk.SILENT, Disk.SILENT).advice())
        .isEqualTo(
            "waiting for n2 and n3: an empty node first asks each member whether it holds"
                + " data. Start n2 and n3. Only for members that never held data of this cluster there"
                + " is --without n2,n3, beside --bootstrap");
    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.STRANGE).advice())
        .isEqualTo(
            "where n3 should be, another node or cluster answers: compare --members and"
                + " --cluster-id");
  }

  @Test
  void aLostMajorityIsToldWhoHasDataAndWhoseMustComeBack() {
    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.HOLDS_DATA).advice())
        .isEqualTo(
            "n3 holds data of this cluster, n1 and n2 hold none. No leader can be elected"
                + " until 1 of n1 and n2"
                + " can start from its former data: stop it, put its directory or disk back, start"
                + " it");
    assertThat(call(Disk.BLANK, Disk.BLANK, Disk.BLANK, Disk.BLANK, Disk.HOLDS_DATA).advice())
        .contains("until 2 of n1, n2, n3 and n4 can start");
  }

  @Test
  void aMajorityThatIsOnlySilentIsToBeStarted() {
    assertThat(call(Disk.BLANK, Disk.SILENT, Disk.HOLDS_DATA).advice())
        .isEqualTo(
            "n3 holds data of this cluster, n1 holds none. Start n2 with the data directory that was"
                + " there before");
    assertThat(call(Disk.BLANK, Disk.HOLDS_DATA, Disk.HOLDS_DATA).advice())
        .endsWith("Waiting until a leader among n2 and n3 answers");
  }

  private static MemberSurvey call(Disk... disks) {
    return call(Set.of(), disks);
  }

  /** Of members n1, n2, … */
  private static MemberSurvey call(Set<String> neverHeldData, Disk... disks) {
    Map<String, Disk> members = new HashMap<>();
    for (Disk disk : disks) {
      members.put("n" + (members.size() + 1), disk);
    }
    return MemberSurvey.of(members, neverHeldData);
  }
}
