package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.kv.watch.WatchHub;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs {@link WatchHub#catchUp} on its own thread until no watch can make further progress. */
final class WatchCatchUp {

  /** The number of changes to read before the hub's lock is briefly released. */
  private static final int SLICE = 1_000;

  private final WatchHub hub;
  private final AtomicInteger wishes = new AtomicInteger();

  WatchCatchUp(WatchHub hub) {
    this.hub = hub;
  }

  /** Requests a catch-up run. Never blocks, and several calls may be coalesced into one run. */
  void wake() {
    if (wishes.getAndIncrement() == 0) {
      Thread.startVirtualThread(this::run);
    }
  }

  private void run() {
    int seen;
    do {
      seen = wishes.get();
      while (hub.catchUp(SLICE)) {
        Thread.yield();
      }
    } while (!wishes.compareAndSet(seen, 0));
  }
}
