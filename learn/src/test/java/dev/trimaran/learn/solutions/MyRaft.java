package dev.trimaran.learn.solutions;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.learn.raft.AppendReply;
import dev.trimaran.learn.raft.Log;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.learn.raft.RequestVote;
import dev.trimaran.learn.raft.Status;
import dev.trimaran.learn.raft.VoteReply;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Role;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Figure 2 of the Raft paper. */
public final class MyRaft implements Raft {

  private final Node node;
  private final Log log;
  private final Set<NodeId> votes = new HashSet<>();
  private final Map<NodeId, Long> nextIndex = new HashMap<>();
  private final Map<NodeId, Long> matchIndex = new HashMap<>();
  private Role role = Role.FOLLOWER;
  private long term;
  private @Nullable NodeId votedFor;
  private @Nullable NodeId leader;

  public MyRaft(Node node) {
    this.node = node;
    log = node.log();
    term = node.savedTerm();
    votedFor = node.savedVote();
    resetTimer();
  }

  @Override
  public Status status() {
    return new Status(role, term, leader);
  }

  private void resetTimer() {
    node.resetElectionTimer(node.electionTicks() + node.random(node.electionTicks()));
  }

  private void observe(long seen) {
    if (seen > term) {
      if (role == Role.LEADER) {
        resetTimer();
      }
      term = seen;
      votedFor = null;
      leader = null;
      role = Role.FOLLOWER;
      node.save(term, null);
    }
  }

  @Override
  public void onElectionTimeout() {
    if (role == Role.LEADER) {
      return;
    }
    term++;
    role = Role.CANDIDATE;
    leader = null;
    votedFor = node.self();
    node.save(term, node.self());
    resetTimer();
    for (NodeId peer : node.peers()) {
      node.send(peer, new RequestVote(term, log.lastIndex(), log.lastTerm()));
    }
    votes.clear();
    count(node.self());
  }

  @Override
  public VoteReply onRequestVote(NodeId from, RequestVote request) {
    observe(request.term());
    boolean free = votedFor == null || votedFor.equals(from);
    boolean upToDate =
        request.lastLogTerm() != log.lastTerm()
            ? request.lastLogTerm() > log.lastTerm()
            : request.lastLogIndex() >= log.lastIndex();
    boolean granted = request.term() == term && free && upToDate;
    if (granted) {
      votedFor = from;
      node.save(term, from);
      resetTimer();
    }
    return new VoteReply(term, granted);
  }

  @Override
  public void onVoteReply(NodeId from, VoteReply vote) {
    observe(vote.term());
    if (role == Role.CANDIDATE && vote.term() == term && vote.granted()) {
      count(from);
    }
  }

  private void count(NodeId voter) {
    votes.add(voter);
    if (votes.size() >= node.majority()) {
      role = Role.LEADER;
      leader = node.self();
      for (NodeId peer : node.peers()) {
        nextIndex.put(peer, log.lastIndex() + 1);
        matchIndex.put(peer, 0L);
      }
      onHeartbeatTimer();
    }
  }

  @Override
  public void onHeartbeatTimer() {
    if (role == Role.LEADER) {
      node.peers().forEach(this::replicate);
    }
  }

  @Override
  public void onNewEntries() {
    advanceCommit();
    onHeartbeatTimer();
  }

  private void replicate(NodeId peer) {
    long prev = nextIndex.getOrDefault(peer, 1L) - 1;
    List<Entry> entries = log.entriesFrom(prev + 1);
    node.send(peer, new AppendEntries(term, prev, log.termAt(prev), entries, log.commitIndex()));
  }

  @Override
  public AppendReply onAppendEntries(NodeId from, AppendEntries append) {
    observe(append.term());
    if (append.term() < term) {
      return new AppendReply(term, false, 0);
    }
    role = Role.FOLLOWER;
    leader = from;
    resetTimer();
    long prev = append.prevLogIndex();
    if (prev > log.lastIndex() || log.termAt(prev) != append.prevLogTerm()) {
      return new AppendReply(term, false, Math.min(prev - 1, log.lastIndex()));
    }
    for (Entry entry : append.entries()) {
      if (entry.index() <= log.lastIndex() && log.termAt(entry.index()) != entry.term()) {
        log.truncateFrom(entry.index());
      }
      if (entry.index() > log.lastIndex()) {
        log.append(entry);
      }
    }
    long proven = prev + append.entries().size();
    log.commit(Math.min(append.leaderCommit(), proven));
    return new AppendReply(term, true, proven);
  }

  @Override
  public void onAppendReply(NodeId from, AppendReply reply) {
    observe(reply.term());
    if (role != Role.LEADER || reply.term() != term) {
      return;
    }
    long match = matchIndex.getOrDefault(from, 0L);
    if (reply.success() && reply.index() > match) {
      matchIndex.put(from, reply.index());
      nextIndex.put(from, reply.index() + 1);
      advanceCommit();
      if (reply.index() < log.lastIndex()) {
        replicate(from);
      }
    } else if (!reply.success()) {
      long next = Math.max(match, reply.index()) + 1;
      if (next < nextIndex.getOrDefault(from, 1L)) {
        nextIndex.put(from, next);
        replicate(from);
      }
    }
  }

  private void advanceCommit() {
    for (long index = log.lastIndex(); index > log.commitIndex(); index--) {
      int copies = 1;
      for (long match : matchIndex.values()) {
        copies += match >= index ? 1 : 0;
      }
      if (copies >= node.majority() && log.termAt(index) == term) {
        log.commit(index);
      }
    }
  }
}
