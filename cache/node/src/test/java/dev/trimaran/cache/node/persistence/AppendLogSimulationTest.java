package dev.trimaran.cache.node.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the append log on a disk that loses unsynced data, tears writes and corrupts bits. */
final class AppendLogSimulationTest {

  private static final NodeId NODE = new NodeId(1);
  private static final int SEEDS = Seeds.count(150);

  private static final DiskSettings FAILING = DiskSettings.HEALTHY.withFailures(0, 0.05);

  /** One incarnation of a log, with the entries that it recovered at startup. */
  private static final class Life {
    final List<String> read = new ArrayList<>();
    final AppendLog log;
    final Disk disk;
    final List<Throwable> failures = new ArrayList<>();
    long generation;
    long highest;

    /**
     * The number of entries that recovered data counts as. They become durable like other entries.
     */
    long old;

    Life(Simulation simulation, SyncPolicy policy) throws IOException {
      disk = simulation.world(NODE).disk();
      Recovery.Recovered found =
          Recovery.read(disk, (time, database, request) -> read.add(time + ":" + request.text(0)));
      log =
          new AppendLog(
              disk,
              policy,
              new PersistenceContext(
                  Runnable::run,
                  Runnable::run,
                  simulation.world(NODE).clock(),
                  new WriteBuffers(MemoryAccount.forRoles()),
                  failures::add,
                  () -> {}));
      log.rewriteUnsynced(found.logs());
      old = log.appended();
      Recovery.Log last = found.log();
      highest = found.highest();
      if (last == null) {
        generation = ++highest;
        log.begin(generation, Layout.FROM_NOTHING, 0);
      } else if (last.sealed()) {
        generation = ++highest;
        log.begin(generation, last.generation(), 0);
      } else {
        generation = last.generation();
        log.resume(last);
      }
    }

    void next() throws IOException {
      log.begin(++highest, generation, 0);
      generation = highest;
    }
  }

  private static String entry(long number) {
    return number / 3 + ":" + number;
  }

  private static void append(Life life, long number) {
    life.log.append(number / 3, 0, Arguments.of(Long.toString(number)));
  }

