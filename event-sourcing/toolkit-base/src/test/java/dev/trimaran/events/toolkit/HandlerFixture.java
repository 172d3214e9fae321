package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** Application instances that share one log. */
abstract class HandlerFixture {

  sealed interface Event {}

  record Paid(int number) implements Event {}

  record Mailed(int number) implements Event {}

  static final Duration SHORT_LEASE = Duration.ofMillis(300);
  static final Backoff QUICK =
      new Backoff(Duration.ofMillis(1), Duration.ofMillis(50), Integer.MAX_VALUE);

  private final java.util.logging.Logger logger =
      java.util.logging.Logger.getLogger(HandlerWorker.class.getName());
  private final List<EventStore> instances = new ArrayList<>();
  final MemoryEventLog log = new MemoryEventLog();
  final EventStore store = instance(log);
  final WorkerAdmin admin = WorkerAdmin.handlers(log);
  final List<Integer> handled = new CopyOnWriteArrayList<>();

  HandlerFixture() {
    logger.setUseParentHandlers(false);
  }

  @AfterEach
  void closeInstances() {
    instances.forEach(EventStore::close);
    logger.setUseParentHandlers(true);
  }

  final EventStore instance(EventLog view) {
    instances.add(EventStore.over(view, JsonEvents.of(Event.class)));
    return instances.getLast();
  }

  /** Returns a handler that records each event for which the function succeeds. */
  HandlerBuilder mail(EventStore instance, HandlerFunction<Paid> function) {
    return instance
        .handler("mail")
        .retrying(QUICK)
        .lease(Duration.ofHours(1))
        .on(
            Paid.class,
            (event, call) -> {
              function.handle(event, call);
              handled.add(event.number());
            });
  }

  HandlerBuilder mail(EventStore instance) {
    return mail(instance, (event, call) -> {});
  }

  void pay(String stream, int... numbers) {
    store.append(stream, ExpectedRevision.ANY, IntStream.of(numbers).mapToObj(Paid::new).toList());
  }

  long last() {
    return log.read(Read.matching(EventQuery.ALL).backwards().atMost(1)).last();
  }

  void catchUp(HandlerWorker worker) throws InterruptedException {
    assertThat(worker.await(last(), Await.TIMEOUT)).isTrue();
  }

  void awaitStuck(int streams) {
    Await.until(
        streams + " streams are stuck", () -> admin.status("mail").stuck().size() == streams);
  }

  static void await(CountDownLatch latch) throws InterruptedException {
    assertThat(latch.await(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  static void failIf(boolean condition) throws IOException {
    if (condition) {
      throw new IOException("the mail server is down");
    }
  }
}
