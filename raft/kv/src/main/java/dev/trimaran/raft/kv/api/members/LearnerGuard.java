package dev.trimaran.raft.kv.api.members;

import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A gRPC interceptor that restricts a learner to the calls that an etcd learner serves: Status,
 * Snapshot and serializable Range. etcd's clients react to the error by trying another endpoint.
 */
public final class LearnerGuard implements ServerInterceptor {

  private static final String RANGE = KVGrpc.getRangeMethod().getFullMethodName();
  private static final Set<String> SERVED =
      Set.of(
          MaintenanceGrpc.getStatusMethod().getFullMethodName(),
          MaintenanceGrpc.getSnapshotMethod().getFullMethodName());

  private static final Metadata.Key<String> CLIENT_VERSION =
      Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER);
  private static final Pattern BEFORE_3_6 = Pattern.compile("3\\.[0-5](\\D.*)?");

  private final EtcdMembers members;

  public LearnerGuard(EtcdMembers members) {
    this.members = members;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!members.isLearner() || SERVED.contains(call.getMethodDescriptor().getFullMethodName())) {
      return next.startCall(call, headers);
    }
    if (!call.getMethodDescriptor().getFullMethodName().equals(RANGE)) {
      reject(call, headers);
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
          reject(call, headers);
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

  /**
   * Rejects a call with the code that makes its client try another endpoint. From 3.6 on, etcd's Go
   * client repeats a write only for FAILED_PRECONDITION. Earlier clients need UNAVAILABLE, and so
   * does every client in order to reopen a watch.
   */
  private static void reject(ServerCall<?, ?> call, Metadata headers) {
    String version = headers.get(CLIENT_VERSION);
    boolean needsUnavailable =
        version == null
            || BEFORE_3_6.matcher(version).matches()
            || !call.getMethodDescriptor().getType().clientSendsOneMessage();
    Status code = needsUnavailable ? Status.UNAVAILABLE : Status.FAILED_PRECONDITION;
    call.close(code.withDescription(KvError.NOT_SUPPORTED_FOR_LEARNER.text()), new Metadata());
  }
}
