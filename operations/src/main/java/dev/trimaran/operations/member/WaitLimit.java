package dev.trimaran.operations.member;

import dev.trimaran.client.retry.Retry;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The limit of a wait for the nodes of a cluster.
 *
 * @param progress returns a value that changes while the nodes copy data, which extends the
 *     timeout; null for a fixed timeout
 */
public record WaitLimit(Duration timeout, @Nullable Supplier<?> progress) {

  /** One wait. */
  public interface Wait {
    /** Sleeps until the next poll is due. After the limit, returns false without sleeping. */
    boolean pause() throws InterruptedException;
  }

  /**
   * Starts a wait. The progress is sampled after each half of the timeout, so a short wait sends no
   * requests for it. The wait ends when two consecutive samples are equal.
   */
  public Wait start(Duration pollInterval) {
    if (progress == null) {
      return Retry.every(pollInterval).within(timeout).start()::pause;
    }
    Supplier<?> sampler = progress;
    Retry half = Retry.every(pollInterval).within(timeout.dividedBy(2));
    return new Wait() {
      private Retry.Attempts attempts = half.start();
      private @Nullable Object previous;

      @Override
      public boolean pause() throws InterruptedException {
        if (attempts.pause()) {
          return true;
        }
        Object sample = sampler.get();
        if (sample.equals(previous)) {
          return false;
        }
        previous = sample;
        attempts = half.start();
        return true;
      }
    };
  }
}
