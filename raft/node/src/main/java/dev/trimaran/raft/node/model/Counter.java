package dev.trimaran.raft.node.model;

import java.util.concurrent.atomic.AtomicLong;

/** A counter that one thread updates and any thread may read. */
public final class Counter {

  private final AtomicLong value = new AtomicLong();

  public void add(long delta) {
    value.lazySet(value.getPlain() + delta);
  }

  public void set(long newValue) {
    value.lazySet(newValue);
  }

  public long get() {
    return value.get();
  }
}
