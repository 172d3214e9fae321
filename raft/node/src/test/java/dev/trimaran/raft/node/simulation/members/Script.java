package dev.trimaran.raft.node.simulation.members;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The steps of a scripted run: a cluster under load and all invariants, without random faults. */
final class Script {

  private final MemberRun run;

  /** Starts a cluster and waits until it is ready for changes. */
  Script(Simulation simulation, int founders) {
    Options options =
        Options.calm(founders).withSnapshots(30, 512).withClients(2, 2, Duration.ofMillis(500));
    run = new MemberRun(simulation, options, null);
    run.start();
    awaitQuiet();
    members()
        .await(
            "report of every release",
            MemberRun.PROGRESS,
            () -> members().list().members().stream().allMatch(member -> member.hasStarted()));
  }

  ChangingCluster members() {
    return run.members();
  }

  Machine machine(long id) {
    return members().machine(new NodeId(id));
  }

  /** Sends a request through one node and requires that it succeeds. */
  void request(long through, Function<Membership, CompletableFuture<?>> request) {
    CompletableFuture<?> result = request.apply(machine(through).membership());
    members().await("answer", MemberRun.PROGRESS, result::isDone);
    result.join();
  }

  /** Adds voters through node 1, and waits until they have all joined. */
  void add(long... ids) {
    for (long id : ids) {
      request(1, through -> through.add(Operator.newMember(new NodeId(id))));
    }
    awaitQuiet();
  }

  /** Replaces a member, and waits until it is removed. Other members may be down. */
  void replace(long via, long old, long replacement) {
    var oldId = new NodeId(old);
    request(via, through -> through.replace(oldId, Operator.newMember(new NodeId(replacement))));
    members()
        .await(
            "removal of " + old,
            MemberRun.PROGRESS,
            () -> members().list().removed().contains(oldId) && members().list().isSettled());
  }

  void awaitQuiet() {
    run.requireProgress();
  }

  void finish() {
    run.finish();
  }
}
