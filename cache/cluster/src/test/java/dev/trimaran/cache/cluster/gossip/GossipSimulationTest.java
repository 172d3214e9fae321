package dev.trimaran.cache.cluster.gossip;

import static dev.trimaran.cache.cluster.gossip.Gossip.Health.ALIVE;
import static dev.trimaran.cache.cluster.gossip.Gossip.Health.DEAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates entire clusters. */
@Tag("slow")
class GossipSimulationTest {

  private static long suspicions(SimulatedGossip cluster) {
    return cluster.running().mapToLong(run -> cluster.member(run).stats().suspicions()).sum();
  }

  @Test
  void aPartitionBetweenTwoMembersAccusesNeither() {
    SimulatedGossip cluster = new SimulatedGossip(3, 1);
    cluster.isCut = (from, to) -> from + to == 1;
    cluster.run(60_000);
    assertThat(suspicions(cluster)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 20})
  void aResumedMemberIsAliveAgainAndSuspectsNoOtherMember(int members) {
    SimulatedGossip cluster = new SimulatedGossip(members, 1);
    cluster.run(5_000);
    cluster.stopped.add(0);
    cluster.runUntil("all know of the death", 15_000, () -> cluster.allSee(0, DEAD));
    cluster.run(60_000);
    cluster.resume();
    cluster.runUntil("all are alive", 2_500, cluster::allRunningAreAlive);
    cluster.run(10_000);
    assertThat(cluster.member(0).stats().suspicions()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 1", "5, 2", "20, 1", "20, 10"})
  void aHealedPartitionRevivesBothSidesWithoutFalsePositives(int members, int side) {
    for (long cutMs : List.of(30_000L, 300_000L)) {
      SimulatedGossip cluster = new SimulatedGossip(members, 1);
      cluster.isCut = (from, to) -> (from < side) != (to < side);
      cluster.run(cutMs);
      assertThat(cluster.member(members - 1).health(0)).isEqualTo(DEAD);
      cluster.isCut = (_, _) -> false;
      cluster.runUntil(
          "all are alive",
          4_000,
          () -> {
            for (int run = side; run < members; run++) {
              assertThat(cluster.member(members - 1).health(run)).isEqualTo(ALIVE);
            }
            return cluster.allRunningAreAlive();
          });
    }
  }

  @Test
  void aNewMemberLearnsOfEarlierCrashesAndAllMetadata() {
    SimulatedGossip cluster = new SimulatedGossip(30, 1);
    cluster.member(1).facts(new byte[] {1});
    cluster.stopped.add(0);
    cluster.run(60_000);
    cluster.join(1);
    cluster.run(31_000);
    assertThat(cluster.member(30).health(0)).isEqualTo(DEAD);
    assertThat(cluster.member(30).facts(1)).containsExactly(1);
  }

  @Test
  @Tag("seeded")
  void membershipConvergesAfterRandomFaults() {
    Seeds.forEach(20, seed -> runWithFaults(seed, Set.of()));
  }

  @Test
  @Tag("seeded")
  void aSeedGivesTheSameRunTwice() {
    Seeds.forEach(
        1,
        seed -> assertThat(runWithFaults(seed, Set.of())).isEqualTo(runWithFaults(seed, Set.of())));
  }

  @Test
  void randomFaultsFindThePlantedBug() {
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= 20; seed++) {
                runWithFaults(seed, Set.of(ClusterBug.STALE_ALIVE_REVIVES));
              }
            })
        .hasMessageContaining("a killed member stays dead");
  }

  /**
   * Kills member 0, which therefore never refutes. Then injects random faults, and finally heals
   * them all.
   */
  private static List<GossipStats> runWithFaults(long seed, Set<ClusterBug> bugs) {
    Randomness random = new SeededRandomness(~seed);
    SimulatedGossip cluster = new SimulatedGossip(3 + random.nextInt(10), seed, bugs);
    cluster.stopped.add(0);
    boolean[] knowsOfDeath = new boolean[64];
    for (int phase = 0; phase < 8; phase++) {
      addFault(cluster, random);
      for (int steps = random.nextInt(1_000); steps > 0; steps--) {
        cluster.step();
        for (int run : cluster.running().toArray()) {
          cluster.member(run).check();
          boolean knows = cluster.member(run).health(0) == DEAD;
          if (knowsOfDeath[run] && !knows) {
            throw new AssertionError("a killed member stays dead, but not for " + run);
          }
          knowsOfDeath[run] = knows;
        }
      }
    }
    heal(cluster);
    cluster.run(2_000);
    cluster.runUntil("all are alive", 10_000, cluster::allRunningAreAlive);
    cluster.runUntil("all know of the death", 90_000, () -> cluster.allSee(0, DEAD));
    cluster.run(30_000);
    long before = suspicions(cluster);
    cluster.run(10_000);
    assertThat(suspicions(cluster)).as("suspicions without faults").isEqualTo(before);
    assertThat(cluster.allRunningAreAlive()).isTrue();
    return cluster.running().mapToObj(run -> cluster.member(run).stats()).toList();
  }

  private static void addFault(SimulatedGossip cluster, Randomness random) {
    int[] running = cluster.running().toArray();
    int victim = running[random.nextInt(running.length)];
    long side = random.nextLong();
    switch (random.nextInt(8)) {
      case 0 -> cluster.loss = random.nextDouble() * 0.6;
      case 1 -> {
        cluster.duplication = 0.3;
        cluster.longestDelayMs = 1 + random.nextInt(1_500);
      }
      case 2 -> cluster.isCut = (from, to) -> (side >> from & 1) != (side >> to & 1);
      case 3 -> cluster.isCut = (from, to) -> (side < 0 ? from : to) == victim;
      case 4 -> {
        if (running.length > 1) {
          cluster.stopped.add(victim);
        }
      }
      case 5 -> {
        cluster.remove(victim);
        cluster.join(1);
      }
      case 6 -> cluster.member(victim).unreachable(random.nextInt(running.length), cluster.nowMs);
      default -> heal(cluster);
    }
  }

  private static void heal(SimulatedGossip cluster) {
    cluster.loss = 0;
    cluster.duplication = 0;
    cluster.longestDelayMs = 2;
    cluster.isCut = (_, _) -> false;
    cluster.resume();
    cluster.stopped.add(0);
  }
}
