package dev.trimaran.benchmarks.library.child;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one operation of a local cache on any number of threads. A request selects the operation.
 */
final class CacheOperations implements Child.Load {

  private static final int KEYS = 10_000;
  private static final int VALUE_LENGTH = 64;
  private static final String VALUE = "v".repeat(VALUE_LENGTH);

  /** Threads report their progress in batches, so that counting costs almost nothing. */
  private static final int BATCH = 256;

  private final Function<String, @Nullable String> cache;
  private final BiConsumer<String, String> writer;

  /** Loads into a second cache, so that it does not evict the keys of the hits. */
  private final UnaryOperator<String> loader;

  private final AtomicLong loaded = new AtomicLong();
  private IntConsumer batch = this::hit;

  /** The keys in the order in which they are read. The length is a multiple of the batch size. */
  private final String[] sequence = new String[256 * BATCH];

  private final String[] values = new String[sequence.length];
  private final String[] absent = new String[sequence.length];

  private volatile boolean isRunning;

  @SuppressWarnings("unchecked")
  CacheOperations(Class<?> adapter) throws ReflectiveOperationException {
    Map<String, String> entries = new HashMap<>();
    String[] keys = new String[KEYS];
    for (int i = 0; i < KEYS; i++) {
      entries.put("key:" + i, String.format(Locale.ROOT, "%0" + VALUE_LENGTH + "d", i));
      keys[i] = "key:" + i; // An equal key, but not the stored instance, as in an application.
    }
    var random = new SplittableRandom(1);
    Arrays.setAll(sequence, _ -> keys[random.nextInt(KEYS)]);
    Arrays.setAll(values, i -> entries.getOrDefault(sequence[i], VALUE));
    Arrays.setAll(keys, i -> "none:" + i);
    Arrays.setAll(absent, _ -> keys[random.nextInt(KEYS)]);
    var constructor = adapter.getConstructor(Map.class, Duration.class);
    cache =
        (Function<String, @Nullable String>) constructor.newInstance(entries, Duration.ofHours(1));
    writer = (BiConsumer<String, String>) adapter.getMethod("writer").invoke(cache);
    Object second = constructor.newInstance(entries, Duration.ofHours(1));
    loader =
        (UnaryOperator<String>) adapter.getMethod("loader", String.class).invoke(second, VALUE);
  }

  @Override
  public String answer(String operation) {
    batch =
        switch (operation) {
          case "hit" -> this::hit;
          case "miss" -> this::miss;
          case "put" -> this::put;
          case "load" -> _ -> load();
          default -> throw new IllegalArgumentException("unknown operation " + operation);
        };
    return operation;
  }

  @Override
  public String run(int concurrency, Duration ramp, Duration window) throws InterruptedException {
    var calls = new LongAdder();
    isRunning = true;
    List<Thread> threads =
        IntStream.range(0, concurrency)
            .mapToObj(i -> Thread.ofPlatform().start(() -> repeat(i * 37 * BATCH, calls)))
            .toList();
    Thread.sleep(ramp);
    long before = calls.sum();
    long from = System.nanoTime();
    Thread.sleep(window);
    double perSecond = (calls.sum() - before) * 1e9 / (System.nanoTime() - from);
    isRunning = false;
    for (Thread thread : threads) {
      thread.join();
    }
    return perSecond + " NaN NaN";
  }

  private void repeat(int start, LongAdder calls) {
    for (int at = start % sequence.length; isRunning; at = (at + BATCH) % sequence.length) {
      batch.accept(at);
      calls.add(BATCH);
    }
  }

  private void hit(int from) {
    for (int i = from; i < from + BATCH; i++) {
      String value = cache.apply(sequence[i]);
      check(value != null && value.length() == VALUE_LENGTH, sequence[i]);
    }
  }

  private void miss(int from) {
    for (int i = from; i < from + BATCH; i++) {
      check(cache.apply(absent[i]) == null, absent[i]);
    }
  }

  private void put(int from) {
    for (int i = from; i < from + BATCH; i++) {
      writer.accept(sequence[i], values[i]);
    }
    check(values[from].equals(cache.apply(sequence[from])), sequence[from]);
  }

  private void load() {
    long from = loaded.getAndAdd(BATCH);
    for (long i = from; i < from + BATCH; i++) {
      String key = "new:" + i;
      check(VALUE.equals(loader.apply(key)), key);
    }
  }

  private static void check(boolean isCorrect, String key) {
    if (!isCorrect) {
      throw new IllegalStateException("the cache returned a wrong result for " + key);
    }
  }
}
