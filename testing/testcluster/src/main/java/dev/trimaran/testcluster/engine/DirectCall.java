package dev.trimaran.testcluster.engine;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/**
 * A unary call to a gRPC service in this JVM. It bypasses the network, and therefore all faults.
 */
final class DirectCall<Q, R> extends ServerCall<Q, R> {

  private final MethodDescriptor<Q, R> method;
  private final CompletableFuture<R> response = new CompletableFuture<>();

  private DirectCall(MethodDescriptor<Q, R> method) {
    this.method = method;
  }

  static <Q, R> CompletableFuture<R> invoke(ServerMethodDefinition<Q, R> definition, Q request) {
    var call = new DirectCall<>(definition.getMethodDescriptor());
    Listener<Q> listener = definition.getServerCallHandler().startCall(call, new Metadata());
    listener.onMessage(request);
    listener.onHalfClose();
    // The service holds the memory of its response until the call is complete.
    call.response.whenComplete((result, failure) -> listener.onComplete());
    return call.response;
  }

  @Override
  public void request(int messages) {}

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public void sendMessage(R message) {
    // A large response has the encoding of its generated class, but not that class.
    response.complete(method.parseResponse(((Message) message).toByteString().newInput()));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    response.completeExceptionally(status.asRuntimeException());
  }

  @Override
  public boolean isCancelled() {
    return false;
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
