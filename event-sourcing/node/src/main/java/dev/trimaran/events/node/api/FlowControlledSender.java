package dev.trimaran.events.node.api;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends messages no faster than the client reads them, by blocking the sending thread while the
 * call is not ready. Only one thread may send.
 */
public final class FlowControlledSender<T> {

  private final ServerCallStreamObserver<T> observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile boolean closed;

  /** Serializes the use of the observer, because any thread may end the call. */
  private final ReentrantLock writing = new ReentrantLock();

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

  private void signal() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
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

  private void awaitSignal() throws InterruptedException {
    lock.lock();
    try {
      while (!observer.isReady() && !isCancelled()) {
        changed.await();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the given time, or until the client cancels the call. */
  void pause(Duration time) throws InterruptedException {
    lock.lock();
    try {
      long remaining = TimeUnit.NANOSECONDS.convert(time);
      while (remaining > 0 && !isCancelled()) {
        remaining = changed.awaitNanos(remaining);
      }
    } finally {
      lock.unlock();
    }
  }

  boolean isCancelled() {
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
    writing.lock();
    try {
      if (!isCancelled()) {
        action.run();
      }
    } finally {
      writing.unlock();
    }
  }
}
