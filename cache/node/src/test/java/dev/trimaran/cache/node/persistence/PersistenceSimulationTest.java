package dev.trimaran.cache.node.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.port.World;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes to, saves and kills a cache at random times, on a disk that loses unsynced data. Each
 * batch ends by writing its number, and the restored state must equal the state after exactly that
 * many batches.
 */
final class PersistenceSimulationTest {

  private static final NodeId NODE = new NodeId(1);
  private static final int SEEDS = Seeds.count(Soak.size(30, 60));
  private static final long START_MS = 1_000_000_000_000L;

  /** A request as it was sent. */
  private record Sent(long timeMs, int database, Arguments request) {}

  private static final class Life {
    final TableMachine machine = new TableMachine();
    final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    final List<Throwable> failures = new ArrayList<>();
    final Persistence persistence;

    Life(World world, Durability durability) throws IOException {
      persistence =
          new Persistence(
              world.disk(),
              durability,
              machine,
              new PersistenceContext(
                  tasks::add,
                  tasks::add,
                  world.clock(),
                  new WriteBuffers(MemoryAccount.forRoles()),
                  failures::add,
                  () -> {}));
      persistence.start(machine::replay);
      machine.persist(persistence);
    }

    /** Runs up to {@code max} pending event loop tasks. */
    void tasks(int max) {
      for (int i = 0; i < max && !tasks.isEmpty(); i++) {
        tasks.remove().run();
      }
    }

    long reached() {
      String number = machine.state().getOrDefault("1/burst", "-1 [0]");
      return Long.parseLong(number.substring(number.indexOf('[') + 1, number.indexOf(']')));
    }
  }

  /** Whether the test repeatedly enables and disables the log. */
  private boolean switching;

  private final List<List<Sent>> bursts = new ArrayList<>();
  private long now = START_MS;

  /** The latest time before any jump. A restart uses it, because a crash may lose the reads. */
  private long latest;

  private Arguments request(Randomness random) {
    String key = "k" + random.nextInt(12);
    String word = "w" + random.nextInt(6);
    return switch (random.nextInt(17)) {
      case 0 -> Arguments.of("SET", key, word);
      case 1 -> Arguments.of("SET", key, word, "PXAT", Long.toString(now + random.nextInt(40)));
      case 2, 3 -> Arguments.of("APPEND", key, word);
      case 4, 5 -> Arguments.of("HSET", "h" + key, word, key, "n", word);
      case 6, 7 -> Arguments.of("SADD", "s" + key, word);
      case 8 -> Arguments.of("SREM", "s" + key, word);
      case 9 -> Arguments.of("DEL", key, "h" + key);
      case 10 -> Arguments.of("RENAME", key, "k" + random.nextInt(12));
      case 11, 12, 13 -> Arguments.of("HLEN", "h" + key);
      case 14, 15 -> {
        String soon = Long.toString(now + 1 + random.nextInt(8));
        yield Arguments.of("HPEXPIREAT", "h" + key, soon, "FIELDS", "1", "n");
      }
      default -> Arguments.of("PEXPIREAT", key, Long.toString(now + random.nextInt(60)));
    };
  }

  private void burst(Life life, Randomness random) {
    now += random.nextInt(3);
    List<Sent> sent = new ArrayList<>();
    if (random.nextInt(40) == 0) {
      jump(sent, random);
    }
    for (int i = random.nextInt(5); i > 0; i--) {
      sent.add(new Sent(now, random.nextInt(2), request(random)));
    }
    String number = Integer.toString(bursts.size() + 1);
    sent.add(new Sent(now, 1, Arguments.of("SET", "burst", number)));
    bursts.add(sent);
    sent.forEach(each -> life.machine.run(each.timeMs(), each.database(), each.request()));
  }

  /**
   * Moves the wall clock by some milliseconds, by minutes or by months. Reads first remove what has
   * expired, as the timer of a real cache would.
   */
  private void jump(List<Sent> sent, Randomness random) {
    for (int i = 0; i < 24; i++) {
      sent.add(new Sent(now, i % 2, Arguments.of("HLEN", "k" + i / 2)));
      sent.add(new Sent(now, i % 2, Arguments.of("HLEN", "hk" + i / 2)));
    }
    latest = Math.max(latest, now);
    now += (random.nextInt(200) - 100L) << (13 * random.nextInt(3));
  }

  /** Returns the state after {@code count} batches without any failure. */
  private Map<String, String> expected(long count) {
    TableMachine machine = new TableMachine();
    for (int i = 0; i < count; i++) {
      bursts.get(i).forEach(each -> machine.run(each.timeMs(), each.database(), each.request()));
    }
    machine.databases().now(now);
    return machine.state();
  }

