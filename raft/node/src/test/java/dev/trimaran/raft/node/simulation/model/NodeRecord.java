package dev.trimaran.raft.node.simulation.model;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Restored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** One node's state, and the part that its disk has reported as durable. Survives crashes. */
public final class NodeRecord {

  private final NodeId id;
  private final Deque<Effect.Persist> pending = new ArrayDeque<>();
  private LogMirror log = new LogMirror();
  private LogMirror durable = new LogMirror();
  private HardState durableState = HardState.INITIAL;
  private final List<LogMirror> lostLogs = new ArrayList<>();
  private boolean mayLoseData;

  private int life;

  NodeRecord(NodeId id) {
    this.id = id;
  }

  public NodeId id() {
    return id;
  }

  /** Returns the number of the node's incarnations so far. */
  public int life() {
    return life;
  }

  /** Returns the node's log, including entries that are not yet durable. */
  public LogMirror log() {
    return log;
  }

  /** The part of its log that is durable. */
  public LogMirror durable() {
    return durable;
  }

  /** Returns the durable term and vote. */
  public HardState durableState() {
    return durableState;
  }

  /** Returns the pending writes, oldest first. */
  public Deque<Effect.Persist> pending() {
    return pending;
  }

  /** Sets whether the disk was wiped or damaged, so that a start may find less than it stored. */
  public void mayLoseData(boolean now) {
    mayLoseData = now;
  }

  public boolean mayLoseData() {
    return mayLoseData;
  }

  /** Returns the number of starts at which the node may have lost data. */
  public int losses() {
    return lostLogs.size();
  }

  /**
   * Returns whether an entry is durable here, or was before a loss of data. An acknowledgment from
   * before the loss still counts, as that of a crashed node would.
   */
  public boolean hasStored(long index, long term) {
    return durable.covers(index, term)
        || lostLogs.stream().anyMatch(lost -> lost.covers(index, term));
  }

  void started(Restored restored) {
    if (mayLoseData) {
      lostLogs.add(durable);
    }
    life++;
    pending.clear();
    log = LogMirror.of(restored);
    durable = LogMirror.of(restored);
    durableState = restored.hardState();
  }

  /** Records the disk completions in the input. Called before the step. */
  void told(Input input) {
    if (input instanceof Input.Persisted(long sequence)) {

      while (!pending.isEmpty() && pending.getFirst().sequence() <= sequence) {
        Effect.Persist write = pending.removeFirst();
        if (write.hardState() != null) {
          durableState = write.hardState();
        }
        write.entries().forEach(durable::append);
      }
    } else if (input instanceof Input.SnapshotInstalled(var meta)) {
      log.restart(meta);
      durable.restart(meta);
    }
  }

  /**
   * Records the writes that the step requests. Called after the invariants have checked the step.
   */
  void wants(Effect effect) {
    if (effect instanceof Effect.Persist write) {
      pending.addLast(write);
      write.entries().forEach(log::append);
    }
  }
}
