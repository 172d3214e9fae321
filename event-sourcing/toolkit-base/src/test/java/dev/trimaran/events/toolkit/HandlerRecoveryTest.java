package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HandlerRecoveryTest extends HandlerFixture {

  @Test
  void recoversFromAnOutageOfMoreStreamsThanCanBeSetAside() throws Exception {
    for (int i = 0; i < 1_100; i++) {
      pay("s" + i, 2 * i, 2 * i + 1);
    }
    var down = new AtomicBoolean(true);
    var worker = mail(store, (event, call) -> failIf(down.get())).start();
    awaitStuck(1_000);
    Await.asserted(() -> assertThat(worker.failure()).get().asString().contains("maximum of 1000"));
    down.set(false);
    catchUp(worker);
    assertThat(handled).hasSize(2_200).doesNotHaveDuplicates();
    assertThat(worker.failure()).isEmpty();
  }

  @Test
  void keepsEachStreamInOrderAcrossFailuresAndRestarts() throws Exception {
    Set<Integer> failed = ConcurrentHashMap.newKeySet();
    var handler =
        mail(
            store, (event, call) -> failIf(event.number() % 37 == 0 && failed.add(event.number())));
    for (int round = 0; round < 20; round++) {
      var worker = handler.start();
      int before = handled.size();
      for (int i = 300 * round; i < 300 * (round + 1); i++) {
        store.append("s" + i % 5, ExpectedRevision.ANY, List.of(new Paid(i), new Mailed(i)));
      }
      Await.until("the handler advances", () -> handled.size() > before);
      worker.close();
    }
    catchUp(handler.start());
    assertThat(handled).hasSize(6_000).doesNotHaveDuplicates();
    IntStream.range(0, 5)
        .forEach(s -> assertThat(handled.stream().filter(i -> i % 5 == s)).isSorted());
  }

  @Test
  void skipsOnlyTheUndecodableEventAndRetriesOnRequest() throws Exception {
    var garbage =
        new ProposedEvent(
            UUID.randomUUID(), "Paid", ContentType.JSON, new byte[] {'{'}, new byte[0], List.of());
    log.append(Append.to("a", ExpectedRevision.ANY, List.of(garbage)));
    pay("a", IntStream.range(0, 600).toArray());
    var calls = new AtomicInteger();
    var worker =
        mail(store, (event, call) -> failIf(calls.incrementAndGet() == 1))
            .retrying(Backoff.NONE)
            .start();
    awaitStuck(1);
    assertThat(admin.skip("mail", "a").reason()).contains("cannot be read");
    Await.asserted(() ->
        assertThat(admin.status("mail").stuck()).extracting(Stuck::position).containsExactly(1L));
    assertThat(calls).hasValue(1);
    admin.retry("mail", "a");
    catchUp(worker);
    assertThat(handled).isEqualTo(IntStream.range(0, 600).boxed().toList());
  }

  @Test
  void aStreamThatIsCatchingUpAfterAFailureCountsAsLag() throws Exception {
    pay("a", 0, 1);
    var down = new AtomicBoolean(true);
    var proceed = new CountDownLatch(1);
    var reportedLag = new AtomicLong();
    var listener =
        new HandlerListener() {
          @Override
          public void progressed(String handler, int count, long lag, int stuck) {
            reportedLag.set(down.get() ? 0 : lag);
          }
        };
    var worker =
        mail(
                store.reportingHandlersTo(listener),
                (event, call) -> {
                  failIf(down.get());
                  if (event.number() == 1) {
                    await(proceed);
                  }
                })
            .start();
    awaitStuck(1);
    down.set(false);
    awaitStuck(0);
    assertThat(admin.status("mail").lag().orElseThrow()).isPositive();
    Await.until("the lag is reported", () -> reportedLag.get() > 0);
    proceed.countDown();
    catchUp(worker);
    assertThat(admin.status("mail").lag()).hasValue(0);
  }

  @Test
  void renewsTheLeaseAndReportsLagDuringASlowCall() throws Exception {
    var lag = new AtomicLong();
    var events = new AtomicInteger();
    var proceed = new CountDownLatch(1);
    var worker =
        mail(store.reportingHandlersTo(
                new HandlerListener() {
                  @Override
                  public void progressed(String handler, int count, long behind, int stuck) {
                    lag.set(behind);
                    events.addAndGet(count);
                  }

                  @Override
                  public void around(HandlerCall call, Invocation invocation) throws Exception {
                    await(proceed);
                    invocation.proceed();
                  }
                }))
            .lease(SHORT_LEASE)
            .start();
    pay("a", 1);
    Await.until("the lease is renewed", () -> log.read(Read.stream("handler:mail")).last() > 5);
    pay("a", 2, 3);
    Await.until("the lag grows", () -> lag.get() == 3);
    proceed.countDown();
    catchUp(worker);
    assertThat(events).hasValue(3);
    assertThat(lag).hasValue(0);
  }

  @Test
  void aReplacedInstanceFinishesOneCallAndCannotMoveTheCheckpoint() throws Exception {
    var partitioned = new AtomicBoolean();
    var ended = new CountDownLatch(1);
    var proceed = new CountDownLatch(1);
    var old =
        instance(
                new ForwardingEventLog(log) {
                  @Override
                  public AppendResult append(Append append) {
                    if (partitioned.get()) {
                      throw new EventLogException(
                          EventLogException.Kind.UNAVAILABLE, "partitioned");
                    }
                    return super.append(append);
                  }
                })
            .reportingHandlersTo(
                new HandlerListener() {
                  @Override
                  public void ended(String handler) {
                    ended.countDown();
                  }
                });
    pay("a", 1, 2, 3);
    var first =
        mail(
                old,
                (event, call) -> {
                  partitioned.set(true);
                  await(proceed);
                })
            .lease(SHORT_LEASE)
            .start();
    Await.until("the renewal fails", () -> first.failure().isPresent());
    catchUp(mail(store).lease(SHORT_LEASE).start());
    store.close();
    WorkerStatus saved = admin.status("mail");
    proceed.countDown();
    Await.until("the call ends", () -> handled.size() > 3);
    await(ended);
    assertThat(handled).containsExactly(1, 2, 3, 1);
    assertThat(admin.status("mail")).isEqualTo(saved);
    assertThat(first.await(2, Duration.ZERO)).isTrue();
  }

  @Test
  void repeatsNothingAfterTheResponseToACheckpointIsLost() throws Exception {
    var lose = new AtomicBoolean();
    var worker =
        mail(
                instance(
                    new ForwardingEventLog(log) {
                      @Override
                      public AppendResult append(Append append) {
                        AppendResult result = super.append(append);
                        if (lose.getAndSet(false)) {
                          pay("a", 2);
                          Await.until(
                              "the handler is ahead of its checkpoint", () -> handled.contains(2));
                          throw new EventLogException(
                              EventLogException.Kind.INDEFINITE, "connection lost");
                        }
                        return result;
                      }
                    }),
                (event, call) -> lose.set(event.number() == 1))
            .start();
    pay("a", 1);
    Await.until("the response is lost", () -> handled.contains(2));
    catchUp(worker);
    assertThat(handled).containsExactly(1, 2);
  }
}
