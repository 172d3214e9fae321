package dev.trimaran.raft.kv.api.call;

import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/**
 * A gRPC interceptor for etcd's require-leader option. It rejects a call that sets this option if
 * this node knows of no Raft leader. See {@link LeaderMonitor}.
 */
public final class LeaderGuard implements ServerInterceptor {

  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** Whether the current gRPC call has set the require-leader option. */
  private static final Context.Key<Boolean> REQUIRED =
      Context.keyWithDefault("requires-leader", false);

  private final LeaderMonitor leader;

  public LeaderGuard(LeaderMonitor leader) {
    this.leader = leader;
  }

  public static boolean isLeaderRequired() {
    return REQUIRED.get();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!"true".equals(headers.get(HAS_LEADER))) {
      return next.startCall(call, headers);
    }
    boolean unary = call.getMethodDescriptor().getType().serverSendsOneMessage();
    if (unary ? leader.isLeaderless() : leader.isLeaderLost()) {
      call.close(Statuses.asStatus(KvError.NO_LEADER), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return Contexts.interceptCall(Context.current().withValue(REQUIRED, true), call, headers, next);
  }
}
