package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.cache.core.notification.KeyChange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Event delivery must not depend on timing or on the behavior of other listeners. */
final class EventDeliveryTest {

  private final MemoryPool pool =
      MemoryAccount.forRoles(Purpose.CACHE_DATA).pool(Purpose.CACHE_CLIENTS);
  private final EventDelivery<String, String> delivery =
      new EventDelivery<>(Codec.strings(), Codec.strings(), 20, 0, pool);
  private final BlockingQueue<CacheEvent<String, String>> first = new LinkedBlockingQueue<>();
  private final Semaphore proceed = new Semaphore(0);

  @AfterEach
  void close() {
    proceed.release(100);
    delivery.close(Duration.ofSeconds(20));
  }

  private void remove(String key) {
    delivery.changed(0, KeyChange.REMOVED, key.getBytes(UTF_8), null);
  }

  /** Adds a listener, and returns when it is stuck in its first event. */
  private void stall() throws InterruptedException {
    delivery.add(event -> {
      first.add(event);
      proceed.acquireUninterruptibly();
    });
    remove("first");
    first.take();
  }

  @Test
  void aNewListenerIsNotNotifiedOfEarlierOrDroppedEvents() throws InterruptedException {
    stall();
    for (int i = 0; i < 30; i++) {
      remove("early");
    }
    List<CacheEvent<String, String>> late = new CopyOnWriteArrayList<>();
    delivery.add(late::add);
    proceed.release(100);
    while (!(first.take() instanceof CacheEvent.Lost)) {}
    remove("late");
    close();

    assertThat(late).containsExactly(new CacheEvent.Removed<>("late"));
  }

  @Test
  void droppedEventsAreReportedEvenIfNoChangeFollows() throws InterruptedException {
    stall();
    for (int i = 0; i < 23; i++) {
      remove("k");
    }
    proceed.release(100);
    for (int i = 0; i < 20; i++) {
      first.take();
    }

    assertThat(first.take()).isEqualTo(new CacheEvent.Lost<>(3));
  }

  @Test
  void largeValuesFillTheQueueBeforeTheyFillTheHeap() throws InterruptedException {
    byte[] value = new byte[1 << 20];
    int fitting =
        (int) Math.ceilDiv(Runtime.getRuntime().maxMemory() / 8, HeapSizes.ofArray(value.length));
    EventDelivery<String, byte[]> roomy =
        new EventDelivery<>(Codec.strings(), Codec.bytes(), Integer.MAX_VALUE, 0, pool);
    BlockingQueue<CacheEvent<String, byte[]>> events = new LinkedBlockingQueue<>();
    roomy.add(event -> {
      events.add(event);
      proceed.acquireUninterruptibly();
    });
    roomy.changed(0, KeyChange.CLEARED, new byte[0], null);
    events.take();
    for (int i = 0; i < fitting + 2; i++) {
      roomy.changed(0, KeyChange.UPDATED, new byte[0], value);
    }
    proceed.release(fitting + 3);
    roomy.close(Duration.ofSeconds(20));

    assertThat(events).last().isEqualTo(new CacheEvent.Lost<>(2));
  }

  @Test
  void anErrorOrAnInterruptInAListenerDoesNotEndTheDelivery() throws InterruptedException {
    delivery.add(_ -> {
      Thread.currentThread().interrupt();
      throw new AssertionError("a failure in a listener");
    });
    delivery.add(first::add);

    for (String key : List.of("a", "b", "c")) {
      remove(key);
      assertThat(first.take()).isEqualTo(new CacheEvent.Removed<>(key));
    }
  }

  @Test
  void closingASubscriptionTwiceKeepsTheListenersOtherSubscription() {
    Consumer<CacheEvent<String, String>> listener = first::add;
    Cache.Subscription one = delivery.add(listener);
    delivery.add(listener);
    one.close();
    one.close();
    remove("k");
    close();

    assertThat(first).hasSize(1);
  }
}
