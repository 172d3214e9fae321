package dev.trimaran.server.mixed;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.KurrentDBPersistentSubscriptionsClient;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;

/** Clients of all protocols for one node. */
final class Clients implements AutoCloseable {

  private static final int TIMEOUT_MS = 30_000;

  private final ClusterUnderTest cluster;
  private final int node;
  private final ManagedChannel store;
  private final ManagedChannel events;
  private final RemoteEventLog log;
  private final KurrentDBClient kurrent;

  Clients(ClusterUnderTest cluster, int node) {
    this.cluster = cluster;
    this.node = node;
    store = NettyChannelBuilder.forTarget(address(Port.CLIENT)).usePlaintext().build();
    events = NettyChannelBuilder.forTarget(address(Port.EVENTS)).usePlaintext().build();
    log = RemoteEventLog.connect(address(Port.EVENTS));
    String seeds =
        cluster.layout().running().stream()
            .map(each -> cluster.layout().address(each, Port.EVENTS))
            .collect(Collectors.joining(","));
    kurrent =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow(
                "kurrentdb://%s?tls=false&defaultDeadline=%s".formatted(seeds, TIMEOUT_MS)));
  }

  /** New clients for another node, which the caller closes. */
  Clients at(int other) {
    return new Clients(cluster, other);
  }

  String address(Port port) {
    return cluster.layout().address(node, port);
  }

  /** Returns the channel to etcd's services. */
  Channel store() {
    return store;
  }

  /** Returns the channel to the event store's services. */
  Channel events() {
    return events;
  }

  RemoteEventLog log() {
    return log;
  }

  /** KurrentDB's client finds the leader by gossip, as it does in applications. */
  KurrentDBClient kurrent() {
    return kurrent;
  }

  KurrentDBPersistentSubscriptionsClient groups() {
    return KurrentDBPersistentSubscriptionsClient.from(kurrent);
  }

  /** A new connection, which the caller closes. */
  Jedis cache() {
    return new Jedis("127.0.0.1", cluster.layout().port(node, Port.CACHE), TIMEOUT_MS);
  }

  /** Polls a condition that becomes true asynchronously. */
  void await(String what, ServerGroup.Condition<Exception> condition) throws Exception {
    cluster.await(what, condition);
  }

  @Override
  public void close() {
    log.close();
    kurrent.shutdown().join();
    store.shutdownNow();
    events.shutdownNow();
  }
}
