package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.World;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a snapshot does when a command is about to modify a large value. */
final class SnapshotWalkTest {

  private static final int VALUE_BYTES = 1_000_000;

  private final TableMachine machine = new TableMachine();
  private final MemoryAccount account = MemoryAccount.forRoles();
  private final MemoryPool pool = account.pool(Purpose.CACHE_REPLICATION);
  private SnapshotFile file;
  private SnapshotWalk walk;

  @BeforeEach
  void begin() throws IOException {
    for (int i = 0; i < VALUE_BYTES / 100; i++) {
      machine.run(1, 0, Arguments.of("HSET", "h", "f" + i, "x".repeat(100)));
    }
    World world = new Simulation(1).world(new NodeId(1));
    var buffers = new WriteBuffers(account);
    var context =
        new PersistenceContext(task -> {}, task -> {}, world.clock(), buffers, e -> {}, () -> {});
    var generation = new SnapshotFile.Generation(1, 1);
    file = new SnapshotFile(world.disk(), context, generation, () -> {}, failure -> {});
    walk = new SnapshotWalk(machine, file, buffers);
  }

  private void beforeChange() {
    walk.changing(machine.databases().database(0), "h".getBytes(US_ASCII), 0, 1);
  }

  @Test
  void theCommandDoesNotWaitUntilTheValueIsWritten() {
    long bytes = file.bytes();
    beforeChange();
    assertThat(file.bytes()).isEqualTo(bytes);

    machine.run(1, 0, Arguments.of("DEL", "h"));
    while (walk.step()) {
      assertThat(file.bytes() - bytes).isLessThan(VALUE_BYTES / 10);
      bytes = file.bytes();
    }
    assertThat(file.bytes()).isGreaterThan(VALUE_BYTES);
  }

  @Test
  void theCopyIsCountedOnceUntilTheWalkEnds() {
    beforeChange();
    beforeChange();
    assertThat(pool.usedBytes()).isBetween((long) VALUE_BYTES, 2L * VALUE_BYTES);
    walk.close();
    assertThat(pool.usedBytes()).isZero();
  }

  @Test
  void withoutMemoryForACopyTheValueIsWrittenAtOnce() {
    pool.newReservation().add(pool.availableBytes() - VALUE_BYTES);
    beforeChange();
    assertThat(file.bytes()).isGreaterThan(VALUE_BYTES);
  }
}
