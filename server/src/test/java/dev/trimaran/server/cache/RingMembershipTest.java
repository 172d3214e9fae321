package dev.trimaran.server.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The member "b" is replaced by a new member with the same name. */
final class RingMembershipTest {

  private static final NodeId OLD = new NodeId(2);
  private static final NodeId NEW = new NodeId(3);
  private static final OwnershipTable ONLY_A = with(OwnershipTable.EMPTY, "a");
  private static final OwnershipTable BOTH = with(ONLY_A, "b");

  private static OwnershipTable with(OwnershipTable table, String name) {
    var facts = new NodeFacts(name, "", "", "", "", 1, true, NodeFacts.RELEASE);
    return table.apply(new TableCommand.Join(facts, 1, 0, table.shape()));
  }

  private static MemberList list(State old, String newName) {
    return new MemberList(
        2,
        2,
        List.of(
            ClusterMember.founder(new NodeId(1), "a", List.of("a:1")),
            ClusterMember.founder(OLD, "b", List.of("b:1")).withState(old),
            ClusterMember.founder(NEW, newName, List.of("c:1")).withState(State.JOINING)),
        List.of());
  }

  @Test
  void aReplacementJoinsOnlyOnceItIsNamedAndTheOldMemberIsRemoved() {
    assertThat(RingMembership.mayJoin(list(State.LEAVING, "b"), BOTH, NEW, "b")).isFalse();
    assertThat(RingMembership.mayJoin(list(State.REMOVED, ""), ONLY_A, NEW, "b")).isFalse();
    assertThat(RingMembership.mayJoin(list(State.REMOVED, "b"), ONLY_A, NEW, "b")).isTrue();
  }

  @Test
  void theOldMemberRejoinsOnlyToHandOverItsData() {
    assertThat(RingMembership.mayJoin(list(State.LEAVING, "b"), BOTH, OLD, "b")).isTrue();
    assertThat(RingMembership.mayJoin(list(State.LEAVING, "b"), ONLY_A, OLD, "b")).isFalse();
  }

  @Test
  void theNameLeavesTheTableOnlyWhileTheOldMemberIsLeaving() {
    assertThat(RingMembership.next(list(State.LEAVING, "b"), BOTH))
        .isEqualTo(new TableCommand.SetState(new Member("b", 2), NodeEntry.State.LEAVING));
    assertThat(RingMembership.next(list(State.REMOVED, "b"), BOTH)).isNull();
  }
}
