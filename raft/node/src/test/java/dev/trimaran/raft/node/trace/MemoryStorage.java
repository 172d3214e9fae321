package dev.trimaran.raft.node.trace;

import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Restored;
import java.util.ArrayList;
import java.util.List;

/** The durable state of a node that takes no snapshots. */
final class MemoryStorage {

  private final List<Entry> log = new ArrayList<>();
  private HardState hardState = Restored.NOTHING.hardState();

  void store(Effect.Persist persist) {
    if (persist.hardState() != null) {
      hardState = persist.hardState();
    }
    for (Entry entry : persist.entries()) {
      log.subList((int) entry.index() - 1, log.size()).clear();
      log.add(entry);
    }
  }

  Restored restored() {
    return new Restored(hardState, null, List.copyOf(log));
  }
}
