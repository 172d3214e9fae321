package dev.trimaran.cache.node.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.cache.core.model.CommandException;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WriteBuffersTest {

  @Test
  void fullLogBuffersRejectGrowingWritesBeforeDeletions() {
    var account = new MemoryAccount(MemoryPlan.of(256L << 20, Set.of(Purpose.CACHE_DATA)));
    var buffers = new WriteBuffers(account);
    MemoryPool pool = account.pool(Purpose.CACHE_REPLICATION);
    long full = pool.availableBytes() + (1 << 20);
    buffers.addToLog(full);
    assertThatThrownBy(() -> buffers.admit(10, true))
        .isInstanceOfSatisfying(
            CommandException.class,
            e -> assertThat(e.text()).startsWith("OOM").contains("cache_replication"));
    buffers.admit(10, false);

    buffers.addToLog(full);
    assertThatThrownBy(() -> buffers.admit(10, false)).isInstanceOf(CommandException.class);

    buffers.addToLog(-2 * full);
    buffers.admit(10, true);
    assertThat(pool.usedBytes()).isZero();
  }
}
