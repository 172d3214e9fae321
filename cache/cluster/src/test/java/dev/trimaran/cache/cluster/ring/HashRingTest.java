package dev.trimaran.cache.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -Dring.print=true} prints the statistics of a growing ring. */
class HashRingTest {

  private static final List<List<String>> NEW_RING = Collections.nCopies(Slots.SHARDED, List.of());

  private static NodeFacts node(String name, String zone, int weight) {
    return new NodeFacts(name, "", "", "", zone, weight, false, NodeFacts.RELEASE);
  }

  private static String name(int number) {
    return "n" + (1000 + number);
  }

  private static List<NodeFacts> equalNodes(int count) {
    return IntStream.range(0, count).mapToObj(i -> node(name(i), "", 1)).toList();
  }

  /** The plan of a ring whose nodes have joined one by one. */
  private static List<List<String>> grown(List<NodeFacts> nodes, int copies) {
    List<List<String>> plan = NEW_RING;
    for (int count = 1; count <= nodes.size(); count++) {
      plan = HashRing.plan(plan, nodes.subList(0, count), copies);
    }
    return plan;
  }

  private static List<Integer> copies(List<List<String>> plan, List<NodeFacts> nodes) {
    return nodes.stream()
        .map(node -> (int) plan.stream().filter(row -> row.contains(node.name())).count())
        .toList();
  }

  private static List<Integer> primaries(List<List<String>> plan, List<NodeFacts> nodes) {
    return copies(plan.stream().map(row -> row.subList(0, 1)).toList(), nodes);
  }

  private static int spread(List<Integer> counts) {
    return Collections.max(counts) - Collections.min(counts);
  }

  /** The receiver of each replica that must be transferred. */
  private static List<String> transfers(List<List<String>> before, List<List<String>> after) {
    return IntStream.range(0, after.size())
        .boxed()
        .flatMap(i -> after.get(i).stream().filter(name -> !before.get(i).contains(name)))
        .toList();
  }

  private static long ranges(List<List<String>> plan) {
    return IntStream.range(0, plan.size())
        .filter(i -> i == 0 || !plan.get(i).getFirst().equals(plan.get(i - 1).getFirst()))
        .count();
  }

