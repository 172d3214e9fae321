package dev.trimaran.learn.simulator;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the Raft invariants each time a simulated node processes an event, and records the first
 * violation.
 */
final class Invariants {

  private record Slot(long index, long term) {}

  private record Voter(int node, long term) {}

  private record Leadership(int node, List<Entry> log) {}

  private final List<Machine> machines;
  private final Map<Long, Leadership> leaders = new HashMap<>();
  private final Map<Voter, NodeId> votes = new HashMap<>();
  private final Map<Voter, Set<NodeId>> grants = new HashMap<>();
  private final Map<Slot, Long> termsBefore = new HashMap<>();
  private final Map<Long, Long> reads = new HashMap<>();
  private final Slot[] acknowledged;
  private final List<Entry> committed = new ArrayList<>();

  /** For each committed entry, the term in which the entry was first committed. */
  private final List<Long> committedIn = new ArrayList<>();

  private final List<String> allowed = new ArrayList<>();

  /** The highest commit index that a leader has sent. */
  private long announced;

  private @Nullable Violation firstViolation;

  Invariants(List<Machine> machines) {
    this.machines = machines;
    acknowledged = new Slot[machines.size() + 1];
    Arrays.fill(acknowledged, new Slot(0, 0));
  }

  @Nullable Violation firstViolation() {
    return firstViolation;
  }

  void allow(Rule rule) {
    allowed.add(rule.name());
  }

  private void recordViolation(Rule rule, String detail, Object... arguments) {
    if (firstViolation == null && !allowed.contains(rule.name())) {
      firstViolation = new Violation(rule, String.format(Locale.ROOT, detail, arguments));
    }
  }

  void checkStart(Machine node) {
    if (node.view().term() < node.stored.term()) {
      recordViolation(
          RaftRules.TERM_NOT_RESTORED,
          "n%d started in term %d, although it had saved term %d",
          node.number,
          node.view().term(),
          node.stored.term());
    }
    checkWritten(node, node.log);
  }

