package dev.trimaran.raft.node.simulation.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Complete membership changes under load. {@code -Dsim.seeds=N} runs each with more seeds. */
@Tag("slow")
@Tag("seeded")
class MemberScenariosTest {

  static LongStream seeds() {
    return Seeds.range(1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void oneNodeGrowsToThreeAndFiveAndShrinksToThree(long seed) {
    var script = new Script(new Simulation(seed), 1);
    script.add(2, 3);
    assertThat(script.members().list().voters()).hasSize(3);
    script.add(4, 5);
    assertThat(script.members().list().voters()).hasSize(5);
    script.request(3, through -> through.remove(Set.of(new NodeId(1), new NodeId(4))));
    script.finish();
    assertThat(script.members().list().voters())
        .extracting(NodeId::value)
        .containsExactly(2L, 3L, 5L);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void allOtherMachinesAreReplacedWhileOneMemberIsOffline(long seed) {
    var script = new Script(new Simulation(seed), 3);
    Member sleeper = script.machine(3).member();
    sleeper.crash();
    script.replace(2, 1, 4);
    script.replace(4, 2, 5);

    sleeper.start(); // every node that it knows is gone
    script.awaitQuiet();
    script.machine(4).member().crash();
    script.request(5, through -> through.read()); // needs the sleeper for a quorum
    script.machine(4).member().start();
    script.replace(5, 3, 6);
    script.finish();
    assertThat(script.members().list().voters())
        .extracting(NodeId::value)
        .containsExactly(4L, 5L, 6L);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aMemberThatWasReplacedWhileOfflineStops(long seed) {
    var script = new Script(new Simulation(seed), 3);
    Member sleeper = script.machine(3).member();
    sleeper.crash();
    script.replace(2, 1, 4);
    script.replace(4, 2, 5);
    script.replace(5, 3, 6);
    sleeper.start();
    script.finish();
    assertThat(sleeper.up()).isFalse();
  }
}
