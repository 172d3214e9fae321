package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;

/**
 * A gRPC interceptor that restricts a learner to the calls that an etcd learner serves: Status,
 * Snapshot and serializable Range. etcd's clients react to the error by trying another endpoint.
 */
final class LearnerGuard implements ServerInterceptor {

  private static final String RANGE = KVGrpc.getRangeMethod().getFullMethodName();
  private static final Set<String> SERVED =
      Set.of(
          MaintenanceGrpc.getStatusMethod().getFullMethodName(),
          MaintenanceGrpc.getSnapshotMethod().getFullMethodName());

  private final EtcdMembers members;

  LearnerGuard(EtcdMembers members) {
    this.members = members;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!members.isLearner() || SERVED.contains(call.getMethodDescriptor().getFullMethodName())) {
      return next.startCall(call, headers);
    }
    if (!call.getMethodDescriptor().getFullMethodName().equals(RANGE)) {
      reject(call);
      return new ServerCall.Listener<>() {};
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean isRejected;

      @Override
      public void onMessage(Q message) {
        if (isRejected) {
          return;
        }
        if (message instanceof RangeRequest range && range.getSerializable()) {
          super.onMessage(message);
        } else {
          isRejected = true;
          reject(call);
        }
      }

      @Override
      public void onHalfClose() {
        if (!isRejected) {
          super.onHalfClose();
        }
      }
    };
  }

  private static void reject(ServerCall<?, ?> call) {
    call.close(Statuses.asStatus(KvError.NOT_SUPPORTED_FOR_LEARNER), new Metadata());
  }
}
