package dev.trimaran.testcluster.engine;

import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Observes the clients' requests, in order to recognize the leases of their sessions. */
final class LeaseUse implements ServerInterceptor {

  private final ServerInterceptor faults;
  private final Set<Long> renewed = ConcurrentHashMap.newKeySet();
  private final Set<Long> chosenByClient = ConcurrentHashMap.newKeySet();

  LeaseUse(ServerInterceptor faults) {
    this.faults = faults;
  }

  /**
   * A lease whose ID a client has chosen does not count, because the next test may grant it again.
   */
  boolean isSession(long id) {
    return renewed.contains(id) && !chosenByClient.contains(id);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return new SimpleForwardingServerCallListener<>(faults.interceptCall(call, headers, next)) {
      @Override
      public void onMessage(Q message) {
        if (message instanceof LeaseKeepAliveRequest renewal) {
          renewed.add(renewal.getID());
        } else if (message instanceof LeaseGrantRequest grant) {
          chosenByClient.add(grant.getID());
        }
        super.onMessage(message);
      }
    };
  }
}
