package dev.trimaran.benchmarks.library.child;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Keeps a fixed number of proposals in flight from one application thread. */
final class Proposals implements Child.Load {

  private static final int COMMAND_BYTES = 256;

  private final Function<byte[], CompletableFuture<?>> leader;
  private final SplittableRandom random = new SplittableRandom(1);
  private volatile @Nullable Throwable failure;

  @SuppressWarnings("unchecked")
  Proposals(Class<?> adapter, Path directory, List<Integer> ports)
      throws ReflectiveOperationException {
    leader =
        (Function<byte[], CompletableFuture<?>>)
            adapter.getConstructor(Path.class, List.class).newInstance(directory, ports);
  }

  @Override
  public String run(int concurrency, Duration ramp, Duration window) throws InterruptedException {
    var permits = new Semaphore(concurrency);
    var micros = new Recorder(3);
    long from = System.nanoTime() + ramp.toNanos();
    long to = from + window.toNanos();
    while (permits.tryAcquire(to - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      byte[] command = new byte[COMMAND_BYTES];
      random.nextBytes(command);
      long sent = System.nanoTime();
      if (sent - to >= 0) {
        permits.release();
        break;
      }
      leader
          .apply(command)
          .whenComplete((_, error) -> {
            long now = System.nanoTime();
            if (error != null) {
              failure = error;
            } else if (now - from >= 0 && now - to < 0) {
              micros.recordValue((now - sent) / 1_000);
            }
            permits.release();
          });
    }
    permits.acquire(concurrency); // The parent's timeout limits this wait.
    if (failure != null) {
      throw new IllegalStateException("a proposal failed", failure);
    }
    Histogram latencies = micros.getIntervalHistogram();
    return latencies.getTotalCount() * 1e9 / window.toNanos()
        + " "
        + latencies.getValueAtPercentile(50) / 1e3
        + " "
        + latencies.getValueAtPercentile(99) / 1e3;
  }
}
