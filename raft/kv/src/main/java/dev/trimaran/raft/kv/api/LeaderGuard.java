package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Rejects calls that require a leader while no leader is known. See {@link LeaderMonitor}. */
final class LeaderGuard implements ServerInterceptor {

  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** Whether the call in this context requires a leader. */
  private static final Context.Key<Boolean> REQUIRED =
      Context.keyWithDefault("requires-leader", false);

  private final LeaderMonitor leader;

  LeaderGuard(LeaderMonitor leader) {
    this.leader = leader;
  }

  static boolean required() {
    return REQUIRED.get();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!"true".equals(headers.get(HAS_LEADER))) {
      return next.startCall(call, headers);
    }
    boolean unary = call.getMethodDescriptor().getType().serverSendsOneMessage();
    if (unary ? leader.leaderless() : leader.lost()) {
      call.close(Statuses.asStatus(KvError.NO_LEADER), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return Contexts.interceptCall(Context.current().withValue(REQUIRED, true), call, headers, next);
  }
}
