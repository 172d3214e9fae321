package dev.trimaran.events.node.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.events.node.write.UndeletingWriter;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs a node whose table has room for only a few rows, so that flushes, merges, checkpoints,
 * crashes, damage and scavenges overlap. Every result and every read must be that of release 0.6.0,
 * except that reads hide what scavenges have selected. Reads must also keep the {@link Promises}.
 */
@Tag("slow")
class TableSimulationTest {

  private static final int ROUNDS = 200;

  @Test
  @Tag("seeded")
  @Tag("soak")
  void agreesWithTheTablesInMemory() {
    SeedRunner.run(
        Seeds.first(),
        Seeds.count(Soak.size(6, 1000)),
        simulation -> new Scenario(simulation, Set.of()).run());
  }

  @ParameterizedTest
  @CsvSource({
    "MERGE_KEEPS_OLDER_ROW, the result of a command|the head of|the events of a read",
    "DAMAGE_READ_AS_ABSENT, the result of a command|the head of|the events of a read",
    "EARLIER_SCAVENGES_FORGOTTEN, the selection of scavenges|the events of a read"
  })
  void findsEachPlantedBug(PlantedBug bug, String check) {
    for (long seed : new long[] {1, 7, 9}) {
      assertThatThrownBy(new Scenario(new Simulation(seed), Set.of(bug))::run)
          .as("seed %d", seed)
          .hasMessageFindingMatch(check);
    }
  }

  private static final class Scenario {
    private record Call(EventCommand command, CompletableFuture<CommandResult> result) {}

    private final Randomness random;
    private final SimulatedStore store;
    private final Model model = new Model(SimulatedStore.RECENT_IDS);
    private final RandomCommands commands;
    private final List<Call> calls = new ArrayList<>();

    /** Without damage, no read may fail, and no restart may need a replay. */
    private final boolean hasDamage;

    private int results;
    private EventWriter writer;

    Scenario(Simulation simulation, Set<PlantedBug> bugs) {
      random = simulation.randomness();
      hasDamage = simulation.seed() % 2 != 0;
      var index =
          new IndexConfig(
              9,
              16 << random.nextInt(4),
              random.nextInt(4096),
              4,
              2000,
              name -> name.hashCode() % 16,
              512 << random.nextInt(4));
      store = new SimulatedStore(simulation, index, 10 + random.nextInt(60), bugs);
      // The commands are older than those that the node writes for its scavenges.
      commands = new RandomCommands(random, model, store.nowMillis() - 1000);
      writer = newWriter();
    }

    /** Returns the writer of the clients, whose work ends with a crash of the node. */
    private EventWriter newWriter() {
      EventNode node = store.node;
      return new UndeletingWriter(
          command -> propose(withNewTime(command)),
          node.reader(),
          new Truncation(node.reader(), random),
          task ->
              store.simulation.at(
                  Duration.ZERO,
                  () -> {
                    if (store.node == node) {
                      task.run();
                    }
                  }));
    }

    /** The model identifies a command by its time, but the writer may make several attempts. */
    private EventCommand withNewTime(EventCommand command) {
      return command instanceof EventCommand.Append append
          ? new EventCommand.Append(commands.time(), append.writes(), append.condition())
          : command;
    }

    private CompletableFuture<CommandResult> propose(EventCommand command) {
      calls.add(new Call(command, store.node.writer().write(command)));
      return calls.getLast().result;
    }

    private void write(EventCommand command) {
      if (random.nextInt(8) == 0) {
        model.legacyCommands.add(Model.created(command));
        propose(command);
      } else {
        writer.write(command);
      }
    }

    void run() {
      for (int round = 0; round < ROUNDS; round++) {
        for (int i = random.nextInt(8); i > 0; i--) {
          write(commands.next());
        }
        store.run(Duration.ofNanos(random.nextInt(1 << (20 + random.nextInt(10)))));
        try {
          compare(List.of(commands.stream(), "$$" + commands.stream()), round % 4 / 3);
        } catch (IOException e) {
          assertThat(hasDamage).as("a read has failed: %s", e).isTrue();
        }
        store.simulation.faults().inject(this::disturb);
      }
      finish();
    }

    private void compare(Collection<String> streams, int queries) throws IOException {
      if (!model.catchUp(store.node)) {
        return;
      }
      for (Call call : calls) {
        if (call.result.state() == Future.State.SUCCESS) {
          model.compareResult(call.command, call.result.join());
          results++;
        }
      }
      calls.removeIf(call -> call.result.isDone());
      Direction direction = Direction.values()[random.nextInt(2)];
      for (String stream : streams) {
        model.compareStream(store.node, stream, store.nowMillis(), direction);
      }
      for (int i = 0; i < queries; i++) {
        model.compareQuery(store.node, commands.query(), direction);
      }
    }

    private void disturb() {
      switch (random.nextInt(60)) {
        case 0, 1, 2 -> restart();
        case 3, 4, 5 -> damage(".run");
        case 6 -> damage(".idx");
        case 7 -> store.fillDisk(random.nextInt(5000));
        case 8 -> store.disk().settings(DiskSettings.HEALTHY.slower(1 + random.nextInt(20)));
        case 9, 10, 11, 12, 13, 14, 15, 16 -> store.disk().settings(DiskSettings.HEALTHY);
        default -> {}
      }
    }

    private void restart() {
      store.disk().settings(DiskSettings.HEALTHY);
      long before = store.writtenBytes;
      store.restart();
      writer = newWriter();
      if (!hasDamage) {
        assertThat(store.writtenBytes - before).as("bytes written by a replay").isLessThan(100);
      }
    }

    private void damage(String suffix) {
      List<String> files =
          store.files(suffix).stream().filter(path -> store.disk().size(path) > 0).toList();
      if (hasDamage && !files.isEmpty()) {
        String path = files.get(random.nextInt(files.size()));
        int position = random.nextInt((int) store.disk().size(path));
        if (suffix.equals(".run") && random.nextInt(2) == 0) {
          store.disk().breakSector(path, position);
        } else {
          store.disk().flipBit(path, position, random.nextInt(8));
        }
      }
    }

    /** The scrub must find and repair the remaining damage, and obsolete runs must be deleted. */
    private void finish() {
      store.disk().settings(DiskSettings.HEALTHY);
      store.run(Duration.ofSeconds(30));
      store.get(store.node.raft().healing().scrub());
      store.run(Duration.ofSeconds(30));
      var guard = new StreamAppend("guarded", ExpectedRevision.ANY, List.of());
      store.get(store.node.writer().write(new EventCommand.Append(0, List.of(guard), null)));
      store.get(store.node.raft().takeSnapshot());
      store.run(Duration.ofSeconds(2));
      assertThat(model.catchUp(store.node)).isTrue();
      try {
        compare(model.streams(), 20);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
      assertThat(store.node.heads().streamCount()).isEqualTo(model.state.streams());
      assertThat(store.files(".run")).hasSizeBetween(1, 10);
      assertThat(results).isPositive();
    }
  }
}
