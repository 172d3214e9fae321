package dev.trimaran.raft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.simulation.members.Event;
import dev.trimaran.raft.node.simulation.members.MemberRun;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters whose members change under faults drawn from their seeds. */
@Tag("slow")
@Tag("seeded")
class MemberSeedsTest {

  private static final int MIN_SEEDS_FOR_COVERAGE = 200;

  /** Each failure is shrunk, which can take a minute. */
  private static final int MAX_FAILURES = 3;

  @Test
  @Tag("soak")
  void everySeedIsSafeAndLive() {
    long[] seeds = Seeds.range(Soak.size(20, 200)).toArray();
    Map<Event, Integer> seen = new EnumMap<>(Event.class);
    Map<Long, String> failures = new TreeMap<>();
    for (int i = 0; i < seeds.length && failures.size() < MAX_FAILURES; i++) {
      try {
        SeedRunner.once(
            seeds[i],
            simulation -> run(simulation).forEach(event -> seen.merge(event, 1, Integer::sum)));
      } catch (AssertionError e) {
        failures.put(seeds[i], e.getMessage() + "\n");
      }
    }
    report(seeds.length + " seeds with changing members; seeds that reached each event: " + seen);
    assertThat(failures.isEmpty())
        .as("seeds fail; replay with -Dsim.seed=N:\n%s", failures)
        .isTrue();
    if (seeds.length >= MIN_SEEDS_FOR_COVERAGE) {
      assertThat(seen).containsOnlyKeys(Event.values());
    }
  }

  @Test
  void aRunIsDeterministic() {
    SeedRunner.twice(Seeds.first(), MemberSeedsTest::run);
  }

  private static Set<Event> run(Simulation simulation) {
    MemberRun run = MemberRun.drawn(simulation, null);
    try {
      return run.run();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          e + "\nafter " + run.members().notes() + "\nwith " + run.members().cluster().options(),
          e);
    }
  }

  @SuppressWarnings("SystemOut") // a summary for the build log
  private static void report(String text) {
    System.out.println(text);
  }
}
