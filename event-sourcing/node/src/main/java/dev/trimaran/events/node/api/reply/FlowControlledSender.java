package dev.trimaran.events.node.api.reply;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Sends messages no faster than the client reads them, by blocking the sending thread while the
 * call is not ready. Only one thread may send.
 */
public final class FlowControlledSender<T> {

  private final ServerCallStreamObserver<T> observer;
  private volatile boolean closed;

  /** Serializes the use of the observer, because any thread may end the call. */
  private final Object writing = new Object();

  /** Creates a sender. gRPC requires this to happen before the service method returns. */
  public FlowControlledSender(ServerCallStreamObserver<T> observer) {
    this(observer, () -> {}, () -> {});
  }

  FlowControlledSender(ServerCallStreamObserver<T> observer, Runnable onReady, Runnable onCancel) {
    this.observer = observer;
    observer.setOnReadyHandler(() -> {
      onReady.run();
      signal();
    });
    observer.setOnCancelHandler(() -> {
      onCancel.run();
      signal();
    });
  }

  private synchronized void signal() {
    notifyAll();
  }

  /**
   * Sends a message, waiting first until the client can accept it.
   *
   * @throws StatusRuntimeException if the client has canceled the call
   */
  public void send(T message) throws InterruptedException {
    awaitReady();
    sendNow(message);
  }

  /** Sends a message without waiting, unless the call has ended. */
  void sendNow(T message) {
    ifOpen(() -> observer.onNext(message));
  }

  /** Returns whether a message can be sent without waiting. */
  boolean isReady() {
    return observer.isReady();
  }

  /** Waits until the client can accept a message. Throws if the call has ended. */
  void awaitReady() throws InterruptedException {
    if (!observer.isReady()) {
      awaitSignal();
    }
    if (isCancelled()) {
      throw Status.CANCELLED.withDescription("the client has disconnected").asRuntimeException();
    }
  }

  private synchronized void awaitSignal() throws InterruptedException {
    while (!observer.isReady() && !isCancelled()) {
      wait();
    }
  }

  /** Waits for the given time, or until the client cancels the call. */
  public synchronized void pause(Duration time) throws InterruptedException {
    long remaining = TimeUnit.NANOSECONDS.convert(time);
    while (remaining > 0 && !isCancelled()) {
      long start = System.nanoTime();
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
      remaining -= System.nanoTime() - start;
    }
  }

  public boolean isCancelled() {
    return closed || observer.isCancelled();
  }

  public void complete() {
    close(observer::onCompleted);
  }

  public void fail(StatusRuntimeException failure) {
    close(() -> observer.onError(failure));
  }

  private void close(Runnable end) {
    ifOpen(() -> {
      closed = true;
      end.run();
    });
    signal();
  }

  private void ifOpen(Runnable action) {
    synchronized (writing) {
      if (!isCancelled()) {
        action.run();
      }
    }
  }
}
