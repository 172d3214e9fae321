package dev.trimaran.raft.kv.api.auth;

import io.grpc.ServerCall;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listener of a call that starts later, on another thread. It queues the call's events until
 * then, and delivers them in order and one at a time, as gRPC promises to services. The queue stays
 * short, because gRPC delivers no message before the service has requested it.
 */
final class DeferredListener<Q> extends ServerCall.Listener<Q> {

  /** The events that wait for {@link #start}. Guarded by this object's lock. */
  private final Queue<Consumer<ServerCall.Listener<Q>>> queued = new ArrayDeque<>();

  /** The service's listener, set once the queue has been emptied. Guarded by this object's lock. */
  private ServerCall.@Nullable Listener<Q> target;

  /** Starts the call and delivers the queued events on the current thread. */
  void start(Supplier<ServerCall.Listener<Q>> starter) {
    ServerCall.Listener<Q> started = starter.get();
    while (true) {
      Consumer<ServerCall.Listener<Q>> event;
      synchronized (this) {
        event = queued.poll();
        if (event == null) {
          target = started;
          return;
        }
      }
      event.accept(started);
    }
  }

  private void deliver(Consumer<ServerCall.Listener<Q>> event) {
    ServerCall.Listener<Q> started;
    synchronized (this) {
      started = target;
      if (started == null) {
        queued.add(event);
        return;
      }
    }
    event.accept(started);
  }

  @Override
  public void onMessage(Q message) {
    deliver(listener -> listener.onMessage(message));
  }

  @Override
  public void onHalfClose() {
    deliver(ServerCall.Listener::onHalfClose);
  }

  @Override
  public void onCancel() {
    deliver(ServerCall.Listener::onCancel);
  }

  @Override
  public void onComplete() {
    deliver(ServerCall.Listener::onComplete);
  }

  @Override
  public void onReady() {
    deliver(ServerCall.Listener::onReady);
  }
}
