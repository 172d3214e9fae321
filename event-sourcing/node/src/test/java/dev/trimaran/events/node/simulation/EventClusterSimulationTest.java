package dev.trimaran.events.node.simulation;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.filter.EventFilter.Subject;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.simulation.FaultSchedule;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs three nodes with crashes, network partitions, slow disks and lost responses. Every
 * acknowledged event must be in {@code $all} once, in order and on every node. Subscribers must see
 * exactly those events, and rejected events must not appear. To replay a failing seed, set the
 * system property {@code sim.seed}.
 */
class EventClusterSimulationTest {

  private static final int SEEDS = Soak.size(3, 100);
  private static final int HUNT_SEEDS = Soak.size(2, 20);
  private static final int HUNT_ROUNDS = 900;
  private static final Duration SOON = Duration.ofSeconds(60);

  /** Identifies an event without its data. */
  private record Line(long position, String stream, long revision, EventId id, String type) {
    static Line of(RecordedEvent event) {
      return new Line(
          event.position(), event.stream(), event.revision(), event.event().id(), event.type());
    }
  }

  @Test
  @Tag("seeded")
  @Tag("soak")
  @Tag("slow")
  void everyNodeStoresAcknowledgedEventsOnceAndInOrder() {
    SeedRunner.run(Seeds.first(), Seeds.count(SEEDS), simulation -> run(simulation, Set.of(), 150));
  }

