package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.persistence.Persistence;
import org.jspecify.annotations.Nullable;

/** Derives the memory limits of commands and scripts from the node's memory account. */
final class CommandLimits {

  /** A cluster has a change record in its unit, in the backlog, and on its way to the replicas. */
  private static final int CLUSTER_COPIES = 3;

  /** A standalone node collects change records in a buffer that grows by doubling. */
  private static final int LOG_COPIES = 2;

  private static final String SCRIPT_MEMORY = "script-max-memory";
  private static final long MIN_DEFAULT_SCRIPT_BYTES = 64L << 20;

  private CommandLimits() {}

  /** Applies the limits. Call this after the replay, and before saved parameters are restored. */
  static void apply(ValueLimits limits, HeapShare heap, Role role, @Nullable Persistence disk) {
    CacheEngine engine = role.parts().engine();
    limits.clientLimit(heap.forClient(), heap::hasRoom);
    limits.replicas(role::haveReplicasRoom);
    limits.account(heap::add, () -> journalCopies(role, disk));
    heap.entries(() -> engine.databases().usedBytes() + limits.tableBytes());

    // Lua's memory is outside the heap, but a container is sized in proportion to the heap.
    Settings settings = engine.settings();
    long scriptBytes = Math.max(MIN_DEFAULT_SCRIPT_BYTES, heap.forClient());
    settings.set(
        SCRIPT_MEMORY, Long.toString(Math.min(scriptBytes, settings.number(SCRIPT_MEMORY))));
  }

  private static int journalCopies(Role role, @Nullable Persistence disk) {
    boolean logs = disk != null && disk.durability().appendOnly();
    if (role instanceof ClusterLoop) {
      return logs ? CLUSTER_COPIES + 1 : CLUSTER_COPIES;
    }
    return logs ? LOG_COPIES : 0;
  }
}
