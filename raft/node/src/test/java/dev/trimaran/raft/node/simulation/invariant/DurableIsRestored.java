package dev.trimaran.raft.node.simulation.invariant;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.LogMirror;
import dev.trimaran.raft.node.simulation.model.NodeRecord;
import dev.trimaran.raft.node.simulation.model.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A starting node finds everything that was reported to it as durable. If its disk was wiped or
 * damaged and it finds less, it neither votes nor acknowledges entries until a leader has appended
 * a barrier for it.
 */
public final class DurableIsRestored implements Invariant {

  private static final String NAME = "durable is restored";

  /** The nodes that have lost data and have no barrier yet, and a description of each loss. */
  private final Map<NodeId, String> losses = new HashMap<>();

  @Override
  public void starting(NodeRecord node, Restored restored) {
    if (node.life() == 0) {
      return;
    }
    try {
      requireRestored(node, restored);
    } catch (Broken loss) {
      if (!node.mayLoseData()) {
        throw loss;
      }
      losses.put(node.id(), String.valueOf(loss.getMessage()));
    }
  }

  @Override
  public void effect(Step step, Effect effect) {
    if (losses.isEmpty() || !(effect instanceof Effect.Send(NodeId to, Message message))) {
      return;
    }
    if (message instanceof Message.RejoinResponse) {
      losses.remove(to);
    }
    boolean promises =
        message instanceof Message.VoteRequest
            || (message instanceof Message.VoteResponse vote && vote.granted())
            || (message instanceof Message.AppendResponse response && response.success());
    String loss = losses.get(step.node().id());
    if (promises && loss != null) {
      throw new Broken(
          "lost data is rejoined", message + " is sent without a barrier after: " + loss);
    }
  }

  private static void requireRestored(NodeRecord node, Restored restored) {
    HardState had = node.durableState();
    HardState found = restored.hardState();
    boolean voteKept = found.term() > had.term() || Objects.equals(found.vote(), had.vote());
    boolean votePending =
        node.pending().stream().anyMatch(write -> found.equals(write.hardState()));
    if (found.term() < had.term() || !(voteKept || votePending)) {
      throw new Broken(NAME, node.id() + " had " + had + " and finds " + found);
    }
    log(node, LogMirror.of(restored));
  }

  private static void log(NodeRecord node, LogMirror found) {
    LogMirror had = node.durable();
    long end = had.last();
    for (Effect.Persist write : node.pending()) {
      if (!write.entries().isEmpty()) {
        end = Math.min(end, write.entries().getFirst().index() - 1);
      }
    }
    for (long index = Math.max(had.base(), found.base()) + 1; index <= end; index++) {
      if (found.termAt(index) != had.termAt(index)) {
        throw new Broken(
            NAME,
            node.id()
                + " had index "
                + index
                + " of term "
                + had.termAt(index)
                + " and finds "
                + (index > found.last() ? "its log ends at " + found.last() : found.termAt(index)));
      }
    }
    if (found.last() < Math.min(end, had.last())) {
      throw new Broken(
          NAME, node.id() + " had index " + end + " and finds a log that ends at " + found.last());
    }
  }
}
