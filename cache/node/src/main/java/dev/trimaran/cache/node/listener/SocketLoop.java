package dev.trimaran.cache.node.listener;

import dev.trimaran.base.Checks;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ThreadFactory;

/**
 * The thread of a cache: reads the sockets that are ready, then runs its tasks, and again. A task
 * that takes long can let it take a {@link #turn} meanwhile; code that a read has called cannot,
 * because Netty's list of ready sockets is in use then.
 */
public final class SocketLoop extends SingleThreadIoEventLoop {

  /** Scripts run on this stack; the system provides only the pages that are used. */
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

  /** Reads what is ready and runs the tasks, once and without waiting. */
  void turn() {
    Checks.that(!reading, "a nested event loop iteration must start from a task");
    execute(() -> {}); // A loop with a task does not wait for sockets.
    runIo();
    runAllTasks();
  }
}
