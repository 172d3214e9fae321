package dev.trimaran.cache.node.listener;

import dev.trimaran.base.Checks;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ThreadFactory;

/**
 * The cache's event loop, which alternates between reading ready sockets and running tasks. A
 * long-running task can call {@link #runNestedIteration} to serve the sockets before it continues.
 * Code that runs during a socket read must not call that method, because Netty is still iterating
 * over its list of ready sockets.
 */
public final class SocketLoop extends SingleThreadIoEventLoop {

  /**
   * The thread's stack size. It is large because Lua scripts run on this stack. The operating
   * system commits only the pages that are used.
   */
  private static final long STACK_BYTES = 32L << 20;

  private boolean reading;

  SocketLoop(IoHandlerFactory sockets, String name, boolean daemon) {
    super(null, threads(name, daemon), sockets);
  }

  private static ThreadFactory threads(String name, boolean daemon) {
    return new DefaultThreadFactory(name, daemon) {
      @Override
      protected Thread newThread(Runnable work, String numbered) {
        return new FastThreadLocalThread(threadGroup, work, numbered, STACK_BYTES);
      }
    };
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
