package dev.trimaran.cache.node.shell;

import dev.trimaran.base.Checks;
import io.netty.channel.EventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs the completion callbacks of disk operations on the event loop. Callbacks that arrive after
 * the event loop has stopped are dropped.
 */
record LoopTasks(EventLoop loop) implements Executor {

  @Override
  public void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      Checks.that(
          loop.isShuttingDown(), "the event loop must not reject tasks unless it is stopping");
    }
  }
}