  private static void assertEven(List<List<String>> plan, List<NodeFacts> nodes) {
    assertThat(spread(copies(plan, nodes))).as("copies").isLessThanOrEqualTo(1);
    assertThat(spread(primaries(plan, nodes))).as("primaries").isLessThanOrEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"3, 170, 31", "10, 51, 109", "25, 20, 178", "100, 5, 219"})
  void aJoinMovesOneShareAndLeavesTheRingEven(int count, int moved, int maxRanges) {
    List<NodeFacts> nodes = equalNodes(count);
    List<List<String>> before = grown(nodes.subList(0, count - 1), 2);
    List<List<String>> plan = HashRing.plan(before, nodes, 2);
    if (Boolean.getBoolean("ring.print")) {
      System.out.printf(
          Locale.ROOT,
          "%d nodes: fullest / mean %.2f data, %.2f primaries; %d copies moved, %d new primaries;"
              + " %d ranges%n",
          count,
          Collections.max(copies(plan, nodes)) * count / 512.0,
          Collections.max(primaries(plan, nodes)) * count / 256.0,
          transfers(before, plan).size(),
          IntStream.range(0, Slots.SHARDED)
              .filter(i -> !plan.get(i).getFirst().equals(before.get(i).getFirst()))
              .count(),
          ranges(plan));
    }
    assertEven(plan, nodes);
    assertThat(transfers(before, plan)).hasSize(moved).containsOnly(name(count - 1));
    assertThat(ranges(plan)).isLessThanOrEqualTo(maxRanges);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 8", "5, 25", "10, 109", "100, 219"})
  void aRingThatBeginsWithManyNodesIsEvenAndHasFewRanges(int count, int maxRanges) {
    List<List<String>> plan = HashRing.plan(NEW_RING, equalNodes(count), 2);
    assertEven(plan, equalNodes(count));
    assertThat(ranges(plan)).isLessThanOrEqualTo(maxRanges);
  }

  @Test
  void theReplicasOfANodeAreSpreadOverSeveralOtherNodes() {
    List<List<String>> plan = HashRing.plan(NEW_RING, equalNodes(10), 2);
    for (NodeFacts node : equalNodes(10)) {
      var sharing = plan.stream().filter(row -> row.contains(node.name())).flatMap(List::stream);
      assertThat(sharing.distinct().count() - 1).as(node.name()).isGreaterThanOrEqualTo(3);
    }
  }

  @Test
  void aJoinerTakesReplicasRatherThanPrimaries() {
    List<List<String>> before = grown(equalNodes(2), 2);
    List<List<String>> plan = HashRing.plan(before, equalNodes(3), 2);
    assertThat(IntStream.range(0, 256).filter(i -> !plan.get(i).contains(before.get(i).getFirst())))
        .hasSizeLessThan(43);
  }

  @Test
  void severalJoinersTakeOnlyTheirShares() {
    List<List<String>> before = grown(equalNodes(5), 2);
    List<List<String>> plan = HashRing.plan(before, equalNodes(8), 2);
    assertEven(plan, equalNodes(8));
    assertThat(transfers(before, plan)).hasSize(3 * 64).containsOnly(name(5), name(6), name(7));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 10, 25})
  void removingANodeMovesOnlyItsOwnReplicas(int count) {
    List<List<String>> before = grown(equalNodes(count), 2);
    for (int leaver = 0; leaver < count; leaver++) {
      List<NodeFacts> rest = new ArrayList<>(equalNodes(count));
      int share = copies(before, List.of(rest.remove(leaver))).getFirst();
      List<List<String>> plan = HashRing.plan(before, rest, 2);
      assertEven(plan, rest);
      assertThat(transfers(before, plan)).as("leaver %d", leaver).hasSize(share);
    }
  }

  @Test
  void aNodeThatReplacesAnotherTakesItsShare() {
    List<List<String>> before = grown(equalNodes(8), 2);
    List<List<String>> plan = HashRing.plan(before, equalNodes(9).subList(1, 9), 2);
    assertThat(transfers(before, plan)).hasSize(64).containsOnly(name(8));
  }

  @Test
  void primariesAreBalancedWithoutMovingData() {
    List<List<String>> before =
        grown(equalNodes(10), 2).stream().map(row -> row.stream().sorted().toList()).toList();
    List<List<String>> plan = HashRing.plan(before, equalNodes(10), 2);
    assertEven(plan, equalNodes(10));
    assertThat(transfers(before, plan)).isEmpty();
  }

  @Test
  void loweringTheReplicationFactorMovesNoData() {
    List<List<String>> before = grown(equalNodes(7), 3);
    List<List<String>> plan = HashRing.plan(before, equalNodes(7), 2);
    assertEven(plan, equalNodes(7));
    assertThat(transfers(before, plan)).isEmpty();
  }

  @Test
  void weightsScaleTheShares() {
    List<NodeFacts> nodes =
        List.of(node("a", "", 1), node("b", "", 2), node("c", "", 2), node("d", "", 3));
    assertThat(copies(grown(nodes, 2), nodes)).containsExactly(64, 128, 128, 192);
    assertThat(primaries(grown(nodes, 2), nodes)).containsExactly(32, 64, 64, 96);
  }

  @Test
  void theHeaviestNodeHoldsEachShardOnce() {
    List<NodeFacts> nodes = List.of(node("a", "", 1), node("b", "", 1), node("c", "", 100));
    assertThat(copies(grown(nodes, 2), nodes)).containsExactly(128, 128, 256);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void replicasSpanAsManyZonesAsPossible(int copies) {
    List<NodeFacts> nodes =
        IntStream.range(0, 9).mapToObj(i -> node(name(i), "zone" + i / 3, 1)).toList();
    List<List<String>> plan = grown(nodes, copies);
    assertSound(plan, nodes, copies);
    assertEven(plan, nodes);
  }

  @Test
  void zoneDiversityTakesPrecedenceOverBalance() {
    List<NodeFacts> nodes =
        List.of(node("a", "east", 1), node("b", "east", 1), node("c", "west", 1));
    assertThat(copies(grown(nodes, 2), nodes)).containsExactly(128, 128, 256);
    assertThat(spread(primaries(grown(nodes, 2), nodes))).isEqualTo(1);
  }

  @Test
  void theReplicasOfAnUnshardedClusterDoNotMove() {
    List<NodeFacts> nodes =
        List.of(node("d", "east", 1), node("c", "east", 1), node("a", "west", 100));
    assertThat(HashRing.plan(List.of(List.of("d", "c")), nodes, 2))
        .containsExactly(List.of("d", "c"));
    assertThat(HashRing.plan(List.of(List.of("gone", "d")), nodes, 3))
        .containsExactly(List.of("d", "a", "c"));
    assertThat(HashRing.plan(List.of(List.of("d", "c")), nodes, 1)).containsExactly(List.of("d"));
  }

  @Test
  void anUnshardedClusterChoosesReplicasByZoneDiversityAndThenByName() {
    assertThat(HashRing.plan(List.of(List.of()), equalNodes(3).reversed(), 2))
        .containsExactly(List.of(name(0), name(1)));
    List<NodeFacts> zoned =
        List.of(node("a", "east", 1), node("b", "east", 1), node("c", "west", 1));
    assertThat(HashRing.plan(List.of(List.of()), zoned, 2)).containsExactly(List.of("a", "c"));
  }

  @Test
  void aPlanWithoutNodesAssignsNoShards() {
    assertThat(HashRing.plan(grown(equalNodes(2), 2), List.of(), 2)).isEqualTo(NEW_RING);
  }

  @Test
  void duplicateNodeNamesAndZeroReplicasAreRejected() {
    List<NodeFacts> twins = List.of(node("a", "", 1), node("a", "", 2));
    assertThatIllegalArgumentException().isThrownBy(() -> HashRing.plan(NEW_RING, twins, 2));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HashRing.plan(NEW_RING, equalNodes(2), 0));
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  void randomJoinsAndLeavesGiveSoundAndStablePlans() {
    Seeds.forEach(20, seed -> changeAtRandom(new SeededRandomness(seed)));
  }

  private static void changeAtRandom(Randomness random) {
    int zones = random.nextInt(2) * random.nextInt(6);
    int mostWeight = List.of(1, 1, 4, NodeFacts.MAX_WEIGHT).get(random.nextInt(4));
    int copies = 1 + random.nextInt(4);
    List<NodeFacts> nodes = new ArrayList<>();
    List<List<String>> plan = random.nextInt(8) == 0 ? List.of(List.of()) : NEW_RING;
    for (int step = 0; step < 12; step++) {
      for (int leaves = random.nextInt(3); leaves > 0 && !nodes.isEmpty(); leaves--) {
        nodes.remove(random.nextInt(nodes.size()));
      }
      for (int joins = random.nextInt(5); joins > 0 || nodes.isEmpty(); joins--) {
        int zone = random.nextInt(zones + 1);
        String name = random.nextInt(100) + "-" + step + "-" + joins;
        nodes.add(node(name, zone == 0 ? "" : "zone" + zone, 1 + random.nextInt(mostWeight)));
      }
      List<List<String>> before = plan;
      plan = HashRing.plan(before, nodes, copies);
      assertThat(HashRing.plan(before, nodes.reversed(), copies)).as("order").isEqualTo(plan);
      assertThat(HashRing.plan(plan, nodes, copies)).as("planned again").isEqualTo(plan);
      if (plan.size() > 1) {
        assertSound(plan, nodes, copies);
      }
      if (plan.size() > 1 && zones == 0 && mostWeight == 1) {
        assertEven(plan, nodes);
      }
    }
  }

  /** Each shard has enough distinct nodes, in as many zones as possible. */
  private static void assertSound(List<List<String>> plan, List<NodeFacts> nodes, int copies) {
    Map<String, String> zones = new HashMap<>();
    nodes.forEach(
        node -> zones.put(node.name(), node.zone().isEmpty() ? node.name() : node.zone()));
    long zoneCount = Math.min(copies, zones.values().stream().distinct().count());
    for (List<String> row : plan.stream().distinct().toList()) {
      assertThat(row).hasSize(Math.min(copies, nodes.size())).doesNotHaveDuplicates();
      assertThat(zones.keySet().containsAll(row)).isTrue();
      assertThat(row.stream().map(zones::get).distinct().count()).isEqualTo(zoneCount);
    }
  }
}
