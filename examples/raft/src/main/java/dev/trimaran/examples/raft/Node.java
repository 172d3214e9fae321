package dev.trimaran.examples.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Runs the same {@link RaftCore} as Trimaran's servers. The core makes every decision, and returns
 * effects instead of performing I/O. This class carries them out in memory, and reports them.
 */
final class Node {

  private final NodeId id;
  private final Configuration voters;
  private final Randomness randomness;
  private final Cluster cluster;

  // The node's disk, which survives a crash.
  private final List<Entry> log = new ArrayList<>();
  private HardState termAndVote = HardState.INITIAL;

  // The node's memory.
  private final List<String> applied = new ArrayList<>();
  private RaftCore core;
  private boolean isRunning = true;
  private long requests;

  Node(NodeId id, Configuration voters, Randomness randomness, Cluster cluster) {
    this.id = id;
    this.voters = voters;
    this.randomness = randomness;
    this.cluster = cluster;
    core = startFromDisk();
  }

  private RaftCore startFromDisk() {
    var disk = new Restored(termAndVote, null, List.copyOf(log));
    return new RaftCore(id, voters, RaftLimits.DEFAULT, disk, randomness);
  }

  void crash() {
    isRunning = false;
    applied.clear();
    report("crashes");
  }

  void restart() {
    core = startFromDisk();
    isRunning = true;
    report("restarts as a " + role() + " in term " + view().term());
  }

  void write(String command) {
    report("receives the write " + command);
    step(new Input.Proposed(List.of(new Proposal(++requests, command.getBytes(UTF_8)))));
  }

  void step(Input input) {
    if (!isRunning) {
      return;
    }
    View before = view();
    List<Effect> effects = core.step(input);
    reportChangeSince(before);

    List<Input> completions = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send) {
        send(send.to(), send.message());
      } else if (effect instanceof Effect.Persist persist) {
        store(persist);
        completions.add(new Input.Persisted(persist.sequence()));
      } else if (effect instanceof Effect.Apply apply) {
        apply.entries().forEach(this::apply);
        completions.add(new Input.Applied(apply.entries().getLast().index()));
      }
    }
    completions.forEach(this::step);
  }

  private void send(NodeId to, Message message) {
    if (message instanceof Message.VoteResponse vote && !vote.pre()) {
      report((vote.granted() ? "votes for " : "rejects ") + name(to) + " in term " + vote.term());
    }
    cluster.send(id, to, message);
  }

  private void store(Effect.Persist persist) {
    if (persist.hardState() != null) {
      termAndVote = persist.hardState();
    }
    for (Entry entry : persist.entries()) {
      List<Entry> conflicting = log.subList((int) entry.index() - 1, log.size());
      if (!conflicting.isEmpty()) {
        report("deletes " + conflicting.stream().map(Node::command).collect(joining(" and ")));
        conflicting.clear();
      }
      log.add(entry);
    }
  }

  private void apply(Entry entry) {
    if (entry.kind() != EntryKind.NOOP) {
      applied.add(command(entry));
      if (isLeader()) {
        report("commits " + command(entry));
      }
    }
  }

  private void reportChangeSince(View before) {
    View now = view();
    if (now.role() == Role.PRE_CANDIDATE && before.role() != Role.PRE_CANDIDATE) {
      report("times out, and asks whether it could win an election (pre-vote)");
    } else if (now.role() != before.role()) {
      report("becomes " + role() + " in term " + now.term());
    }
  }

  private void report(String event) {
    cluster.report(this + " " + event);
  }

  NodeId id() {
    return id;
  }

  View view() {
    return core.view();
  }

  boolean isLeader() {
    return isRunning && view().role() == Role.LEADER;
  }

  /** Returns the commands that have reached this node's state machine. */
  List<String> applied() {
    return List.copyOf(applied);
  }

  String role() {
    return view().role().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String log() {
    return log.stream().map(this::describe).collect(joining(" "));
  }

  private String describe(Entry entry) {
    String text = entry.term() + ":" + command(entry);
    return entry.index() <= view().committed() ? text : "(" + text + ")";
  }

  /** A new leader appends a no-op to commit the entries of earlier terms (Raft paper, 8). */
  private static String command(Entry entry) {
    return entry.kind() == EntryKind.NOOP ? "no-op" : new String(entry.data(), UTF_8);
  }

  static String name(@Nullable NodeId node) {
    return node == null ? "none" : "n" + node.value();
  }

  @Override
  public String toString() {
    return name(id);
  }
}
