package dev.trimaran.raft.kv.api.watch;

import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.LeaderGuard;
import dev.trimaran.raft.kv.api.call.LeaderMonitor;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.watch.WatchHub;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The {@code Watch} service. */
public final class WatchService extends WatchGrpc.WatchImplBase {

  private final ServiceContext services;
  private final WatchHub hub;
  private final LeaderMonitor leader;
  private final Clock clock;
  private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();

  public WatchService(ServiceContext services, WatchHub hub, LeaderMonitor leader, Clock clock) {
    this.services = services;
    this.hub = hub;
    this.leader = leader;
    this.clock = clock;
  }

  @Override
  public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> observer) {
    ServerCallStreamObserver<WatchResponse> call =
        (ServerCallStreamObserver<WatchResponse>) observer;
    call.disableAutoRequest();
    WatchStream stream =
        new WatchStream(services, hub, call, Authorizer.caller(), clock.nanoTime());
    Runnable onAuthChange = stream::recheckPermissions;
    Runnable onLeaderLost = stream::closeWithNoLeader;
    streams.add(stream);
    services.authorizer().watch(onAuthChange);
    Runnable onClosed =
        () -> {
          streams.remove(stream);
          services.authorizer().unwatch(onAuthChange);
          leader.unwatch(onLeaderLost);
          stream.markCancelled();
        };
    call.setOnCancelHandler(onClosed);
    call.setOnCloseHandler(onClosed);
    if (LeaderGuard.isLeaderRequired()) {
      leader.watch(onLeaderLost);
    }
    call.request(1);
    return stream;
  }

  /** Returns the number of open streams. */
  public int streams() {
    return streams.size();
  }

  /**
   * Answers pending progress requests, and sends the periodic progress notifications that are due.
   */
  public void tick() {
    long now = clock.nanoTime();
    streams.forEach(stream -> stream.tick(now));
  }
}
