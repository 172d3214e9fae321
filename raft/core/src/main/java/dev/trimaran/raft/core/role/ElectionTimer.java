package dev.trimaran.raft.core.role;

import dev.trimaran.raft.core.model.TimerView;

/** Counts ticks until the election timeout. */
public final class ElectionTimer {

  private int elapsed;
  private int timeout;

  public ElectionTimer(int timeout) {
    this.timeout = timeout;
  }

  /** Counts one tick and returns whether the timeout has expired. */
  public boolean tick() {
    elapsed++;
    return elapsed >= timeout;
  }

  public int elapsed() {
    return elapsed;
  }

  public TimerView view() {
    return new TimerView(timeout - elapsed, timeout);
  }

  public void restart(int newTimeout) {
    elapsed = 0;
    timeout = newTimeout;
  }

  /** Shortens the timeout so that it expires within {@code ticks} ticks. */
  public void shorten(int ticks) {
    timeout = Math.min(timeout, elapsed + ticks);
  }
}
