package dev.trimaran.testcluster.engine;

import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.host.RaftHost;
import io.grpc.ServerInterceptor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The servers of a system that keeps its data in a Raft group and serves it over gRPC. */
abstract class StoreServers extends ServerSet {

  private static final long READ_TIMEOUT_MS = 1_000;

  final GrpcFaults faults;
  private final Function<RaftHost, RaftNode> group;

  StoreServers(
      Layout layout, List<Node> nodes, GrpcFaults faults, Function<RaftHost, RaftNode> group) {
    super(layout, nodes);
    this.faults = faults;
    this.group = group;
  }

  final RaftNode raft(Server server) {
    return group.apply(Objects.requireNonNull(server.roles().host()));
  }

  /** Returns the leader, once a linearizable read has confirmed it. */
  final Server leader(Deadline deadline) {
    List<Server> candidates = requireAvailable();
    return deadline.poll(
        "a leader of " + layout.service,
        () -> {
          for (Server server : candidates) {
            if (isLeader(server) && isCurrent(server) && isLeader(server)) {
              return Optional.of(server);
            }
          }
          return Optional.empty();
        });
  }

  private boolean isLeader(Server server) {
    View view = raft(server).view();
    return view.self().equals(view.leader());
  }

  private boolean isCurrent(Server server) throws Exception {
    return raft(server).readIndex().get(READ_TIMEOUT_MS, TimeUnit.MILLISECONDS) >= 0;
  }

  boolean isServing(Server server) throws Exception {
    return isCurrent(server);
  }

  @Override
  void awaitRecovery(Deadline deadline) {
    Node leader = leader(deadline).node;
    for (Server server : requireAvailable()) {
      if (server.node.reaches(leader) && leader.reaches(server.node)) {
        deadline.until(server.node.name() + " to serve " + layout.service, () -> isServing(server));
      }
    }
  }

  @Override
  final int dropSubscriptions() {
    return faults.dropSubscriptions();
  }

  @Override
  Optional<ServerInterceptor> interceptor() {
    return Optional.of(faults);
  }
}
