package dev.trimaran.io.loop;

import dev.trimaran.base.hosting.Hosting;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import org.jspecify.annotations.Nullable;

/**
 * The thread factory for a Netty event loop group. Its threads implement {@link InlineExecutor}.
 * After such a thread has passed requests to a Trimaran node, it may also poll the node's event
 * loop, which avoids a thread handoff.
 */
public final class EventLoopThreads extends DefaultThreadFactory {

  private volatile @Nullable EventLoopGroup group;

  /**
   * Creates a factory.
   *
   * @param name the name prefix for the threads
   */
  public EventLoopThreads(String name) {
    super(name, Hosting.isGuest());
  }

  /** Sets the event loop group to which these threads belong. */
  public void setGroup(EventLoopGroup newGroup) {
    group = newGroup;
  }

  /**
   * Returns the Netty event loop of the calling thread, or null if the thread is not in the group.
   */
  public @Nullable EventExecutor current() {
    EventLoopGroup loops = group;
    if (loops != null) {
      for (EventExecutor loop : loops) {
        if (loop.inEventLoop()) {
          return loop;
        }
      }
    }
    return null;
  }

  @Override
  protected Thread newThread(Runnable loop, String name) {
    return new EventLoopThread(loop, name);
  }

  private final class EventLoopThread extends FastThreadLocalThread implements InlineExecutor {

    EventLoopThread(Runnable loop, String name) {
      super(loop, name);
    }

    @Override
    public boolean defer(Runnable task) {
      EventExecutor loop = current();
      if (loop == null || loop.isShuttingDown()) {
        return false;
      }
      loop.execute(task);
      return true;
    }
  }
}
