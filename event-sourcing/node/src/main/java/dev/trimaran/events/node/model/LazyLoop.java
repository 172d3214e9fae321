package dev.trimaran.events.node.model;

import dev.trimaran.base.port.Loops;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An event loop that starts when it is first woken, so that rare work costs no idle thread. */
public final class LazyLoop implements Loops.Loop {

  private final Supplier<Loops.Loop> start;
  private Loops.@Nullable Loop loop;
  private boolean isStopped;

  public LazyLoop(Supplier<Loops.Loop> start) {
    this.start = start;
  }

  @Override
  public synchronized void wake() {
    if (loop != null) {
      loop.wake();
    } else if (!isStopped) {
      loop = start.get();
    }
  }

  @Override
  public void stop() {
    Loops.Loop started;
    synchronized (this) {
      isStopped = true;
      started = loop;
    }
    if (started != null) {
      started.stop();
    }
  }
}
