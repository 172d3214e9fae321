package dev.trimaran.raft.node.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.RaftCluster;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.example.Tickets.Ticket;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.FaultSchedule;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tickets under faults, on real files, and as docs/raft/library.md shows them. */
class TicketsTest {

  private static final List<NodeId> VOTERS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void everyTicketIsTakenOnce() {
    SeedRunner.run(
        Seeds.first(), Seeds.count(Soak.size(5, 20)), simulation -> play(simulation, Tickets::new));
  }

  private static void play(Simulation simulation, Supplier<Tickets> machines) {
    RaftNodeConfig config =
        RaftNodeConfig.of(VOTERS.getFirst(), 7, Set.copyOf(VOTERS))
            .withSnapshots(new SnapshotPolicy(20, 1 << 20, 5));
    RaftCluster<Tickets> cluster = new RaftCluster<>(config, simulation::world, machines);
    Randomness random = simulation.randomness();
    FaultSchedule faults = simulation.faults();
    List<Long> taken = new ArrayList<>();
    startAll(cluster);
    for (int round = 0; round < 100; round++) {
      for (RaftNode node : cluster.nodes()) {
        node.propose(new byte[0]).thenAccept(result -> taken.add(((Ticket) result).number()));
      }
      simulation.run(Duration.ofMillis(200));
      faults.inject(() -> {
        NodeId victim = VOTERS.get(random.nextInt(VOTERS.size()));
        switch (random.nextInt(4)) {
          case 0 -> {
            cluster.kill(victim);
            simulation.crash(victim); // a power failure: unsynced writes may be lost
          }
          case 1 -> simulation.network().isolate(victim);
          case 2 -> simulation.network().heal();
          default -> startAll(cluster);
        }
      });
    }
    simulation.network().heal();
    startAll(cluster);
    for (RaftNode node : cluster.nodes()) { // the faults may have blocked all earlier proposals
      simulation.run(Duration.ofSeconds(5));
      node.propose(new byte[0]).thenAccept(result -> taken.add(((Ticket) result).number()));
    }
    boolean agreed = simulation.runUntil(() -> agree(cluster, taken), Duration.ofMinutes(1));
    assertThat(taken).isNotEmpty().doesNotHaveDuplicates();
    assertThat(agreed).as("all nodes have the same state").isTrue();
    assertThat(simulation.failures().all()).isEmpty();
  }

  private static void startAll(RaftCluster<Tickets> cluster) {
    try {
      cluster.startAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean agree(RaftCluster<Tickets> cluster, List<Long> taken) {
    Set<Long> last =
        VOTERS.stream().map(id -> cluster.machine(id).last()).collect(Collectors.toSet());
    return last.size() == 1
        && last.stream().allMatch(number -> taken.stream().allMatch(one -> one <= number));
  }

  /** Has a common bug: it does not restore its state from a snapshot. */
  private static final class ForgetfulTickets extends Tickets {
    @Override
    public void restore(InputStream snapshot) {}
  }

  @Test
  @Tag("slow")
  void detectsAStateMachineThatDoesNotRestoreItsSnapshot() {
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= 20; seed++) {
                play(new Simulation(seed), ForgetfulTickets::new);
              }
            })
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("duplicate");
  }

  @Test
  @Tag("slow")
  void theFailureIsReportedWithItsFaults() {
    assertThatThrownBy(
            () -> SeedRunner.run(1, 20, simulation -> play(simulation, ForgetfulTickets::new)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("duplicate")
        .hasMessageContaining(
            "Replay only these faults: .ci/tests raft/node TicketsTest#theFailure");
  }

  @Test
  void aNodeRecoversItsStateFromRealFiles(@TempDir Path directory) throws IOException {
    NodeId self = VOTERS.getFirst();
    var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var where = new RealWorldConfig(self, 7, directory, listen, Map.of());
    for (long ticket = 1; ticket <= 2; ticket++) {
      try (TicketNode node = new TicketNode(where, Set.of(self))) {
        assertThat(node.take()).isEqualTo(ticket);
        assertThat(node.last()).isEqualTo(ticket);
      }
    }
  }

  @Test
  void theManualMatchesTheExampleCode() throws IOException {
    String code =
        Stream.of(
                "Tickets",
                "TicketNode",
                "TicketsTest",
                "TicketCluster",
                "TicketClusterTest",
                "TlsExampleTest")
            .map(name ->
                lines(Path.of("src/test/java/dev/trimaran/raft/node/example", name + ".java")))
            .collect(Collectors.joining());
    String page = Files.readString(Path.of("../../docs/raft/library.md"));
    List<String> shown =
        Pattern.compile("(?s)```java\n(.*?)```")
            .matcher(page.substring(page.indexOf("## Use TLS between nodes")))
            .results()
            .map(found -> found.group(1))
            .toList();
    assertThat(shown).hasSizeGreaterThan(2);
    assertThat(shown).allSatisfy(fence -> assertThat(code).contains(lines(fence)));
  }

  private static String lines(Path file) {
    try {
      return lines(Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text without blank lines and indentation. */
  private static String lines(String text) {
    return text.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
