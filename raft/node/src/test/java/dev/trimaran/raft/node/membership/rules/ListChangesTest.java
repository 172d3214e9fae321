package dev.trimaran.raft.node.membership.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NewMember;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListChangesTest {

  private static final NodeId N1 = new NodeId(1);
  private static final NodeId N2 = new NodeId(2);
  private static final NodeId N3 = new NodeId(3);
  private static final NodeId N4 = new NodeId(4);
  private static final NodeId N5 = new NodeId(5);
  private static final NewMember FOURTH = NewMember.of("n4", "n4:2380");
  private static final GroupNames NAMES = new GroupNames(Map.of(2L, "events"));
  private static final MemberList FOUNDING =
      MemberList.founding(
          Stream.of(N1, N2, N3)
              .map(id -> ClusterMember.founder(id, "n" + id, List.of("n" + id + ":2380")))
              .toList());
  private static final MemberList LIST = reported(FOUNDING, N1, N2, N3);

  private static MemberList reported(MemberList list, NodeId... ids) {
    for (NodeId id : ids) {
      list = ListChanges.report(list, id, "", Set.of(2L), Set.of());
    }
    return list;
  }

  private static MemberList settled(MemberList list) {
    return ListChanges.settle(ListChanges.settle(list, 2, list.version()), 5, list.version());
  }

  private static NodeReport report(long applied, long committed) {
    var position = new NodeReport.Position(applied, committed);
    return new NodeReport(
        Map.of(2L, position, 5L, new NodeReport.Position(9, 9)), "", false, Map.of());
  }

  private static void assertRejected(Reason reason, Runnable change) {
    assertThatThrownBy(change::run)
        .isInstanceOfSatisfying(
            MembershipException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  @Test
  void malformedNamesAndAddressesAreRejected() {
    for (String address :
        List.of(
            "",
            "n4",
            "n4:",
            ":2380",
            "n4:0",
            "n4:65536",
            "n4:23x0",
            "n 4:2380",
            "n4..a:2380",
            "10.0.4:2380",
            "10.0.0.256:2380",
            "10.0.0.4.:2380",
            "0.0.0.0:2380",
            "[::]:2380",
            "fd00::4:2380",
            "[fd00:::4]:2380",
            "https://n4:2380",
            "n4:2380/x",
            "a".repeat(254) + ":1")) {
      assertRejected(
          Reason.INVALID, () -> ListChanges.add(LIST, N4, NewMember.of("n4", address), null));
      assertRejected(Reason.INVALID, () -> ListChanges.update(LIST, N1, List.of(address)));
    }
    for (String name : List.of("n 4", "n4,n5", "n4=x", "n".repeat(256))) {
      assertRejected(
          Reason.INVALID, () -> ListChanges.add(LIST, N4, NewMember.of(name, "n4:1"), null));
    }
    assertRejected(Reason.INVALID, () -> ListChanges.update(LIST, N1, List.of()));
    assertRejected(
        Reason.INVALID, () -> ListChanges.update(LIST, N1, Collections.nCopies(9, "a:1")));
    List<String> valid =
        List.of("10.0.0.4:1", "[fd00::4]:2", "[fe80::4%eth0]:3", "db-4.example.:4");
    assertThat(MemberSyntax.checkAddresses(valid)).isEqualTo(valid);
  }

  @Test
  void duplicatesAreRejected() {
    assertRejected(Reason.DUPLICATE_ID, () -> ListChanges.add(LIST, N1, FOURTH, null));
    assertRejected(
        Reason.DUPLICATE_NAME, () -> ListChanges.add(LIST, N4, NewMember.of("n1", "a:1"), null));
    assertRejected(
        Reason.DUPLICATE_ADDRESS,
        () -> ListChanges.add(LIST, N4, NewMember.of("", "N1:02380"), N1));
    assertRejected(
        Reason.DUPLICATE_ADDRESS, () -> ListChanges.update(LIST, N2, List.of("n1:2380")));
    assertThat(ListChanges.report(LIST, N2, "n1", Set.of(2L), Set.of())).isSameAs(LIST);
  }

  @Test
  void aLeavingMemberFreesItsNameAndAddressButNeverItsId() {
    MemberList leaving = ListChanges.remove(LIST, Set.of(N3));
    assertThat(ListChanges.add(leaving, N4, NewMember.of("n3", "n3:2380"), null).learners())
        .containsExactly(N3, N4);
    assertThat(ListChanges.finishRemoval(leaving, Set.of(N3))).isSameAs(leaving);
    MemberList removed = ListChanges.finishRemoval(settled(leaving), Set.of(N3));
    assertThat(removed.removed()).containsExactly(N3);
    assertRejected(Reason.DUPLICATE_ID, () -> ListChanges.add(removed, N3, FOURTH, null));
    assertRejected(Reason.NOT_FOUND, () -> ListChanges.remove(removed, Set.of(N3)));
    assertRejected(Reason.NOT_FOUND, () -> ListChanges.promote(leaving, N3));
  }

  @Test
  void aReplacementChangesBothMembersInOneVersion() {
    MemberList added = ListChanges.add(LIST, N4, FOURTH, N2);
    assertThat(added.voters()).containsExactly(N1, N2, N3);
    assertRejected(Reason.INVALID, () -> ListChanges.add(added, N5, NewMember.of("", "a:1"), N2));
    assertRejected(Reason.INVALID, () -> ListChanges.add(added, N5, NewMember.of("", "a:1"), N4));
    assertRejected(Reason.NOT_LEARNER, () -> ListChanges.requireLearner(added, N4));
    MemberList promoted = ListChanges.promote(added, N4);
    assertThat(promoted.version()).isEqualTo(added.version() + 1);
    assertThat(promoted.voters()).containsExactly(N1, N3, N4);
    assertThat(promoted.learners()).containsExactly(N2);
  }

  @Test
  void aRemovalNeedsALiveMajorityInEveryGroup() {
    MemberList next = ListChanges.remove(LIST, Set.of(N3));
    var listOnly = new NodeReport(Map.of(5L, new NodeReport.Position(9, 9)), "", false, Map.of());
    ListChanges.requireLiveMajority(LIST, next, Map.of(N1, report(1, 1), N2, report(1, 1)), NAMES);
    assertRejected(
        Reason.NO_QUORUM,
        () -> ListChanges.requireLiveMajority(LIST, next, Map.of(N1, report(1, 1)), NAMES));
    assertThatThrownBy(() ->
            ListChanges.requireLiveMajority(
                LIST, next, Map.of(N1, report(1, 1), N2, listOnly), NAMES))
        .hasMessageContaining("n2 does not run events");
    assertRejected(Reason.NO_QUORUM, () -> ListChanges.remove(LIST, Set.of(N1, N2, N3)));
  }

  @Test
  void onlyTheMemberThatLeavesMayRunAnOldRelease() {
    MemberList mixed = reported(FOUNDING, N1, N2);
    assertRejected(Reason.UPGRADE_PENDING, () -> ListChanges.add(mixed, N4, FOURTH, null));
    assertRejected(Reason.UPGRADE_PENDING, () -> ListChanges.remove(mixed, Set.of(N2)));
    assertRejected(Reason.UPGRADE_PENDING, () -> ListChanges.update(mixed, N1, List.of("a:1")));
    assertThat(ListChanges.remove(mixed, Set.of(N3)).hasChanged()).isTrue();
    assertThat(ListChanges.add(mixed, N4, FOURTH, N3).hasChanged()).isTrue();
  }

  @Test
  void cancelingTheReplacementOfAnOldMemberRestoresTheUpgradeCheck() {
    MemberList replacing = ListChanges.add(reported(FOUNDING, N1, N2), N4, FOURTH, N3);
    MemberList cancelled = ListChanges.remove(replacing, Set.of(N4));
    assertRejected(Reason.UPGRADE_PENDING, () -> ListChanges.add(cancelled, N5, FOURTH, null));
  }

  @Test
  void theNumberOfMembersIsLimited() {
    MemberList list = LIST;
    for (int n = 4; n <= ListChanges.MAX_MEMBERS; n++) {
      list = ListChanges.add(list, new NodeId(n), NewMember.of("", "a:" + n), null);
    }
    MemberList full = list;
    assertRejected(
        Reason.TOO_MANY_MEMBERS, () -> ListChanges.add(full, new NodeId(99), FOURTH, null));
  }

  @Test
  void theFirstVotersOfAGroupAreRecordedOnce() {
    MemberList dormant = ListChanges.report(LIST, N1, "", Set.of(2L), Set.of(1L));
    MemberList later =
        ListChanges.report(
            ListChanges.remove(dormant, Set.of(N3)), N1, "", Set.of(1L, 3L), Set.of());
    assertThat(later.group(1).orElseThrow().firstVoters()).containsExactly(N1, N2, N3);
    assertThat(later.group(3).orElseThrow().firstVoters()).containsExactly(N1, N2);
  }

  @Test
  void onlyAGroupThatNeverHadAMajorityGetsNewFirstVoters() {
    MemberList list = ListChanges.report(LIST, N1, "", Set.of(2L, 3L), Set.of());
    list = settled(ListChanges.remove(reported(list, N1), Set.of(N2, N3)));
    list = ListChanges.finishRemoval(list, Set.of(N2));
    assertThat(list.group(3).orElseThrow().firstVoters()).containsExactly(N1, N2, N3);
    list = ListChanges.finishRemoval(settled(list), Set.of(N3));
    assertThat(list.group(3).orElseThrow().firstVoters()).containsExactly(N1);
    assertThat(list.group(2).orElseThrow().firstVoters()).containsExactly(N1, N2, N3);
  }

  @Test
  void progressComparesAJoiningMemberWithTheCommitIndex() {
    MemberList list = reported(ListChanges.add(LIST, N4, FOURTH, null), N4);
    var progress = new Progress(list, Map.of(N1, report(1000, 1000), N4, report(619, 700)), NAMES);
    assertThat(progress.statuses(_ -> "").getLast().waitsFor()).isEqualTo("events: 61 % copied");
  }

  @Test
  void aCommandAppliesOnlyToTheVersionThatItsAuthorSaw() throws IOException {
    var state = new ListState();
    MemberList next = ListChanges.add(LIST, N4, FOURTH.asLearner(), N1);
    assertThat(state.apply(ListState.command(null, LIST))).isTrue();
    assertThat(state.apply(ListState.command(null, FOUNDING))).isFalse();
    assertThat(state.apply(ListState.command(LIST, next))).isTrue();
    assertThat(state.apply(ListState.command(LIST, ListChanges.remove(LIST, Set.of(N3)))))
        .isFalse();
    var restored = new ListState();
    restored.restore(state.snapshot());
    assertThat(restored.list()).isEqualTo(next);
  }

  @Test
  void formatOneIsStableAndOtherBytesAreRejected() throws IOException {
    byte[] bytes =
        HexFormat.of()
            .parseHex(
                "01"
                    + "0000000000000001"
                    + "0000000000000000"
                    + "00000001"
                    + "0000000000000001"
                    + "000161"
                    + "00000001"
                    + "0003623a31"
                    + "03"
                    + "00000000"
                    + "00000000"
                    + "0000000000000000"
                    + "00000001"
                    + "0000000000000005"
                    + "00000001"
                    + "0000000000000001"
                    + "01"
                    + "0000000000000000");
    MemberList list = MemberList.founding(List.of(ClusterMember.founder(N1, "a", List.of("b:1"))));
    assertThat(MemberList.decode(bytes)).isEqualTo(list);
    assertThat(list.encode()).isEqualTo(bytes);
    for (int length = 0; length < bytes.length; length++) {
      byte[] truncated = Arrays.copyOf(bytes, length);
      assertThatIOException().isThrownBy(() -> MemberList.decode(truncated));
    }
    bytes[0] = 2;
    assertThatIOException()
        .isThrownBy(() -> MemberList.decode(bytes))
        .withMessageContaining("upgrade");
  }
}
