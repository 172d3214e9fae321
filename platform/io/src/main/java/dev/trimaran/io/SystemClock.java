package dev.trimaran.io;

import dev.trimaran.base.port.Clock;

/** A {@link Clock} backed by the system clocks. */
public final class SystemClock implements Clock {

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long currentTimeMillis() {
    return System.currentTimeMillis();
  }
}
