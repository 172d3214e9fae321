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
 * Sends messages no faster than the client takes them: the writing thread waits while the call is
 * not ready. For one writing thread.
 */
public final class FlowControlledSender<T> {

  private final ServerCallStreamObserver<T> observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final MemoryBudget held;
  private final MemoryBudget.Reservation mine;

  /** To be made before the method of the service returns. */
  public FlowControlledSender(ServerCallStreamObserver<T> observer) {
    this(observer, new MemoryBudget(Long.MAX_VALUE / 2));
  }

  /**
   * Sends within a budget of memory.
   *
   * @param held the budget for events that are read and not taken yet
   */
  FlowControlledSender(ServerCallStreamObserver<T> observer, MemoryBudget held) {
    this.observer = observer;
    this.held = held;
    this.mine = held.share();
    observer.setOnReadyHandler(this::signal);
    observer.setOnCancelHandler(this::signal);
    observer.setOnCloseHandler(mine::giveBackAll);
  }

  /** Waits until the client takes more, and returns how many bytes to read next. */
  int nextPage(int usual) throws InterruptedException {
    // Virtual threads are not preempted; this one may read much and send little.
    Thread.yield();
    awaitTaken();
    return held.page(usual);
  }

  /** Waits until the client has taken everything, and releases its memory. */
  void awaitTaken() throws InterruptedException {
    if (!observer.isReady()) {
      awaitReady();
    }
    mine.giveBackAll();
  }

  /**
   * Reserves memory for a page until the client takes it.
   *
   * @throws StatusRuntimeException when the budget is used up
   */
  void holds(List<RecordedEvent> page) {
    long bytes = 0;
    for (RecordedEvent event : page) {
      bytes += event.event().data().length + event.event().metadata().length;
    }
    if (!mine.take(bytes)) {
      throw Failures.busy("events waiting to be sent to readers");
    }
    if (isCancelled()) {
      mine.giveBackAll();
    }
  }

  private void signal() {
    if (isCancelled()) {
      mine.giveBackAll();
    }
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Sends a message once the client can take it.
   *
   * @throws StatusRuntimeException when the client has gone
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

  /** Whether a message can be sent without waiting. */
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

  /** Waits for a time, or until the client goes. */
  void pause(Duration time) throws InterruptedException {
    lock.lock();
    try {
      long left = TimeUnit.NANOSECONDS.convert(time);
      while (left > 0 && !observer.isCancelled()) {
        left = changed.awaitNanos(left);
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
