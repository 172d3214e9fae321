package dev.trimaran.learn.simulator;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One simulated node: its consensus instance (null while the node is down), its disk, and its
 * in-memory log.
 */
final class Machine {

  final int number;
  final NodeId id;
  final ConsensusFactory factory;
  final List<Entry> log = new ArrayList<>();
  final List<Entry> disk = new ArrayList<>();
  final ArrayDeque<Effect.Persist> writes = new ArrayDeque<>();
  HardState stored = HardState.INITIAL;
  @Nullable Consensus consensus;
  @Nullable View view;

  /**
   * The number of times that this node has crashed. It is used to ignore the completion of a disk
   * sync that started before a crash.
   */
  int incarnation;

  /**
   * The last vote that this node has sent since it started, with its term. The trace shows it,
   * because a node of week 1 does not save its vote.
   */
  HardState sentVote = HardState.INITIAL;

  int syncMillis;
  int pausedUntil;

  Machine(int number, ConsensusFactory factory) {
    this.number = number;
    this.id = new NodeId(number);
    this.factory = factory;
  }

  boolean isUp() {
    return consensus != null;
  }

  View view() {
    return requireNonNull(view, "the node has never started");
  }

  boolean isLeader() {
    return isUp() && view().role() == Role.LEADER;
  }

  /** Starts a write. */
  void write(Effect.Persist write) {
    overwrite(log, write.entries());
    writes.add(write);
  }

  /** Makes all writes up to this sequence number durable. */
  void sync(long sequence) {
    while (!writes.isEmpty() && writes.getFirst().sequence() <= sequence) {
      Effect.Persist write = writes.removeFirst();
      overwrite(disk, write.entries());
      stored = write.hardState() == null ? stored : write.hardState();
    }
  }

  void crash() {
    consensus = null;
    incarnation++;
    sentVote = HardState.INITIAL;
    writes.clear();
    log.clear();
    log.addAll(disk);
  }

  private static void overwrite(List<Entry> log, List<Entry> entries) {
    if (!entries.isEmpty()) {
      truncate(log, entries.getFirst().index() - 1);
      log.addAll(entries);
    }
  }

  static void truncate(List<Entry> log, long lastIndex) {
    while (log.size() > lastIndex) {
      log.removeLast();
    }
  }

  /** Returns the term of an entry, 0 for index 0, or -1 for an index beyond the end. */
  static long termAt(List<Entry> log, long index) {
    if (index < 0 || index > log.size()) {
      return -1;
    }
    return index == 0 ? 0 : log.get((int) index - 1).term();
  }
}
