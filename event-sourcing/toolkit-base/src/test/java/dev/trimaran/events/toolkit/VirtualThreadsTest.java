package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.OrderProcess.OrderEvent;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Blocked calls release their carrier threads, and a started worker needs none. */
class VirtualThreadsTest {

  /** More than the 256 carrier threads that the JDK creates at most. */
  private static final int THREADS = 300;

  private final MemoryEventLog memory = new MemoryEventLog();
  private final JsonEvents events = JsonEvents.of(OrderEvent.class);

  @Test
  void blockedProcessWorkersDoNotPinCarrierThreads() throws Exception {
    var answered = new CompletableFuture<Boolean>();
    EventLog slow =
        new ForwardingEventLog(memory) {
          @Override
          public Page read(Read read) {
            answered.join();
            return super.read(read);
          }
        };
    EventStore store = EventStore.over(slow, events);

    assertAllStart(
        () -> store.worker(OrderProcess.PAYMENT).runOnce(Duration.ZERO),
        () -> answered.complete(true));
  }

  @Test
  void blockedSubscribersDoNotPinCarrierThreads() throws Exception {
    EventStore store = EventStore.over(memory, events);

    assertAllStart(
        () -> memory.awaitBeyond(-1, Duration.ofHours(1)),
        () -> store.append("order-1", ExpectedRevision.ANY, List.of(new OrderEvent.Placed("1"))));
  }

  @Test
  void aWorkerRunsWhileTheApplicationOccupiesAllCarrierThreads() throws Exception {
    var isDone = new AtomicBoolean();
    var computed = new AtomicInteger();
    try (var store = EventStore.over(memory, events);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
          threads.execute(() -> {
            while (!isDone.get()) {
              computed.incrementAndGet();
            }
          });
        }
        store.append("order-1", ExpectedRevision.ANY, List.of(new OrderEvent.Placed("1")));
        var mail = store.handler("mail").on(OrderEvent.class, (_, _) -> {}).start();
        assertThat(mail.await(0, Await.TIMEOUT)).isTrue();
      } finally {
        isDone.set(true);
      }
    }
  }

  private static void assertAllStart(Callable<Boolean> blocking, Runnable release)
      throws Exception {
    var started = new AtomicInteger();
    List<Future<Boolean>> calls = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < THREADS; i++) {
          calls.add(
              threads.submit(() -> {
                started.incrementAndGet();
                return blocking.call();
              }));
        }
        Await.until("all virtual threads have started", () -> started.get() == THREADS);
      } finally {
        release.run();
      }
    }
    for (Future<Boolean> call : calls) {
      call.get();
    }
  }
}