  /**
   * Checks the invariants after a node has processed {@code input}. The node's log and view have
   * already been updated.
   */
  void checkStep(Machine node, View before, Input input, List<Effect> effects) {
    if (input instanceof Input.Received received) {
      received(node, before, received.from(), received.message());
    } else if (input instanceof Input.ReadRequested read) {
      reads.put(read.id(), (long) committed.size());
    }
    View now = node.view();
    if (now.term() < before.term()) {
      recordViolation(
          RaftRules.TERM_DECREASED,
          "the term of n%d decreased from %d to %d",
          node.number,
          before.term(),
          now.term());
    }
    if (now.role() == Role.LEADER) {
      checkLeader(node, before);
    }
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Persist write -> checkWritten(node, write.entries());
        case Effect.Send send -> checkSent(node, send.to(), send.message());
        case Effect.ReadReady ready -> read(node, ready);
        default -> {}
      }
    }
    Slot lastAcknowledged = acknowledged[node.number];
    if (lastAcknowledged.term() == now.term() && now.lastIndex() < lastAcknowledged.index()) {
      recordViolation(
          RaftRules.MATCHING_ENTRY_REMOVED,
          "n%d has removed entry %d, which it acknowledged in this term",
          node.number,
          lastAcknowledged.index());
    }
    if (now.committed() > before.committed()) {
      committed(node, before.committed());
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send(var _, Message.AppendRequest request)) {
        announced = Math.max(announced, request.leaderCommit());
      }
    }
  }

  private void received(Machine node, View before, NodeId from, Message message) {
    View now = node.view();
    boolean mustAdoptTerm =
        message instanceof Message.AppendRequest || message instanceof Message.AppendResponse;
    if (message instanceof Message.VoteResponse vote && !vote.pre()) {
      mustAdoptTerm = true;
      if (vote.granted()) {
        grants.computeIfAbsent(new Voter(node.number, vote.term()), _ -> new HashSet<>()).add(from);
      }
    }
    if (mustAdoptTerm && now.term() < message.term()) {
      recordViolation(
          RaftRules.TERM_NOT_ADOPTED,
          "n%d saw term %d but stayed in term %d",
          node.number,
          message.term(),
          now.term());
    }
    boolean votesNow =
        from.equals(now.vote()) && (before.term() != now.term() || !from.equals(before.vote()));
    if (message instanceof Message.VoteRequest request && votesNow) {
      int order = Long.compare(request.lastTerm(), before.lastTerm());
      if (order < 0 || (order == 0 && request.lastIndex() < before.lastIndex())) {
        recordViolation(
            RaftRules.UP_TO_DATE,
            "n%d, whose log ends with %d@%d, voted for n%s, whose log ends with %d@%d",
            node.number,
            before.lastIndex(),
            before.lastTerm(),
            from,
            request.lastIndex(),
            request.lastTerm());
      }
    }
  }

  private void checkLeader(Machine node, View before) {
    long term = node.view().term();
    Leadership leader = leaders.get(term);
    if (leader == null || before.role() != Role.LEADER || before.term() != term) {
      if (leader != null && leader.node() != node.number) {
        recordViolation(
            RaftRules.ELECTION_SAFETY,
            "n%d and n%d are both leaders of term %d",
            leader.node(),
            node.number,
            term);
      }
      checkElection(node, term);
      leader = new Leadership(node.number, new ArrayList<>(node.log));
      leaders.put(term, leader);
    }
    List<Entry> known = leader.log();
    if (Machine.termAt(node.log, known.size()) != Machine.termAt(known, known.size())) {
      recordViolation(
          RaftRules.APPEND_ONLY, "the leader n%d removed entry %d", node.number, known.size());
    } else if (node.log.size() > known.size()) {
      known.addAll(node.log.subList(known.size(), node.log.size()));
    }
  }

  private void checkElection(Machine node, long term) {
    int count = 1 + grants.getOrDefault(new Voter(node.number, term), Set.of()).size();
    if (count <= machines.size() / 2) {
      recordViolation(
          RaftRules.MAJORITY,
          "n%d became the leader of term %d with %d of %d votes, but a majority is %d",
          node.number,
          term,
          count,
          machines.size(),
          machines.size() / 2 + 1);
    }
    for (int i = 0; i < committed.size(); i++) {
      if (committedIn.get(i) < term && Machine.termAt(node.log, i + 1) != committed.get(i).term()) {
        recordViolation(
            RaftRules.COMPLETENESS,
            "n%d became the leader without committed entry %d",
            node.number,
            i + 1);
      }
    }
  }

  private void checkWritten(Machine node, List<Entry> entries) {
    for (Entry entry : entries) {
      if (Machine.termAt(node.log, entry.index()) != entry.term()) {
        continue; // A later write in the same step has replaced this entry.
      }
      long before = Machine.termAt(node.log, entry.index() - 1);
      Long elsewhere = termsBefore.putIfAbsent(new Slot(entry.index(), entry.term()), before);
      if (elsewhere != null && elsewhere != before) {
        recordViolation(
            RaftRules.LOG_MATCHING,
            "just before entry %d@%d, n%d has an entry of term %d, but another node has an entry of"
                + " term %d",
            entry.index(),
            entry.term(),
            node.number,
            before,
            elsewhere);
      }
    }
  }

  private void checkSent(Machine node, NodeId to, Message message) {
    switch (message) {
      case Message.VoteRequest m when !m.pre() -> checkVote(node, m.term(), node.id);
      case Message.VoteResponse m when !m.pre() && m.granted() -> checkVote(node, m.term(), to);
      case Message.AppendResponse m when m.success() -> acknowledged(node, m);
      default -> {}
    }
  }

  private void checkVote(Machine node, long term, NodeId candidate) {
    node.sentVote = new HardState(term, candidate);
    NodeId earlier = votes.putIfAbsent(new Voter(node.number, term), candidate);
    if (earlier != null && !earlier.equals(candidate)) {
      recordViolation(
          RaftRules.ONE_VOTE,
          "n%d voted for n%s and for n%s in term %d",
          node.number,
          earlier,
          candidate,
          term);
    }
    HardState stored = node.stored;
    if (stored.term() < term || (stored.term() == term && !candidate.equals(stored.vote()))) {
      recordViolation(
          RaftRules.VOTE_NOT_SAVED,
          "the vote of n%d for n%s in term %d is not on its disk",
          node.number,
          candidate,
          term);
    }
  }

  private void acknowledged(Machine node, Message.AppendResponse reply) {
    long index = reply.matchIndex();
    Leadership leader = leaders.get(reply.term());
    long term = Machine.termAt(node.log, index);
    if (term < 0 || (leader != null && Machine.termAt(leader.log(), index) != term)) {
      recordViolation(
          RaftRules.ACKNOWLEDGED_TOO_MUCH,
          "n%d acknowledged index %d, where its log and the leader's don't match",
          node.number,
          index);
    } else if (node.stored.term() < reply.term() || Machine.termAt(node.disk, index) != term) {
      recordViolation(
          node.stored.term() < reply.term() ? RaftRules.TERM_NOT_SAVED : RaftRules.DURABLE,
          "n%d acknowledged index %d in term %d before the term or the entry was on its disk",
          node.number,
          index,
          reply.term());
    }
    Slot last = acknowledged[node.number];
    if (reply.term() > last.term() || (reply.term() == last.term() && index > last.index())) {
      acknowledged[node.number] = new Slot(index, reply.term());
    }
  }

  private void read(Machine node, Effect.ReadReady ready) {
    long min = reads.getOrDefault(ready.id(), 0L);
    if (ready.index() < min) {
      recordViolation(
          RaftRules.FRESH_READS,
          "n%d served a read at index %d, but index %d was committed before the read began",
          node.number,
          ready.index(),
          min);
    }
  }

  private void committed(Machine node, long before) {
    View now = node.view();
    long known = Math.max(announced, committed.size());
    for (int index = (int) before + 1; index <= now.committed(); index++) {
      Entry entry = node.log.get(index - 1);
      if (index > committed.size()) {
        committed.add(entry);
        committedIn.add(now.term());
        if (replicas(entry) <= machines.size() / 2) {
          recordViolation(
              now.role() == Role.LEADER
                  ? RaftRules.LEADER_COMMITS_EARLY
                  : RaftRules.FOLLOWER_COMMITS_EARLY,
              "n%d committed entry %d@%d, which is on %d of %d disks, but a majority is %d",
              node.number,
              index,
              entry.term(),
              replicas(entry),
              machines.size(),
              machines.size() / 2 + 1);
        }
      } else if (committed.get(index - 1).term() != entry.term()
          || !Arrays.equals(committed.get(index - 1).data(), entry.data())) {
        recordViolation(
            RaftRules.STATE_MACHINE,
            "n%d committed entry %d@%d, but another node committed a different entry of term %d at"
                + " that index",
            node.number,
            index,
            entry.term(),
            committed.get(index - 1).term());
      }
    }
    Entry last = node.log.get((int) now.committed() - 1);
    // Committing an entry from an earlier term is safe if every node has that entry (Raft paper,
    // section 5.4.2).
    if (now.role() == Role.LEADER
        && last.index() > known
        && last.term() != now.term()
        && replicas(last) < machines.size()) {
      recordViolation(
          RaftRules.OWN_TERM,
          "n%d, the leader of term %d, committed entry %d@%d by counting its replicas",
          node.number,
          now.term(),
          last.index(),
          last.term());
    }
  }

  private int replicas(Entry entry) {
    int replicas = 0;
    for (Machine machine : machines) {
      replicas += Machine.termAt(machine.disk, entry.index()) == entry.term() ? 1 : 0;
    }
    return replicas;
  }
}
