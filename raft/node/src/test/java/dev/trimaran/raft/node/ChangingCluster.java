package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.node.member.MemberFile;
import dev.trimaran.raft.node.member.MemberRecord;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Scripts the membership changes of a {@link SimulatedCluster}. Nodes are named by number. */
final class ChangingCluster {

  final SimulatedCluster cluster;

  /** Creates a group whose first voters are 1 to {@code founders}, and starts no node. */
  ChangingCluster(long seed, int founders) {
    cluster = new SimulatedCluster(seed, founders);
  }

  static NodeId id(int node) {
    return new NodeId(node);
  }

  static Set<NodeId> ids(int... nodes) {
    return new TreeSet<>(Arrays.stream(nodes).mapToObj(NodeId::new).toList());
  }

  RunningNode node(int node) {
    return cluster.node(id(node));
  }

  void start(int... nodes) {
    ids(nodes).forEach(cluster::start);
  }

  void crash(int... nodes) {
    ids(nodes).forEach(cluster::crash);
  }

  void wipe(int... nodes) {
    crash(nodes);
    ids(nodes).forEach(node -> cluster.simulation.disk(node).wipe());
  }

  void run(int seconds) {
    cluster.simulation.run(Duration.ofSeconds(seconds));
  }

  void put(int node, String command) {
    cluster.put(id(node), command);
  }

  /** Starts the nodes, adds them as learners, and waits until they have been admitted. */
  void addLearners(int... nodes) {
    Configuration now = cluster.node(cluster.leader()).view().configuration();
    Set<NodeId> learners = ids(nodes);
    learners.stream().filter(node -> !cluster.nodes.containsKey(node)).forEach(cluster::start);
    learners.addAll(now.learners());
    change(new Configuration(now.voters(), Set.of(), learners));
    ids(nodes).forEach(this::awaitAdmission);
  }

  void awaitAdmission(NodeId node) {
    cluster.await(() -> isAdmitted(node));
    cluster.simulation.run(Duration.ofMillis(200));
  }

  /** Makes the given nodes the voters, and removes all other members. */
  void voters(int... nodes) {
    change(Configuration.of(ids(nodes)));
  }

  void change(Configuration target) {
    for (int attempt = 0; attempt < 50; attempt++) {
      RunningNode leader = cluster.node(cluster.leader());
      CompletableFuture<Void> changed = leader.changeMembers(leader.view(), target);
      cluster.await(changed::isDone);
      cluster.simulation.run(Duration.ofMillis(200));
      if (!changed.isCompletedExceptionally()) {
        return;
      }
    }
    throw new AssertionError("the members did not change to " + target);
  }

  boolean isAdmitted(NodeId node) {
    MemberRecord record = read(node);
    return record != null && record.state().participates();
  }

  /** Returns the content of a node's member file. */
  MemberRecord record(int node) {
    return Objects.requireNonNull(read(id(node)));
  }

  private @org.jspecify.annotations.Nullable MemberRecord read(NodeId node) {
    var identity = new StorageIdentity(cluster.config.clusterId(), 1, node);
    try {
      return MemberFile.read(cluster.simulation.world(node).disk(), identity);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the node has stopped with an error, and returns the error. */
  Throwable awaitFailure(int node) {
    CompletableFuture<Void> stopped = node(node).stopped();
    cluster.await(stopped::isDone);
    assertThat(stopped).isCompletedExceptionally();
    crash(node);
    return stopped.exceptionNow();
  }
}
