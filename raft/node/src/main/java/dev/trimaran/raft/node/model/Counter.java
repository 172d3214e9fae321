package dev.trimaran.raft.node.model;

import java.util.concurrent.atomic.AtomicLong;

/** A counter that one thread updates and any thread may read. */
public final class Counter {

  private final AtomicLong value = new AtomicLong();

  public void add(long more) {
    value.lazySet(value.getPlain() + more);
  }

  public void set(long now) {
    value.lazySet(now);
  }

  public long get() {
    return value.get();
  }
}
