package dev.trimaran.raft.node.simulation.invariant;

import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.LogMirror;
import dev.trimaran.raft.node.simulation.model.Step;
import java.util.HashMap;
import java.util.Map;

/** An index is committed once, is durable on a majority by then, and is never truncated. */
public final class CommittedIsDurable implements Invariant {

  private static final String NAME = "committed is durable";

  private final ConfigurationSafety configurations;
  private final Map<Long, Long> termByIndex = new HashMap<>();

  public CommittedIsDurable(ConfigurationSafety configurations) {
    this.configurations = configurations;
  }

  @Override
  public void effect(Step step, Effect effect) {
    if (!(effect instanceof Effect.Persist write) || write.entries().isEmpty()) {
      return;
    }
    Entry first = write.entries().getFirst();
    LogMirror log = step.node().log();
    Long committed = termByIndex.get(first.index());
    if (committed != null && log.termAt(first.index()) == committed && first.term() != committed) {
      throw new Broken(
          NAME, step.node().id() + " cuts the committed index " + first.index() + " from its log");
    }
  }

  @Override
  public void settled(Step step) {
    LogMirror log = step.node().log();
    long from = Math.max(step.before().committed(), log.base()) + 1;
    for (long index = from; index <= step.after().committed(); index++) {
      long term = log.termAt(index);
      Long known = termByIndex.putIfAbsent(index, term);
      if (known == null) {
        requireQuorum(step, index, term);
      } else if (known != term) {
        throw new Broken(
            NAME,
            "index "
                + index
                + " is committed in term "
                + known
                + ", and by "
                + step.node().id()
                + " in term "
                + term);
      }
    }
  }

  private void requireQuorum(Step step, long index, long term) {
    if (!configurations.isOnQuorum(index, term)) {
      throw new Broken(
          NAME,
          step.node().id()
              + " commits index "
              + index
              + " of term "
              + term
              + " which is not durable on a quorum");
    }
  }
}
