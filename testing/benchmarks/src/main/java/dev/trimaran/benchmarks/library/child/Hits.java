package dev.trimaran.benchmarks.library.child;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads keys that are all in the cache, on any number of threads. */
final class Hits implements Child.Load {

  private static final int KEYS = 10_000;
  private static final int VALUE_LENGTH = 64;

  /** Threads report their progress in batches, so that counting costs almost nothing. */
  private static final int BATCH = 256;

  private final Function<String, @Nullable String> cache;

  /** The keys in the order in which they are read. The length is a multiple of the batch size. */
  private final String[] sequence = new String[256 * BATCH];

  private volatile boolean isRunning;

  @SuppressWarnings("unchecked")
  Hits(Class<?> adapter) throws ReflectiveOperationException {
    Map<String, String> entries = new HashMap<>();
    String[] keys = new String[KEYS];
    for (int i = 0; i < KEYS; i++) {
      entries.put("key:" + i, String.format(Locale.ROOT, "%0" + VALUE_LENGTH + "d", i));
      keys[i] = "key:" + i; // An equal key, but not the stored instance, as in an application.
    }
    var random = new SplittableRandom(1);
    Arrays.setAll(sequence, _ -> keys[random.nextInt(KEYS)]);
    cache =
        (Function<String, @Nullable String>)
            adapter
                .getConstructor(Map.class, Duration.class)
                .newInstance(entries, Duration.ofHours(1));
  }

  @Override
  public String run(int concurrency, Duration ramp, Duration window) throws InterruptedException {
    var hits = new LongAdder();
    isRunning = true;
    List<Thread> threads =
        IntStream.range(0, concurrency)
            .mapToObj(i -> Thread.ofPlatform().start(() -> read(i * 37 * BATCH, hits)))
            .toList();
    Thread.sleep(ramp);
    long before = hits.sum();
    long from = System.nanoTime();
    Thread.sleep(window);
    double perSecond = (hits.sum() - before) * 1e9 / (System.nanoTime() - from);
    isRunning = false;
    for (Thread thread : threads) {
      thread.join();
    }
    return perSecond + " NaN NaN";
  }

  private void read(int start, LongAdder hits) {
    for (int at = start % sequence.length; isRunning; at = (at + BATCH) % sequence.length) {
      readBatch(at);
      hits.add(BATCH);
    }
  }

  private void readBatch(int from) {
    for (int i = from; i < from + BATCH; i++) {
      String value = cache.apply(sequence[i]);
      if (value == null || value.length() != VALUE_LENGTH) {
        throw new IllegalStateException("the cache returned " + value + " for " + sequence[i]);
      }
    }
  }
}
