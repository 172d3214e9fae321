package dev.trimaran.raft.node.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.node.RaftCluster;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.simulation.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes the members of a ticket cluster, over real sockets and in the simulator. */
class TicketClusterTest {

  @Test
  @Tag("slow")
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theProgramAddsAndRemovesAMember(@TempDir Path directory) throws IOException {
    List<String> args = new ArrayList<>(List.of(directory.toString()));
    FreePorts.pick(4).forEach(port -> args.add(port.toString()));
    var printed = new ByteArrayOutputStream();
    PrintStream original = System.out;
    System.setOut(new PrintStream(printed, true, UTF_8));
    try {
      TicketCluster.main(args.toArray(String[]::new));
    } finally {
      System.setOut(original);
    }
    String[] expected = {"n1 took number 1", "members: [n2, n3, n4]", "n4 took number 2"};
    assertThat(printed.toString(UTF_8).lines()).containsSubsequence(expected);
  }

  @Test
  @Tag("slow")
  void aFailedMemberIsReplacedInTheSimulator() throws IOException {
    NodeId n1 = new NodeId(1);
    NodeId n2 = new NodeId(2);
    var config = RaftNodeConfig.of(n1, 7, Set.of(n1, n2, new NodeId(3)));
    Simulation simulation = new Simulation(1);
    var cluster = RaftCluster.withMembership(config, simulation::world, Tickets::new);
    cluster.startAll();
    cluster.node(n1).propose(new byte[0]);
    simulation.run(Duration.ofSeconds(5));

    cluster.kill(n2);
    var added = cluster.membership(n1).replace(n2, NewMember.of("n4", "n4:2380"));
    simulation.runUntil(added::isDone, Duration.ofSeconds(10));
    cluster.start(added.join().id());

    var replaced = cluster.membership(n1).await(list -> list.removed().contains(n2));
    assertThat(simulation.runUntil(replaced::isDone, Duration.ofMinutes(1))).isTrue();
    assertThat(cluster.machine(added.join().id()).last()).isEqualTo(1);

    cluster.kill(n1);
    simulation.crash(n1);
    cluster.startAll();
    assertThat(cluster.nodes()).hasSize(3);
    assertThat(simulation.failures().all()).isEmpty();
  }
}
