package dev.trimaran.raft.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FirstElectionTest {

  private static final RaftLimits LIMITS = new RaftLimits(100, 10, 1000, 100, 8, 10_000, 1000, 64);

  @Test
  @Tag("seeded")
  void aNewNodeCampaignsWithinTwoHeartbeatIntervals() {
    Seeds.forEach(
        20,
        seed -> {
          assertThat(ticksUntilPreVote(Restored.NOTHING, seed)).isBetween(1, 20);
        });
  }

  @Test
  void aRestartedNodeWaitsForTheLeader() {
    var restored = new Restored(new HardState(1, null), null, List.of());
    assertThat(ticksUntilPreVote(restored, 1)).isBetween(100, 200);
  }

  private static int ticksUntilPreVote(Restored restored, long seed) {
    var voters = new TreeSet<>(Set.of(new NodeId(1), new NodeId(2), new NodeId(3)));
    var core =
        new RaftCore(
            new NodeId(1), Configuration.of(voters), LIMITS, restored, new SeededRandomness(seed));
    core.shortenFirstElectionTimeout();
    int ticks = 0;
    while (core.view().role() != Role.PRE_CANDIDATE && ticks < 1000) {
      core.step(new Input.Tick());
      ticks++;
    }
    return ticks;
  }
}
