package dev.trimaran.raft.kv.mvcc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Seeds;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedRangesTest {

  private static final int HOLDERS = 3;
  private static final int KEYS = 400;
  private static final KeySpan ALL = new KeySpan(key(0), new byte[0]);

  /** The numbers are the distances between consecutive keys: ascending, descending, scattered. */
  @ParameterizedTest
  @ValueSource(ints = {1, -1, 618_033})
  void aScanCostsTheSameAfterTenTimesAsManyHolders(int step) {
    IntUnaryOperator order = i -> Math.floorMod((long) i * step, 1_000_003);
    MvccStore few = afterHolders(1_000, order);
    MvccStore many = afterHolders(10_000, order);
    assertThat(examined(many, 0)).isLessThanOrEqualTo(examined(few, 0) + 32).isLessThan(100);
    // The 40 changes since that revision are searched after 64 deleted keys, once for each key that
    // is live or was live then.
    assertThat(examined(many, 20)).isLessThanOrEqualTo((2 * HOLDERS + 2) * 64);
    assertThat(examined(restored(many), 0)).isEqualTo(examined(many, 0));
    assertThat(many.firstWatchableRevision()).isNegative();

    many.compact(many.revision() / 2);
    many.compactSome(Integer.MAX_VALUE);
    assertThat(examined(many, 0)).isLessThanOrEqualTo(examined(few, 0) + 32);
  }

  @Test
  void compactedKeysAreNotRetained() {
    MvccStore store = afterHolders(1_000, i -> i);
    List<WeakReference<byte[]>> keys = new ArrayList<>();
    store.scanNewest(newest -> keys.add(new WeakReference<>(newest.key())));
    write(store, 999, -1);
    store.compact(store.revision());
    store.compactSome(Integer.MAX_VALUE);
    System.gc();
    assertThat(keys.stream().map(WeakReference::get).filter(Objects::nonNull).count())
        .isLessThanOrEqualTo(store.keyCount());
  }

  @Test
  void aConcurrentScanMissesNoLiveKey() {
    MvccStore store = afterHolders(HOLDERS, i -> i);
    var writer =
        CompletableFuture.runAsync(() -> {
          for (int i = HOLDERS; i < 20_000; i++) {
            write(
                store,
                i * 7 % KEYS + HOLDERS,
                i < 2 * HOLDERS ? i - HOLDERS : (i - HOLDERS) * 7 % KEYS + HOLDERS);
            if (i % 1_000 == 0) {
              store.compact(store.revision() - 200);
            }
            store.compactSome(10);
          }
        });
    while (!writer.isDone()) {
      assertThat(store.<List<Version>>read(now -> scan(store, ALL, now))).hasSize(HOLDERS);
    }
    writer.join();
  }

  @Test
  @Tag("seeded")
  void aScanFindsTheSameKeysAsSingleLookups() {
    for (int i = 0; i < Seeds.count(3); i++) {
      long seed = Seeds.first() + i;
      var random = new Random(seed);
      var store = new MvccStore();
      for (int round = 0; round < 500; round++) {
        try (WriteTransaction transaction = store.begin()) {
          for (int changes = random.nextInt(4); changes >= 0; changes--) {
            change(transaction, random);
            compare(store, transaction.revision(), random, seed);
          }
        }
        store.publish();
        long oldest = Math.max(1, store.compactedRevision());
        long past = Math.max(oldest, store.revision() - random.nextInt(1 << random.nextInt(7)));
        compare(store, past, random, seed);
        if (random.nextInt(60) == 0 && past > oldest) {
          store.compact(past);
        }
        store.compactSome(random.nextInt(50));
        store = random.nextInt(100) == 0 ? restored(store) : store;
      }
    }
  }

  private static void change(WriteTransaction transaction, Random random) {
    int first = random.nextInt(KEYS);
    boolean isPut = random.nextInt(3) == 0;
    int end = Math.min(KEYS, first + (random.nextInt(isPut ? 8 : 2) == 0 ? 100 : 1));
    for (int i = first; i < end; i++) {
      Version live = transaction.get(key(i));
      if (isPut) {
        transaction.put(key(i), ByteBuffer.allocate(0), 0);
      } else if (live != null) {
        transaction.delete(live);
      }
    }
  }

  private static void compare(MvccStore store, long revision, Random random, long seed) {
    int first = random.nextInt(KEYS / 4);
    int end = KEYS - random.nextInt(KEYS / 2);
    List<Version> expected = new ArrayList<>();
    for (int i = first; i < end; i++) {
      store.scan(new KeySpan(key(i), null), revision, expected::add);
    }
    assertThat(scan(store, new KeySpan(key(first), key(end)), revision))
        .as("seed %d", seed)
        .isEqualTo(expected);
  }

  /** Returns a store in which each new key has replaced the oldest, as in the queue of a lock. */
  private static MvccStore afterHolders(int count, IntUnaryOperator order) {
    var store = new MvccStore();
    Deque<Integer> live = new ArrayDeque<>();
    for (int i = 0; i < count; i++) {
      live.add(order.applyAsInt(i));
      write(store, live.getLast(), live.size() > HOLDERS ? live.remove() : -1);
    }
    return store;
  }

  private static void write(MvccStore store, int created, int deleted) {
    try (WriteTransaction transaction = store.begin()) {
      transaction.put(key(created), ByteBuffer.allocate(0), 0);
      if (deleted >= 0) {
        transaction.delete(requireNonNull(transaction.get(key(deleted))));
      }
    }
    store.publish();
  }

  private static MvccStore restored(MvccStore store) {
    List<Version> all = new ArrayList<>();
    store.scanNewest(newest -> {
      newest.forEachRetained(store.revision(), store.compactedRevision(), all::add);
      return true;
    });
    var copy = new MvccStore();
    for (Version old : all.reversed()) {
      long[] numbers = {old.modRevision(), old.sub(), old.createRevision(), old.count(), 0};
      copy.restore(old.key(), old.isTombstone() ? null : new byte[0], numbers);
    }
    copy.finishRestore(store.revision(), store.compactedRevision());
    return copy;
  }

  private static int examined(MvccStore store, int age) {
    long revision = store.revision() - age;
    assertThat(scan(store, ALL, revision)).hasSize(HOLDERS);
    int count = 0;
    while (store.hasMoreKeysThan(ALL, revision, count)) {
      count += 16;
    }
    return count;
  }

  private static List<Version> scan(MvccStore store, KeySpan span, long revision) {
    List<Version> found = new ArrayList<>();
    store.scan(span, revision, found::add);
    return found;
  }

  private static byte[] key(int number) {
    return ("k" + (10_000_000 + number)).getBytes(UTF_8);
  }
}