  private static void wait(Simulation simulation, Randomness random) {
    simulation.run(Duration.ofNanos(random.nextInt(300_000)));
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  void acknowledgedWritesSurviveCrashes() {
    SeedRunner.run(Seeds.first(), SEEDS, AppendLogSimulationTest::lives);
  }

  private static void lives(Simulation simulation) {
    Randomness random = simulation.randomness();
    List<String> certain = new ArrayList<>();
    List<String> sent = new ArrayList<>();
    try {
      for (int lives = 0; lives < 6; lives++) {
        simulation.disk(NODE).settings(DiskSettings.HEALTHY);
        Life life = new Life(simulation, SyncPolicy.ALWAYS);
        assertThat(life.read.size()).isGreaterThanOrEqualTo(certain.size());
        assertThat(life.read).isEqualTo(sent.subList(0, life.read.size()));
        sent = new ArrayList<>(life.read);
        int before = sent.size();
        int steps = random.nextInt(60);
        boolean failing = random.nextInt(3) == 0;
        simulation.disk(NODE).settings(failing ? FAILING : DiskSettings.HEALTHY);
        for (int step = 0; step < steps && life.failures.isEmpty(); step++) {
          if (random.nextInt(10) == 0) {
            life.next();
          }
          for (int burst = random.nextInt(4); burst > 0; burst--) {
            append(life, sent.size());
            sent.add(entry(sent.size()));
          }
          life.log.settle();
          wait(simulation, random);
        }
        assertThat(failing || life.failures.isEmpty()).isTrue();
        if (life.log.durable() >= life.old) {
          certain = List.copyOf(sent.subList(0, before + (int) (life.log.durable() - life.old)));
        }
        if (!life.failures.isEmpty() || random.nextInt(2) == 0) {
          simulation.kill(NODE);
        } else {
          simulation.crash(NODE);
        }
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("seeded")
  void aPrefixOfTheLogSurvivesACrashBetweenFsyncs() {
    SeedRunner.run(
        Seeds.first(),
        SEEDS,
        simulation -> {
          try {
            Randomness random = simulation.randomness();
            Life life = new Life(simulation, SyncPolicy.EVERYSEC);
            for (int number = 0; number < 200; number++) {
              append(life, number);
              life.log.settle();
              wait(simulation, random);
              if (number == 10) {
                simulation.run(Duration.ofMillis(20));
                life.log.everySecond();
                simulation.run(Duration.ofMillis(20));
              } else if (random.nextInt(20) == 0) {
                life.log.everySecond();
              }
            }

            simulation.crash(NODE);
            List<String> read = new Life(simulation, SyncPolicy.EVERYSEC).read;
            assertThat(read).as("the requests up to the completed fsync").hasSizeGreaterThan(10);
            for (int number = 0; number < read.size(); number++) {
              assertThat(read.get(number)).isEqualTo(entry(number));
            }
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  @Test
  @Tag("seeded")
  @Tag("slow")
  void aDiskThatIsFullForAWhileLosesNothing() {
    SeedRunner.run(
        Seeds.first(),
        SEEDS,
        simulation -> {
          try {
            Randomness random = simulation.randomness();
            boolean always = random.nextInt(2) == 0;
            Life life = new Life(simulation, always ? SyncPolicy.ALWAYS : SyncPolicy.EVERYSEC);
            for (int number = 0; number < 200; number++) {
              if (random.nextInt(15) == 0) {
                long left = random.nextInt(2) == 0 ? Long.MAX_VALUE / 2 : random.nextInt(400);
                simulation
                    .disk(NODE)
                    .settings(DiskSettings.HEALTHY.withCapacity(left + held(life)));
              }
              if (random.nextInt(20) == 0) {
                nextIfThereIsRoom(life);
              }
              append(life, number);
              boolean full = life.log.isFull();
              assertThat(life.log.settle() || !full).as("nobody waits for room").isTrue();
              wait(simulation, random);
              if (random.nextInt(5) == 0) {
                life.log.everySecond();
              }
            }
            simulation.disk(NODE).settings(DiskSettings.HEALTHY);
            for (int second = 0; second < 3; second++) {
              life.log.everySecond();
              simulation.run(Duration.ofMillis(20));
            }
            assertThat(life.failures).isEmpty();
            assertThat(life.log.isFull()).isFalse();
            assertThat(life.log.durable()).isEqualTo(life.log.appended());
            simulation.crash(NODE);
            assertThat(new Life(simulation, SyncPolicy.ALWAYS).read).hasSize(200);
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  private static long held(Life life) throws IOException {
    long sum = 0;
    for (String name : life.disk.list("")) {
      sum += life.disk.open(name, Disk.IoQueue.LOG).size();
    }
    return sum;
  }

  private static void nextIfThereIsRoom(Life life) throws IOException {
    try {
      life.next();
    } catch (DiskFullException full) {
      // The log continues in the same file.
    }
  }

  private static Simulation written(int requests, boolean rotate) throws IOException {
    Simulation simulation = new Simulation(1);
    Life life = new Life(simulation, SyncPolicy.ALWAYS);
    for (int number = 0; number < requests; number++) {
      append(life, number);
      life.log.settle();
      simulation.run(Duration.ofMillis(5));
      if (rotate && number == requests / 2) {
        life.next();
      }
    }
    simulation.crash(NODE);
    return simulation;
  }

  @Test
  void midLogCorruptionIsReportedWithFileOffsetAndRemedy() throws IOException {
    Simulation simulation = written(20, false);
    long second = Layout.FILE_HEADER_BYTES + Layout.FRAME_HEADER_BYTES + 4L;
    simulation.disk(NODE).flipBit(Layout.log(1), second + Layout.FRAME_HEADER_BYTES, 3);
    assertThatThrownBy(() -> new Life(simulation, SyncPolicy.ALWAYS))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("cache-0000000000000001.log is damaged at offset " + second)
        .hasMessageContaining("Restore the file from a backup");
  }

  @Test
  void aCorruptTailIsRejectedIfALaterLogExists() throws IOException {
    Simulation simulation = written(20, true);
    long size = simulation.disk(NODE).size(Layout.log(1));
    simulation.disk(NODE).flipBit(Layout.log(1), size - 1, 0);
    assertThatThrownBy(() -> new Life(simulation, SyncPolicy.ALWAYS))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("a later log exists");
  }

  @Test
  void aMissingLogIsNoticed() throws IOException {
    Simulation simulation = written(20, true);
    simulation.world(NODE).disk().delete(Layout.log(1), Disk.IoQueue.LOG, failure -> {});
    simulation.run(Duration.ofMillis(5));
    assertThatThrownBy(() -> new Life(simulation, SyncPolicy.ALWAYS))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("is missing");
  }

  @Test
  void reportsAFailedFsync() throws IOException {
    Simulation simulation = new Simulation(1);
    Life life = new Life(simulation, SyncPolicy.ALWAYS);
    simulation.run(Duration.ofMillis(5));
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    append(life, 0);
    assertThat(life.log.settle()).isFalse();
    simulation.run(Duration.ofMillis(5));
    assertThat(life.failures).isNotEmpty();
    assertThat(life.log.durable()).isZero();
  }

  private static Life large(Simulation simulation, String letter) throws IOException {
    Life life = new Life(simulation, SyncPolicy.ALWAYS);
    simulation.run(Duration.ofMillis(5));
    life.log.append(0, 0, Arguments.of(letter.repeat(20_000)));
    life.log.settle();
    return life;
  }

  /** An fsync after a failed fsync persists only the data written since the failure. */
  @Test
  void writesAcknowledgedAfterAFailedFsyncAndARestartAreDurable() throws IOException {
    Simulation simulation = new Simulation(1);
    Life first = large(simulation, "a");
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    simulation.run(Duration.ofMillis(5));
    assertThat(first.failures).isNotEmpty();
    simulation.kill(NODE);
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withSurvival(0));
    Life second = large(simulation, "b");
    assertThat(second.read).hasSize(1);
    simulation.run(Duration.ofMillis(5));
    assertThat(second.log.durable()).isEqualTo(second.log.appended());
    simulation.crash(NODE);
    assertThat(new Life(simulation, SyncPolicy.ALWAYS).read)
        .containsExactly("0:" + "a".repeat(20_000), "0:" + "b".repeat(20_000));
  }

  @Test
  void repliesWaitUntilRecoveredEntriesAreDurable() throws IOException {
    Simulation simulation = written(1, false);
    Life life = new Life(simulation, SyncPolicy.ALWAYS);
    assertThat(life.log.settle()).isFalse();
    simulation.run(Duration.ofMillis(5));
    assertThat(life.log.settle()).isTrue();
  }
}
