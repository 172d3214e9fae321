package dev.trimaran.cache.node.listener;

import dev.trimaran.base.Checks;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.ThreadFactory;

/**
 * The cache's event loop, which alternates between reading ready sockets and running tasks. A
 * long-running task can call {@link #runNestedIteration} to serve the sockets before it continues.
 * Code that runs during a socket read must not call that method, because Netty is still iterating
 * over its list of ready sockets.
 */
final class SocketLoop extends SingleThreadIoEventLoop {
  /** Netty's default is a second, during which a stream of tasks keeps out sockets and timers. */
  private static final long MAX_TASK_NANOS = 1_000_000;

  private final BusyPolling polling;
  private boolean reading;

  SocketLoop(IoHandlerFactory sockets, ThreadFactory threads, BusyPolling polling) {
    super(null, threads, sockets);
    this.polling = polling;
  }

  BusyPolling polling() {
    return polling;
  }

  @Override
  protected int runIo() {
    reading = true;
    try {
      return super.runIo();
    } finally {
      reading = false;
    }
  }

  @Override
  protected boolean runAllTasks(long timeoutNanos) {
    return super.runAllTasks(Math.min(timeoutNanos, MAX_TASK_NANOS));
  }

  boolean isReading() {
    return reading;
  }

  /** Runs one non-blocking iteration: reads the ready sockets and runs pending tasks. */
  void runNestedIteration() {
    Checks.that(!reading, "a nested event loop iteration must start from a task");
    execute(() -> {}); // A pending task keeps runIo() from blocking.
    runIo();
    runAllTasks();
  }
}
