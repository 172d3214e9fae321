package dev.trimaran.server.memory.events;

import static java.util.Objects.requireNonNull;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** One gRPC call, which reads a response only when it is asked to. */
final class Exchange<Q, R> extends ClientCall.Listener<R> implements AutoCloseable {

  private final ClientCall<Q, R> call;
  private final BlockingQueue<Optional<R>> responses = new LinkedBlockingQueue<>();
  private volatile Status status = Status.OK;

  Exchange(ClientCall<Q, R> call) {
    this.call = call;
    call.start(this, new Metadata());
  }

  @Override
  public void onMessage(R message) {
    responses.add(Optional.of(message));
  }

  @Override
  public void onClose(Status end, Metadata trailers) {
    status = end;
    responses.add(Optional.empty());
  }

  Exchange<Q, R> send(Q request) {
    call.sendMessage(request);
    return this;
  }

  Exchange<Q, R> finish() {
    call.halfClose();
    return this;
  }

  R next() throws InterruptedException {
    return requireNonNull(poll(), "the call has ended");
  }

  /** Returns the next response, or null at the end. Throws if the call has failed. */
  @Nullable R poll() throws InterruptedException {
    call.request(1);
    Optional<R> response = responses.take();
    if (response.isEmpty() && !status.isOk()) {
      throw status.asRuntimeException();
    }
    return response.orElse(null);
  }

  /** Reads all responses, and adds up a number for each. */
  long sum(ToLongFunction<R> number) throws InterruptedException {
    long sum = 0;
    for (R response = poll(); response != null; response = poll()) {
      sum += number.applyAsLong(response);
    }
    return sum;
  }

  @Override
  public void close() {
    call.cancel("the recipe has ended", null);
  }
}
