package dev.trimaran.events.node.api;

import dev.trimaran.events.core.model.RecordedEvent;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.List;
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
  private final MemoryBudget budget;
  private final MemoryBudget.Reservation reservation;

  /** Creates a sender. gRPC requires this to happen before the service method returns. */
  public FlowControlledSender(ServerCallStreamObserver<T> observer) {
    this(observer, new MemoryBudget(Long.MAX_VALUE / 2));
  }

  /**
   * Creates a sender with a memory budget.
   *
   * @param budget the budget for events that have been read but not yet consumed by the client
   */
  FlowControlledSender(ServerCallStreamObserver<T> observer, MemoryBudget budget) {
    this.observer = observer;
    this.budget = budget;
    this.reservation = budget.newReservation();
    observer.setOnReadyHandler(this::signal);
    observer.setOnCancelHandler(this::signal);
    observer.setOnCloseHandler(reservation::releaseAll);
  }

  /** Waits until the client can accept more data, and returns the number of bytes to read next. */
  int awaitNextPageSize(int defaultBytes) throws InterruptedException {
    // Yield explicitly. Virtual threads are not preempted, and a read whose filter matches few
    // events can run for a long time without blocking.
    Thread.yield();
    awaitConsumed();
    return budget.pageSize(defaultBytes);
  }

  /** Waits until the client has consumed the pending messages, and releases their memory. */
  void awaitConsumed() throws InterruptedException {
    if (!observer.isReady()) {
      awaitReady();
    }
    reservation.releaseAll();
  }

  /**
   * Reserves memory for a page until the client has consumed it.
   *
   * @throws StatusRuntimeException if the budget is exhausted
   */
  void reserve(List<RecordedEvent> page) {
    long bytes = 0;
    for (RecordedEvent event : page) {
      bytes += event.event().data().length + event.event().metadata().length;
    }
    if (!reservation.tryReserve(bytes)) {
      throw Failures.busy("events waiting to be sent to readers");
    }
    if (isCancelled()) {
      reservation.releaseAll();
    }
  }

  private void signal() {
    if (isCancelled()) {
      reservation.releaseAll();
    }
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
    if (!observer.isReady()) {
      awaitReady();
    }
    if (isCancelled()) {
      throw Status.CANCELLED.withDescription("the client has disconnected").asRuntimeException();
    }
    observer.onNext(message);
  }

  /** Returns whether a message can be sent without waiting. */
  boolean isReady() {
    return observer.isReady();
  }

  private void awaitReady() throws InterruptedException {
    lock.lock();
    try {
      while (!observer.isReady() && !observer.isCancelled()) {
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
      while (remaining > 0 && !observer.isCancelled()) {
        remaining = changed.awaitNanos(remaining);
      }
    } finally {
      lock.unlock();
    }
  }

  boolean isCancelled() {
    return observer.isCancelled();
  }

  public void complete() {
    if (!isCancelled()) {
      observer.onCompleted();
    }
  }

  public void fail(StatusRuntimeException failure) {
    if (!isCancelled()) {
      observer.onError(failure);
    }
  }
}
