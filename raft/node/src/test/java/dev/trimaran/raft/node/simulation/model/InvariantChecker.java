package dev.trimaran.raft.node.simulation.model;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.engine.IdleTicks;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes every step of every node to the invariants, and records the first violation. */
public final class InvariantChecker {

  private final Map<NodeId, NodeRecord> nodes = new LinkedHashMap<>();
  private final List<Invariant> invariants = new ArrayList<>();
  private Invariant.@Nullable Broken broken;

  /** Adds an invariant. */
  public void watch(Invariant invariant) {
    invariants.add(invariant);
  }

  /** The recorded state of a node. */
  public NodeRecord node(NodeId id) {
    return nodes.computeIfAbsent(id, NodeRecord::new);
  }

  /** The recorded state of all nodes. */
  public List<NodeRecord> nodes() {
    return List.copyOf(nodes.values());
  }

  /** The first invariant that broke, or null. */
  public Invariant.@Nullable Broken broken() {
    return broken;
  }

  /** Records a violation that was found elsewhere, such as in a callback of a future. */
  public void report(Invariant.Broken failure) {
    if (broken == null) {
      broken = failure;
    }
  }

  /** Wraps the Raft core of a starting node, so that its steps are checked. */
  public Consensus follow(NodeId id, Restored restored, Consensus consensus) {
    NodeRecord node = node(id);
    guarded(() -> invariants.forEach(one -> one.starting(node, restored)));
    return new Followed(node, restored, consensus);
  }

  /** A state machine applied a command. */
  public void applied(NodeId id, long index, long command, long digest) {
    var application = new Invariant.Application(node(id), index, command, digest);
    guarded(() -> invariants.forEach(one -> one.applied(application)));
  }

  /** Runs a check and records its failure, so that a node cannot swallow the exception. */
  private void guarded(Runnable check) {
    try {
      check.run();
    } catch (Invariant.Broken failure) {
      report(failure);
      throw failure;
    }
  }

  private void see(Step step) {
    for (Invariant one : invariants) {
      one.stepped(step);
    }
    for (Effect effect : step.effects()) {
      for (Invariant one : invariants) {
        one.effect(step, effect);
      }
      step.node().wants(effect);
    }
    for (Invariant one : invariants) {
      one.settled(step);
    }
  }

  private final class Followed implements Consensus, IdleTicks {

    private final NodeRecord node;
    private final Consensus consensus;
    private View last;

    /**
     * The recovered state, held until the first step. Until then, a power failure may lose part of
     * it.
     */
    private @Nullable Restored restored;

    Followed(NodeRecord node, Restored restored, Consensus consensus) {
      this.node = node;
      this.restored = restored;
      this.consensus = consensus;
      this.last = consensus.view();
    }

    @Override
    public List<Effect> step(Input input) {
      return observe(input, () -> consensus.step(input));
    }

    @Override
    public int idleTicks() {
      return IdleTicks.of(consensus).idleTicks();
    }

    @Override
    public void skipTicks(int count) {
      IdleTicks.of(consensus).skipTicks(count);
    }

    /** The invariants see a membership change as a step with an empty proposal. */
    @Override
    public List<Effect> changeMembers(View seen, Configuration target) {
      return observe(new Input.Proposed(List.of()), () -> consensus.changeMembers(seen, target));
    }

    private List<Effect> observe(Input input, Supplier<List<Effect>> action) {
      if (restored != null) {
        node.started(restored);
        restored = null;
      }
      node.told(input);
      List<Effect> effects = action.get();
      Step step = new Step(node, input, effects, last, consensus.view());
      last = step.after();
      guarded(() -> see(step));
      return effects;
    }

    @Override
    public View view() {
      return consensus.view();
    }
  }
}
