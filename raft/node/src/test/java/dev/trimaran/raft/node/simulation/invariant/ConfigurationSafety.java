package dev.trimaran.raft.node.simulation.invariant;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.InvariantChecker;
import dev.trimaran.raft.node.simulation.model.LogMirror;
import dev.trimaran.raft.node.simulation.model.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Follows the configurations of one group, and checks three properties: every node uses the latest
 * configuration in its log, the quorums of successive configurations overlap, and a member that was
 * removed or demoted never comes back. Other invariants ask this one what a quorum is.
 */
public final class ConfigurationSafety implements Invariant {

  private record Appended(long index, long term, Configuration configuration) {}

  private final InvariantChecker checker;
  private final NavigableMap<Long, Configuration> committed = new TreeMap<>();

  /** Configuration entries beyond the commit index of the group. */
  private final List<Appended> pending = new ArrayList<>();

  /** All configuration entries that any node has ever appended. */
  private final List<Appended> appended = new ArrayList<>();

  private final Set<NodeId> removed = new HashSet<>();
  private final Set<NodeId> demoted = new HashSet<>();
  private long commitIndex;

  public ConfigurationSafety(InvariantChecker checker, Configuration first) {
    this.checker = checker;
    committed.put(0L, first);
  }

  /** Returns the latest committed configuration. */
  public Configuration committed() {
    return committed.lastEntry().getValue();
  }

  /** Returns whether the committed configuration, and each that may follow it, satisfies a test. */
  public boolean allInPlay(Predicate<Configuration> test) {
    return test.test(committed())
        && pending.stream().allMatch(entry -> test.test(entry.configuration()));
  }

  /**
   * Returns whether an entry is durable on a quorum. A configuration needs its own quorum. Any
   * other entry may also be committed under a later configuration.
   */
  public boolean isOnQuorum(long index, long term) {
    Predicate<NodeId> stores = id -> checker.node(id).hasStored(index, term);
    for (Appended entry : appended) {
      if (entry.index() == index && entry.term() == term) {
        return isQuorum(entry.configuration(), stores);
      }
    }
    return isQuorum(committed.floorEntry(index).getValue(), stores)
        || appended.stream()
            .anyMatch(entry -> entry.index() > index && isQuorum(entry.configuration(), stores));
  }

  @Override
  public void effect(Step step, Effect effect) {
    if (!(effect instanceof Effect.Persist write)) {
      return;
    }
    for (Entry entry : write.entries()) {
      if (entry.kind() == EntryKind.CONFIGURATION) {
        var found =
            new Appended(entry.index(), entry.term(), ConfigurationCodec.decode(entry.data()));
        if (!appended.contains(found)) {
          appended.add(found);
          if (found.index() > commitIndex) {
            pending.add(found);
          }
        }
      }
    }
  }

  @Override
  public void settled(Step step) {
    if (step.after().committed() > commitIndex) {
      commitIndex = step.after().committed();
      for (Appended entry : pending) {
        if (entry.index() <= commitIndex
            && step.node().log().termAt(entry.index()) == entry.term()) {
          commit(entry);
        }
      }
      pending.removeIf(entry -> entry.index() <= commitIndex);
    }
    if (!appended.isEmpty() && step.before().lastIndex() != step.after().lastIndex()) {
      requireLatest(step);
    }
  }

  private void requireLatest(Step step) {
    LogMirror log = step.node().log();
    long latest = log.base();
    Configuration expected = committed.floorEntry(latest).getValue();
    for (Appended entry : appended) {
      if (entry.index() > latest && log.termAt(entry.index()) == entry.term()) {
        latest = entry.index();
        expected = entry.configuration();
      }
    }
    if (!expected.equals(step.after().configuration())) {
      throw new Broken(
          "latest configuration",
          step.node().id() + " uses " + step.after().configuration() + " but has " + expected);
    }
  }

  private void commit(Appended entry) {
    Configuration previous = committed();
    Configuration next = entry.configuration();
    requireOverlap(previous, next);
    for (NodeId member : next.members()) {
      if (removed.contains(member) || (demoted.contains(member) && next.isVoter(member))) {
        throw new Broken("no member comes back", member + " is back in " + next);
      }
    }
    for (NodeId member : previous.members()) {
      if (!next.members().contains(member)) {
        removed.add(member);
      } else if (previous.isVoter(member) && !next.isVoter(member)) {
        demoted.add(member);
      }
    }
    committed.put(entry.index(), next);
  }

  /** Tries every split of the members into two sides. */
  private static void requireOverlap(Configuration previous, Configuration next) {
    var both = new TreeSet<>(previous.members());
    both.addAll(next.members());
    List<NodeId> all = List.copyOf(both);
    for (int split = 0; split < 1 << all.size(); split++) {
      int bits = split;
      Predicate<NodeId> side = id -> (bits >> all.indexOf(id) & 1) == 1;
      if (isQuorum(previous, side) && isQuorum(next, side.negate())) {
        throw new Broken("overlapping quorums", previous + " is followed by " + next);
      }
    }
  }

  private static boolean isQuorum(Configuration configuration, Predicate<NodeId> nodes) {
    return isMajority(configuration.voters(), nodes)
        && (!configuration.joint() || isMajority(configuration.outgoing(), nodes));
  }

  private static boolean isMajority(Set<NodeId> voters, Predicate<NodeId> nodes) {
    int count = 0;
    for (NodeId voter : voters) {
      count += nodes.test(voter) ? 1 : 0;
    }
    return 2 * count > voters.size();
  }
}