  /** The control for the planted bug test. By default, it uses the same seeds and rounds. */
  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void longRunsPassWithoutAPlantedBug() {
    Seeds.range(HUNT_SEEDS)
        .forEach(
            seed -> SeedRunner.once(seed, simulation -> run(simulation, Set.of(), HUNT_ROUNDS)));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        "CHECKPOINT_BEFORE_HANDLED",
        "EARLIER_SCAVENGES_FORGOTTEN",
        "MERGE_KEEPS_OLDER_ROW",
        "DAMAGE_READ_AS_ABSENT"
      })
  @Tag("slow")
  @Tag("soak")
  void eachPlantedBugIsFound(PlantedBug bug) {
    int found = 0;
    for (long seed = 1; seed <= HUNT_SEEDS; seed++) {
      try {
        run(new Simulation(seed), Set.of(bug), HUNT_ROUNDS);
      } catch (AssertionError e) {
        assertThat(e).as("seed %d", seed).hasMessageFindingMatch(checkThatFinds(bug));
        found++;
      }
    }
    assertThat(found)
        .as("seeds of " + HUNT_SEEDS)
        .isGreaterThanOrEqualTo(Math.ceilDiv(HUNT_SEEDS * 95, 100));
  }

  /** Returns a pattern for the message of the check that the bug must violate. */
  private static String checkThatFinds(PlantedBug bug) {
    // A node that restarts from an incomplete checkpoint assigns other positions than its peers.
    String divergence = "read after a read index|a retry returns the first|have the same log";
    return switch (bug) {
      case CHECK_NOT_ATOMIC -> "a retry is recognized|right after what was expected";
      case POSITION_BEFORE_ORDER -> "positions must have no gaps";
      case HANDOVER_WITH_GAP -> "a subscriber receives all events in order";
      case REPEATED_BY_ID_ALONE -> "a retry returns the first";
      case IDS_FORGOTTEN -> "a retry is recognized|" + divergence;
      case DELETIONS_FORGOTTEN -> "revisions must increase|" + divergence;
      case TRUNCATED_AWAITED -> "a subscriber receives all visible events";
      case SCAVENGED_BY_THE_PRESENT -> "what scavenges took away";
      case EARLIER_SCAVENGES_FORGOTTEN, MERGE_KEEPS_OLDER_ROW, DAMAGE_READ_AS_ABSENT ->
          throw new IllegalArgumentException("TableSimulationTest finds this bug");
      case CHECKPOINT_BEFORE_HANDLED ->
          throw new IllegalArgumentException("this simulation has no consumer groups");
    };
  }

  private static void run(Simulation simulation, Set<PlantedBug> bugs, int rounds) {
    EventCluster cluster = new EventCluster(simulation, bugs);
    Randomness random = simulation.randomness();
    FaultSchedule faults = simulation.faults();
    Clients clients = new Clients(cluster);
    List<Follower> followers =
        List.of(
            new Follower(EventFilter.ALL, bugs),
            new Follower(new EventFilter.Prefix(Subject.STREAM, List.of("short-1")), bugs));
    Follower reconnecting = new Follower(EventFilter.ALL, bugs);
    List<StreamFollower> ofStreams =
        IntStream.range(0, 4).mapToObj(n -> new StreamFollower(Commands.stream(n), bugs)).toList();
    simulation
        .network()
        .settings(
            LinkSettings.CALM
                .withLoss(random.nextInt(4) / 100.0)
                .withDuplication(random.nextInt(8) / 100.0)
                .withReordering(random.nextInt(30) / 100.0));
    cluster.startAll();
    for (int round = 0; round < rounds; round++) {
      for (int i = random.nextInt(5); i > 0; i--) {
        clients.begin();
      }
      simulation.run(Duration.ofMillis(faults.draw(() -> random.nextInt(150))));
      requireSound(simulation, clients);
      follow(cluster, followers, random);
      // The other subscribers can lag for a whole run. This subscriber switches from catch-up to
      // live events in every round.
      reconnecting.reconnect();
      cluster.running().forEach(node -> reconnecting.read(node, Integer.MAX_VALUE));
      if (round % 7 == 0) { // rare, so streams are recreated in between
        cluster.running().stream()
            .findAny()
            .ifPresent(node -> ofStreams.forEach(f -> f.read(node)));
      }
      if (faults.draw(() -> random.nextInt(3)) == 0) {
        faults.inject(() -> cluster.disturb(random));
      }
      if (faults.draw(() -> random.nextInt(30)) == 0) {
        cluster.scavenge(random);
      }
    }
    cluster.heal();
    boolean done = simulation.runUntil(() -> cluster.settled() && clients.open == 0, SOON);
    requireSound(simulation, clients);
    assertThat(done)
        .as(() ->
            "all is answered and the nodes agree; unanswered: " + clients.open + cluster.status())
        .isTrue();
    scavengeAll(cluster);
    ofStreams.forEach(follower -> follower.read(cluster.nodes.values().iterator().next()));
    compare(cluster, clients, Stream.concat(followers.stream(), Stream.of(reconnecting)).toList());
  }

  private static void requireSound(Simulation simulation, Clients clients) {
    assertThat(simulation.failures().all()).isEmpty();
    if (clients.broken != null) {
      throw new AssertionError(clients.broken);
    }
  }

  private static void follow(EventCluster cluster, List<Follower> followers, Randomness random) {
    List<EventNode> running = cluster.running();
    for (Follower follower : followers) {
      if (!running.isEmpty()) {
        follower.read(running.get(random.nextInt(running.size())), random.nextInt(4));
        if (random.nextInt(10) == 0) {
          follower.reconnect();
        }
      }
    }
  }

  /**
   * Runs a final scavenge, which must ignore later deletions, and writes enough to fill all
   * segments before it.
   */
  private static void scavengeAll(EventCluster cluster) {
    Simulation simulation = cluster.simulation;
    for (int i = 0; i < 60; i++) {
      EventNode leader = cluster.currentLeader();
      if (leader != null) {
        switch (i) {
          case 0 -> {
            // The clients may have left no live event in their own streams.
            leader.writer().write(EventCluster.event("late", 60, 100));
            leader.scavenging().startAsync();
          }
          case 5 -> leader.writer().write(EventCluster.metadata("late", i, Commands.DELETED));
          case 1, 2, 3, 4 ->
              leader.writer().write(EventCluster.metadata(Commands.stream(i), i, Commands.DELETED));
          default -> leader.writer().write(EventCluster.event("filler", i, 3000));
        }
      }
      simulation.run(Duration.ofMillis(20));
    }
    Set<Long> expected = WholeLog.of(cluster.nodes.values().iterator().next()).expected();
    for (int i = 0; i < 10 && !isScavenged(cluster, expected); i++) {
      simulation.run(Duration.ofSeconds(1));
    }
  }

  private static boolean isScavenged(EventCluster cluster, Set<Long> expected) {
    return cluster.nodes.values().stream()
        .allMatch(node -> WholeLog.of(node).gone().equals(expected));
  }

  private static void compare(EventCluster cluster, Clients clients, List<Follower> followers) {
    WholeLog log = WholeLog.of(cluster.nodes.values().iterator().next());
    List<Line> whole = log.events().stream().map(Line::of).toList();
    List<Line> lines =
        whole.stream().filter(line -> !log.gone().contains(line.position())).toList();
    for (EventNode node : cluster.nodes.values()) {
      WholeLog own = WholeLog.of(node);
      assertThat(own.events().stream().map(Line::of).toList())
          .as("all nodes have the same log")
          .isEqualTo(whole);
      assertThat(own.gone()).as("what scavenges took away").isEqualTo(log.expected());
      assertThat(Follower.all(node).stream().map(Line::of).toList()).isEqualTo(lines);
      compareStreams(node, lines);
    }
    for (Follower follower : followers) {
      follower.read(cluster.nodes.values().iterator().next(), Integer.MAX_VALUE);
      follower.check(log);
    }
    new LogChecker(log.events()).check(clients);
    // With an arbitrary seed, the faults may keep the cluster down for most of the run.
    if (cluster.simulation.seed() <= HUNT_SEEDS) {
      assertThat(clients.received.size()).isGreaterThan(100);
      assertThat(clients.refused).isNotEmpty();
      assertThat(clients.repeated).isPositive();
      assertThat(log.gone()).isNotEmpty();
    }
  }

  /**
   * Reading a stream by name must return its events in {@code $all}, from its first visible
   * revision.
   */
  private static void compareStreams(EventNode node, List<Line> lines) {
    Map<String, List<Line>> streams =
        lines.stream().collect(groupingBy(Line::stream, TreeMap::new, toList()));
    streams.forEach((stream, all) -> {
      EventReader.StreamPage page = read(node, stream);
      boolean live = page.state().kind() == StreamState.Kind.LIVE;
      assertThat(page.events().stream().map(Line::of).toList())
          .as(stream)
          .isEqualTo(all.stream().filter(line -> live && line.revision() >= page.first()).toList());
      assertThat(page.state().revision()).isEqualTo(all.getLast().revision());
    });
  }

  private static EventReader.StreamPage read(EventNode node, String stream) {
    try {
      return node.reader().readStream(stream, 0, Direction.FORWARDS, 10_000, 10_000_000);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