  private void lives(Simulation simulation, Durability durability) {
    Randomness random = simulation.randomness();
    simulation.disk(NODE).settings(DiskSettings.HEALTHY);
    long certain = 0;
    try {
      for (int lives = 0; lives < 6; lives++) {
        now = Math.max(now, latest);
        boolean logging = durability.appendOnly() && !(switching && random.nextInt(2) == 0);
        Life life =
            new Life(
                simulation.world(NODE),
                new Durability(logging, durability.sync(), durability.savePoints()));
        life.machine.databases().now(now);
        long reached = life.reached();
        assertThat(reached).isBetween(certain, (long) bursts.size());
        assertThat(life.machine.state()).isEqualTo(expected(reached));
        bursts.subList((int) reached, bursts.size()).clear();
        certain = live(life, simulation, random, certain);
        if (random.nextInt(3) == 0) {
          simulation.kill(NODE);
        } else {
          simulation.crash(NODE);
        }
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs random steps, and returns the number of the last acknowledged batch. */
  private long live(Life life, Simulation simulation, Randomness random, long before) {
    ArrayDeque<long[]> waiting = new ArrayDeque<>();
    long certain = before;
    int steps = random.nextInt(120);
    boolean logged = life.persistence.isLogging();
    boolean promised = logged;
    if (logged) {
      // Recovered data is served only after it is durable.
      waiting.add(new long[] {life.persistence.appended(), bursts.size()});
    }
    for (int step = 0; step < steps; step++) {
      switch (random.nextInt(switching ? 22 : 20)) {
        case 20 -> life.persistence.appendOnly(true);
        case 21 -> life.persistence.appendOnly(false);
        case 0 -> life.persistence.snapshot();
        case 1 -> life.persistence.databasesReplaced();
        case 2, 3, 4, 5, 6, 7 -> life.tasks(random.nextInt(4));
        default -> {
          burst(life, random);
          boolean safe = life.persistence.settle();
          if (life.persistence.isLogging()) {
            waiting.add(new long[] {safe ? 0 : life.persistence.appended(), bursts.size()});
          }
        }
      }
      simulation.run(Duration.ofNanos(random.nextInt(400_000)));
      boolean logs = life.persistence.isLogging();
      if (logs != logged && !promised) {
        waiting.clear();
      }
      if (logs && !logged) {
        waiting.add(new long[] {life.persistence.appended(), bursts.size()});
        promised = false;
      }
      logged = logs;
      if (!life.persistence.isSwitching()) {
        promised |= logs;
        while (!waiting.isEmpty() && waiting.getFirst()[0] <= life.persistence.durable()) {
          certain = Math.max(certain, waiting.removeFirst()[1]);
        }
      }
    }
    assertThat(life.failures).isEmpty();
    return certain;
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void crashRecoveryKeepsAcknowledgedWritesAndNoPartialWrites() {
    Durability always = new Durability(true, SyncPolicy.ALWAYS, List.of());
    SeedRunner.run(
        Seeds.first(),
        SEEDS,
        simulation -> new PersistenceSimulationTest().lives(simulation, always));
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void togglingTheLogLosesNoAcknowledgedWrites() {
    Durability always = new Durability(true, SyncPolicy.ALWAYS, List.of());
    SeedRunner.run(
        Seeds.first(),
        SEEDS,
        simulation -> {
          PersistenceSimulationTest test = new PersistenceSimulationTest();
          test.switching = true;
          test.lives(simulation, always);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theTimerCreatesNoFileAfterCloseHasBegun(boolean appendOnly) throws IOException {
    Simulation simulation = new Simulation(1);
    World world = simulation.world(NODE);
    Life life =
        new Life(world, new Durability(appendOnly, SyncPolicy.EVERYSEC, SavePoint.parse("1 1")));
    burst(life, simulation.randomness());
    simulation.run(Duration.ofSeconds(2));
    List<String> files = world.disk().list("");

    life.persistence.close(() -> {}, life.failures::add);
    life.persistence.everySecond();

    assertThat(world.disk().list("")).isEqualTo(files);
  }

  @Test
  void aScheduledSnapshotDoesNotFollowTheSnapshotThatCloseAbandons() throws IOException {
    Life life =
        new Life(
            new Simulation(1).world(NODE), new Durability(true, SyncPolicy.EVERYSEC, List.of()));
    List<Boolean> started = new ArrayList<>();
    life.persistence.whenSaved(() -> started.add(life.persistence.snapshot()));
    life.persistence.snapshot();

    life.persistence.close(() -> {}, life.failures::add);

    assertThat(started).containsExactly(false);
    assertThat(life.persistence.isSaving()).isFalse();
  }

  @Test
  void reportsAnAlmostFullDiskBeforeWritesFail() throws IOException {
    Simulation simulation = new Simulation(1);
    Life life =
        new Life(simulation.world(NODE), new Durability(true, SyncPolicy.ALWAYS, List.of()));
    life.persistence.everySecond();
    assertThat(life.persistence.isAlmostFull()).isFalse();
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withCapacity(1 << 20));
    life.persistence.everySecond();
    assertThat(life.persistence.isAlmostFull()).isTrue();
    simulation.disk(NODE).settings(DiskSettings.HEALTHY);
    life.persistence.everySecond();
    assertThat(life.persistence.isAlmostFull()).isFalse();
  }

  @Test
  @Tag("seeded")
  @Tag("soak")
  @Tag("slow")
  void aSnapshotWithoutALogRestoresASinglePointInTime() {
    AtomicLong restored = new AtomicLong();
    Durability none = new Durability(false, SyncPolicy.NO, List.of());
    SeedRunner.run(
        Seeds.first(),
        SEEDS,
        simulation -> {
          PersistenceSimulationTest test = new PersistenceSimulationTest();
          try {
            Randomness random = simulation.randomness();
            Life life = new Life(simulation.world(NODE), none);
            for (int step = 0; step < 200; step++) {
              if (random.nextInt(40) == 0) {
                life.persistence.snapshot();
              }
              test.burst(life, random);
              life.persistence.settle();
              life.tasks(random.nextInt(2));
              simulation.run(Duration.ofNanos(random.nextInt(200_000)));
            }
            simulation.crash(NODE);
            Life next = new Life(simulation.world(NODE), none);
            test.now = Math.max(test.now, test.latest);
            next.machine.databases().now(test.now);
            assertThat(next.machine.state()).isEqualTo(test.expected(next.reached()));
            restored.addAndGet(next.reached());
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
    // A single run may crash before its first snapshot is complete.
    if (SEEDS >= 30) {
      assertThat(restored).as("bursts restored from snapshots").hasPositiveValue();
    }
  }
}
