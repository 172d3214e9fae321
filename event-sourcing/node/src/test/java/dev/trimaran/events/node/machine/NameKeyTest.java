package dev.trimaran.events.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the secret key with which a node hashes stream names. */
final class NameKeyTest {

  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);

  /**
   * The server's default key generator. A key must not depend on the cluster ID, which is neither
   * unique nor secret.
   */
  private final Supplier<SipHash> drawn =
      EventNodeConfig.of(RaftNodeConfig.of(ONE, 9, Set.of(ONE, TWO))).hash();

  private final Simulation simulation = new Simulation(1);
  private final List<IOException> failures = new ArrayList<>();

  private SipHash of(NodeId node) throws IOException {
    SipHash hash = NameKey.of(simulation.world(node).disk(), drawn, failures::add);
    simulation.run(Duration.ofSeconds(1));
    return hash;
  }

  @Test
  void eachDirectoryHasItsOwnPersistentKey() throws IOException {
    SipHash first = of(ONE);
    assertThat(of(TWO)).as("of another node of the same cluster").isNotEqualTo(first);
    simulation.crash(ONE);
    assertThat(of(ONE)).isEqualTo(first);
    assertThat(failures).isEmpty();
  }

  @Test
  void regeneratesACorruptKey() throws IOException {
    SipHash first = of(ONE);
    simulation.disk(ONE).flipBit("names/key", 20, 3);
    SipHash second = of(ONE);
    assertThat(second).isNotEqualTo(first);
    assertThat(of(ONE)).isEqualTo(second);
  }

  @Test
  void reportsAFailedWrite() throws IOException {
    simulation.disk(ONE).settings(DiskSettings.HEALTHY.withFailures(1, 0));
    of(ONE);
    assertThat(failures).hasSize(1);
  }

  @Test
  void toleratesAFullDisk() throws IOException {
    simulation.disk(ONE).settings(DiskSettings.HEALTHY.withCapacity(10));
    SipHash first = of(ONE);
    simulation.crash(ONE);
    assertThat(of(ONE)).as("drawn again").isNotEqualTo(first);
    assertThat(failures).isEmpty();
  }

  @Test
  void reportsAFailedFsync() throws IOException {
    simulation.disk(ONE).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    of(ONE);
    assertThat(failures).isNotEmpty();
  }
}
