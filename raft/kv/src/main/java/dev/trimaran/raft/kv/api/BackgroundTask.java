package dev.trimaran.raft.kv.api;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Runs a task on a virtual thread whenever it has been requested, but never twice at once. */
final class BackgroundTask {

  private final BooleanSupplier step;
  private final AtomicInteger requests = new AtomicInteger();

  /** Takes one step of the task, which returns whether another step could make progress. */
  BackgroundTask(BooleanSupplier step) {
    this.step = step;
  }

  /** Requests a run. Never blocks, and several calls may be coalesced into one run. */
  void wake() {
    if (requests.getAndIncrement() == 0) {
      Thread.startVirtualThread(this::run);
    }
  }

  private void run() {
    int seen;
    do {
      seen = requests.get();
      while (step.getAsBoolean()) {
        Thread.yield();
      }
    } while (!requests.compareAndSet(seen, 0));
  }
}
