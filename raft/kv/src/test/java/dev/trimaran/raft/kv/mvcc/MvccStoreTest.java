package dev.trimaran.raft.kv.mvcc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MvccStoreTest {

  private static final int KEYS = 5_000;

  private final MvccStore store = new MvccStore();

  private void putAll() {
    for (int i = 0; i < KEYS; i++) {
      try (WriteTransaction transaction = store.begin()) {
        byte[] key = String.format(Locale.ROOT, "k%05d", i).getBytes(UTF_8);
        transaction.put(key, ByteBuffer.allocate(10), 0);
      }
    }
    store.publish();
  }

  /** A long-running scan keeps a consistent view while compaction frees memory. */
  @Test
  void readersDoNotPreventCompactionFromFreeingMemory() throws Exception {
    putAll();
    long before = store.sizeBytes();
    putAll();
    var stop = new AtomicBoolean();
    var begun = new CountDownLatch(1);
    var live = new AtomicInteger();
    KeySpan all = KeySpan.of("k".getBytes(UTF_8), "l".getBytes(UTF_8));
    CompletableFuture<Boolean> reader =
        CompletableFuture.supplyAsync(() ->
            store.read(now -> {
              boolean whole = true;
              while (!stop.get()) {
                live.set(0);
                store.scan(all, now, version -> live.incrementAndGet() > 0);
                whole &= live.get() == KEYS;
                begun.countDown();
              }
              return whole;
            }));
    begun.await();
    store.compact(store.revision());
    int tries = 0;
    while (store.compactSome(100) && tries < 10_000) {
      tries++;
    }
    stop.set(true);
    assertThat(reader.get()).isTrue();
    assertThat(tries).isLessThan(10_000);
    assertThat(store.sizeBytes()).isEqualTo(before);
  }
}
