package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.kv.watch.WatchHub;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Delivers missed events to watches that lag behind the store. It calls {@link WatchHub#catchUp} on
 * a virtual thread until no watch can make further progress.
 */
final class WatchCatchUp {

  /**
   * The number of changes to process in one call to {@link WatchHub#catchUp}. Other threads can
   * acquire the hub's lock between calls.
   */
  private static final int CHANGES_PER_SLICE = 1_000;

  private final WatchHub hub;
  private final AtomicInteger requests = new AtomicInteger();

  WatchCatchUp(WatchHub hub) {
    this.hub = hub;
  }

  /** Requests a catch-up run. Never blocks, and several calls may be coalesced into one run. */
  void wake() {
    if (requests.getAndIncrement() == 0) {
      Thread.startVirtualThread(this::run);
    }
  }

  private void run() {
    int seen;
    do {
      seen = requests.get();
      while (hub.catchUp(CHANGES_PER_SLICE)) {
        Thread.yield();
      }
    } while (!requests.compareAndSet(seen, 0));
  }
}
