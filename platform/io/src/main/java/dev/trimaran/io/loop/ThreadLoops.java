package dev.trimaran.io.loop;

import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;

/**
 * Runs each event loop on its own platform thread, which is parked between polls. If a loop's polls
 * are short, an {@link InlineExecutor} that wakes the loop polls it inline.
 */
public final class ThreadLoops implements Loops {

  private final String owner;

  /**
   * Creates a factory for event loops.
   *
   * @param owner the name prefix for the threads
   */
  public ThreadLoops(String owner) {
    this.owner = owner;
  }

  @Override
  public Loop start(String name, Poller poller, FailureHandler onFailure) {
    ThreadLoop loop = new ThreadLoop(owner + "-" + name, poller, onFailure);
    loop.start();
    return loop;
  }

  @Override
  public void offload(Runnable read) {
    ReadPool.execute(read);
  }
}
