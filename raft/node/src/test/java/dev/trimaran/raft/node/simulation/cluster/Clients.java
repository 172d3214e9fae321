package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.HistoryRecorder;
import dev.trimaran.chaos.linearizability.Budget;
import dev.trimaran.chaos.linearizability.LinearizabilityChecker;
import dev.trimaran.chaos.linearizability.Verdict;
import dev.trimaran.chaos.specification.KeyValueSpecification;
import dev.trimaran.raft.node.simulation.model.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** All clients of a run, and the history they record. */
public final class Clients {

  private static final int AUDITOR = 999;

  /** A node that is killed never replies. A running node times out before this. */
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(20);

  private final Cluster cluster;
  private final HistoryRecorder recorder;
  private final OutcomeResolver outcomeResolver;
  private final List<Client> clients = new ArrayList<>();
  private long numbers;

  public Clients(Cluster cluster) {
    this.cluster = cluster;
    this.recorder = new HistoryRecorder(cluster.simulation()::nowNanos);
    this.outcomeResolver = cluster.outcomeResolver();
    for (int i = 0; i < cluster.options().clients(); i++) {
      clients.add(new Client(cluster, this, i));
    }
  }

  public void start() {
    clients.forEach(Client::start);
  }

  public void stop() {
    clients.forEach(Client::stop);
  }

  /** Returns a unique command number. */
  public long nextNumber() {
    return ++numbers;
  }

  /** Proposes a command with a unique number, as operation {@code id} of the history. */
  public CompletableFuture<Answer> propose(Member member, long id, long number, Command command) {
    outcomeResolver.proposed(id, number);
    return member.propose(number, command);
  }

  /** Writes through one node, and retries until the write succeeds. */
  public void put(Member member, String key, Duration limit) {
    Command command = new Command.Put(key, "w" + nextNumber());
    patiently(member, command, "progress of a write through " + member.id(), limit);
  }

  /** Writes through all given nodes concurrently, until one write succeeds. */
  public void putThroughAny(List<Member> members, String key, Duration limit) {
    CompletableFuture<Answer> done = new CompletableFuture<>();
    members.forEach(member -> persist(member, key, done));
    cluster.await("progress of a write through any of a majority", limit, done::isDone);
  }

  private void persist(Member member, String key, CompletableFuture<Answer> done) {
    Runnable again = () -> persist(member, key, done);
    if (!member.up()) {
      cluster.simulation().at(Duration.ofMillis(20), again);
      return;
    }
    long number = nextNumber();
    Command command = new Command.Put(key, "w" + number);
    long id = recorder.invoke(AUDITOR + (int) member.id().value(), command);
    CompletableFuture<Answer> reply = propose(member, id, number, command);
    cluster.simulation().at(REPLY_TIMEOUT, () -> reply.cancel(false));
    reply.whenComplete((answer, failure) -> {
      if (answer != null) {
        recorder.ok(id, answer);
        done.complete(answer);
        return;
      }
      recorder.info(id);
      if (!done.isDone()) {
        cluster.simulation().at(Duration.ofMillis(20), again);
      }
    });
  }

  /** Reads through one node, and retries until the read succeeds. */
  public Answer get(Member member, String key, Duration limit) {
    String what = "answer to a read through " + member.id();
    return patiently(member, new Command.Get(key), what, limit);
  }

  private Answer patiently(Member member, Command command, String what, Duration limit) {
    long deadline = cluster.simulation().nowNanos() + limit.toNanos();
    while (true) {
      cluster.await(what, left(deadline), member::up);
      long id = recorder.invoke(AUDITOR, command);
      CompletableFuture<Answer> reply =
          command.isReadOnly()
              ? member.get(command.key())
              : propose(member, id, nextNumber(), command);
      cluster.await(what, left(deadline), () -> reply.isDone() || !member.up());
      if (reply.isDone() && !reply.isCompletedExceptionally()) {
        recorder.ok(id, reply.join());
        return reply.join();
      }
      recorder.info(id);
      cluster.simulation().run(Duration.ofMillis(20));
    }
  }

  private Duration left(long deadline) {
    return Duration.ofNanos(Math.max(0, deadline - cluster.simulation().nowNanos()));
  }

  /** Reads every key through every running node, then checks the history for linearizability. */
  public void requireLinearizable(Duration limit) {
    for (int key = 0; key < cluster.options().keys(); key++) {
      for (Member member : List.copyOf(cluster.members())) {
        if (member.up()) {
          get(member, "k" + key, limit);
        }
      }
    }
    // Only the search states are limited, so that a seed has the same verdict on every machine.
    var budget = new Budget(Budget.DEFAULT.configurations(), Duration.ofDays(1));
    Verdict verdict =
        new LinearizabilityChecker<>(new KeyValueSpecification(), budget)
            .check(outcomeResolver.settle(recorder.history()));
    if (!verdict.isLegal()) {
      throw new Invariant.Broken("linearizable", verdict.toString());
    }
  }

  /** The recorded history. */
  public HistoryRecorder recorder() {
    return recorder;
  }
}
