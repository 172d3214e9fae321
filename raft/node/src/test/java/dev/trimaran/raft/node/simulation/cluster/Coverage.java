package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.NodeRecord;
import dev.trimaran.raft.node.simulation.model.Step;
import java.util.EnumMap;
import java.util.Map;

/** Counts the coverage points reached. */
public final class Coverage implements Invariant {

  private final Map<CoveragePoint, Long> counts = new EnumMap<>(CoveragePoint.class);

  /** Records that a coverage point was reached. */
  public void saw(CoveragePoint point) {
    counts.merge(point, 1L, Long::sum);
  }

  /** Returns how often a coverage point was reached. */
  public long count(CoveragePoint point) {
    return counts.getOrDefault(point, 0L);
  }

  /** Adds the counts of another run. */
  public synchronized void add(Coverage other) {
    other.counts.forEach((point, count) -> counts.merge(point, count, Long::sum));
  }

  @Override
  public void starting(NodeRecord node, Restored restored) {
    if (node.life() > 0) {
      saw(CoveragePoint.RESTARTED);
      if (!restored.entries().isEmpty()) {
        saw(CoveragePoint.RESTARTED_WITH_LOG);
      }
    }
  }

  @Override
  public void stepped(Step step) {
    if (step.after().role() == Role.LEADER && step.before().role() != Role.LEADER) {
      saw(CoveragePoint.LEADER_ELECTED);
    }
    if (step.after().term() > step.before().term()) {
      saw(CoveragePoint.TERM_CHANGED);
    }
    if (step.input() instanceof Input.SnapshotTaken) {
      saw(CoveragePoint.SNAPSHOT_TAKEN);
    } else if (step.input() instanceof Input.SnapshotInstalled) {
      saw(CoveragePoint.SNAPSHOT_INSTALLED);
    }
  }

  @Override
  public void effect(Step step, Effect effect) {
    if (effect instanceof Effect.Persist write
        && !write.entries().isEmpty()
        && write.entries().getFirst().index() <= step.node().log().last()) {
      saw(CoveragePoint.LOG_CUT);
    } else if (effect instanceof Effect.Send(var to, var message)) {
      if (message instanceof Message.ForwardedProposals) {
        saw(CoveragePoint.FORWARDED);
      } else if (message instanceof Message.VoteResponse vote && !vote.granted()) {
        saw(CoveragePoint.VOTE_REFUSED);
      }
    } else if (effect instanceof Effect.TransferEnded(var id, var failure) && failure == null) {
      saw(CoveragePoint.TRANSFERRED);
    }
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
