package dev.trimaran.raft.node.simulation.invariant;

import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.LogMirror;
import dev.trimaran.raft.node.simulation.model.Step;

/**
 * A leader commits only up to an entry of its own term that is durable on a majority (section
 * 5.4.2). Figure 8 shows how entries could otherwise be lost. A leader whose own disk lags reports
 * a lower commit index, which may refer to an entry of an earlier term.
 */
public final class CommitsOwnTerm implements Invariant {

  private final ConfigurationSafety configurations;

  public CommitsOwnTerm(ConfigurationSafety configurations) {
    this.configurations = configurations;
  }

  @Override
  public void settled(Step step) {
    boolean leads =
        step.before().role() == Role.LEADER
            && step.after().role() == Role.LEADER
            && step.before().term() == step.after().term();
    if (leads && step.after().committed() > step.before().committed() && !isBacked(step)) {
      throw new Broken(
          "commits own term",
          step.node().id()
              + " leads term "
              + step.after().term()
              + " and commits index "
              + step.after().committed()
              + " of an earlier one by counting");
    }
  }

  private boolean isBacked(Step step) {
    LogMirror log = step.node().log();
    long term = step.after().term();
    long index = step.after().committed();
    while (index <= log.last() && log.termAt(index) != term) {
      index++;
    }
    return index <= log.last() && configurations.isOnQuorum(index, term);
  }
}
