package dev.trimaran.client.retry;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The end of a call, on the monotonic clock. Everything that the call waits for shares it. */
public record Deadline(long nanos) {
  public static Deadline after(Duration timeout) {
    return new Deadline(
        System.nanoTime()
            + TimeUnit.NANOSECONDS.convert(timeout)); // May overflow; only differences are used.
  }

  public long remainingNanos() {
    return nanos - System.nanoTime();
  }

  public boolean hasPassed() {
    return remainingNanos() <= 0;
  }
}
