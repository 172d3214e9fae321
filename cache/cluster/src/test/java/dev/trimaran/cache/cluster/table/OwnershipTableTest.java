package dev.trimaran.cache.cluster.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.NodeEntry.State;
import dev.trimaran.cache.cluster.table.TableCommand.Define;
import dev.trimaran.cache.cluster.table.TableCommand.Forget;
import dev.trimaran.cache.cluster.table.TableCommand.Join;
import dev.trimaran.cache.cluster.table.TableCommand.SetPlan;
import dev.trimaran.cache.cluster.table.TableCommand.SetRows;
import dev.trimaran.cache.cluster.table.TableCommand.SetState;
import dev.trimaran.cache.core.model.Slots;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnershipTableTest {

  private static final ClusterShape SHAPE = new ClusterShape(new Slots(Slots.SHARDED), 2, 3);
  private static final Member A = new Member("a", 1);
  private static final Member B = new Member("b", 2);
  private static final Row OWNED = new Row(1, 1, A, List.of(A, B));

  private OwnershipTable table = OwnershipTable.EMPTY.apply(join("a", 0)).apply(join("b", 0));

  private static NodeFacts facts(String name) {
    return new NodeFacts(name, "", "", "", "", 1, true, NodeFacts.RELEASE);
  }

  private static Join join(String name, int previousRun) {
    return new Join(facts(name), 0, previousRun, SHAPE);
  }

  private static SetRows rows(Map<Integer, Row> rows) {
    return new SetRows(new TreeMap<>(rows));
  }

  /**
   * Asserts that the command increments the table's version and that repeating it has no effect.
   */
  private void changes(TableCommand command) {
    long version = table.version();
    table = table.apply(command);
    assertThat(table.version()).isEqualTo(version + 1);
    changesNothing(command);
  }

  private void changesNothing(TableCommand command) {
    assertThat(table.apply(command)).isSameAs(table);
  }

  private TableCommand factor(int copies) {
    var plan = new TableCommand.SetPlan(table.plan().number(), table.plan().value());
    return new TableCommand.SetReplicationFactor(copies, table.lastRun(), plan);
  }

  @Test
  void aChangeOfTheFactorIsIgnoredAfterARestartOrAnotherPlan() {
    TableCommand beforeRestart = factor(1);
    changes(join("a", 1));
    changesNothing(beforeRestart);
    TableCommand raise = factor(3);
    changes(raise);
    assertThat(table.shape().copies()).isEqualTo(3);
    changes(factor(2));
    changesNothing(raise);
  }

  private NodeEntry node(String name) {
    return Objects.requireNonNull(table.nodes().get(name));
  }

  @Test
  void theFirstNodeGivesTheClusterItsShapeAndId() {
    assertThat(table.id()).isNotZero();
    assertThat(table.shape()).isEqualTo(SHAPE);
    assertThat(table.rows()).hasSize(Slots.SHARDED).containsOnly(Row.FIRST);
    assertThat(table.planned(255)).isEmpty();

    long id = table.id();
    changes(new Join(facts("c"), 42, 0, new ClusterShape(SHAPE.slots(), 3, 5)));
    assertThat(table.id()).isEqualTo(id);
    assertThat(table.shape()).isEqualTo(SHAPE);
  }

  @Test
  void aLateJoinDoesNotBringBackANodeThatWasForgotten() {
    Join join =
        new Join(new NodeFacts("c", "", "", "", "", 1, false, NodeFacts.RELEASE), 0, 2, SHAPE);
    changes(join);
    Member member = node("c").member();
    changes(new TableCommand.SetState(member, NodeEntry.State.LEAVING));
    changes(new TableCommand.Forget(member));
    changesNothing(join);
  }

  @Test
  void aNodeWithADifferentShardCountCannotJoin() {
    changesNothing(new Join(facts("c"), 0, 0, new ClusterShape(new Slots(1), 2, 3)));
  }

  @Test
  void aRestartSupersedesThePreviousIncarnation() {
    changesNothing(join("a", 0));
    changesNothing(join("c", 1));
    changes(join("a", 1));
    assertThat(table.running(A)).isNull();
    assertThat(table.running(new Member("a", 3))).isEqualTo(node("a"));
    changesNothing(new SetState(A, State.LEAVING));
  }

  @ParameterizedTest
  @CsvSource({"STOPPING, ACTIVE", "LEAVING, LEAVING", "LOST, ACTIVE"})
  void onlyALeavingNodeKeepsItsStateWhenItStartsAgain(State before, State after) {
    changes(new SetState(A, before));
    changes(join("a", 1));
    assertThat(node("a").state()).isEqualTo(after);
  }

  @ParameterizedTest
  @CsvSource({
    "ACTIVE, STOPPING LEAVING LOST",
    "STOPPING, LEAVING LOST",
    "LEAVING, ACTIVE LOST",
    "LOST, ''"
  })
  void onlyAllowedNodeStateTransitionsAreApplied(State from, String allowed) {
    OwnershipTable start = table.apply(new SetState(A, from));
    for (State next : State.values()) {
      table = start;
      if (allowed.contains(next.name())) {
        changes(new SetState(A, next));
        assertThat(node("a").state()).isEqualTo(next);
      } else {
        changesNothing(new SetState(A, next));
      }
    }
  }

  @Test
  void aLostNodeIsNotReportedAsRunning() {
    changes(new SetState(A, State.LOST));
    assertThat(table.running(A)).isNull();
  }

  @Test
  void eachRowOfACommandSucceedsOrFailsIndependently() {
    changes(rows(Map.of(0, OWNED)));
    Row takenOver = OWNED.withPrimary(B);
    changes(rows(Map.of(0, takenOver, 1, takenOver, 2, OWNED, Slots.SHARDED, OWNED)));
    assertThat(table.rows().subList(0, 3)).containsExactly(takenOver, Row.FIRST, OWNED);
  }

  @Test
  void theFirstOfTwoConflictingRowUpdatesWins() {
    changes(rows(Map.of(7, OWNED)));
    changes(rows(Map.of(7, OWNED.withSet(List.of(A)))));
    changesNothing(rows(Map.of(7, OWNED.withPrimary(B))));
  }

  @Test
  void aNodeIsForgottenOnlyWhenLeavingAndNoLongerAnInSyncReplica() {
    changesNothing(new Forget(B));
    changes(rows(Map.of(9, OWNED)));
    changes(new SetState(B, State.LEAVING));
    changesNothing(new Forget(B));
    changes(rows(Map.of(9, OWNED.withSet(List.of(A)))));
    changesNothing(new Forget(new Member("b", 1)));
    changes(new Forget(B));
    assertThat(table.nodes()).containsOnlyKeys("a");

    changes(join("b", 0));
    assertThat(node("b").run()).as("no run id comes twice").isEqualTo(3);
  }

  @Test
  void aNewPlanMustMatchThePlanVersionAndTheShardCount() {
    List<List<String>> plan = Collections.nCopies(Slots.SHARDED, List.of("b", "a"));
    changesNothing(new SetPlan(1, plan));
    changesNothing(new SetPlan(0, plan.subList(0, 1)));
    changes(new SetPlan(0, plan));
    assertThat(table.planned(3)).containsExactly("b", "a");
  }

  @Test
  void definitionsAreSetAndRemoved() {
    changes(new Define(0, new TreeMap<>(Map.of("user ann", "on", "user bob", "off"))));
    changesNothing(new Define(0, new TreeMap<>(Map.of("user eve", "on"))));
    changes(new Define(1, new TreeMap<>(Map.of("user ann", ""))));
    assertThat(table.definitions().value()).isEqualTo(Map.of("user bob", "off"));
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 1", "2, 2, 1", "3, 2, 2", "4, 3, 2", "5, 3, 3"})
  void theFencedMembersIntersectEveryQuorum(int members, int quorum, int toFence) {
    List<Member> set = IntStream.rangeClosed(1, members).mapToObj(i -> new Member("a", i)).toList();
    assertThat(Row.quorum(set)).isEqualTo(quorum);
    assertThat(new Row(1, 1, A, set).toFence()).isEqualTo(toFence);
  }
}
