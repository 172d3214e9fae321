package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandlerTest extends HandlerFixture {

  @Test
  void batchesCheckpointsAndRepeatsNothingAfterARestart() throws Exception {
    pay("a", IntStream.range(0, 5_000).toArray());
    var first = new CountDownLatch(1);
    mail(store, (event, call) -> first.countDown()).start();
    await(first);
    store.close();
    assertThat(admin.status("mail").leased()).isFalse();
    var worker = mail(instance(log)).start();
    Await.until("the successor is active", worker::isActive);
    catchUp(worker);
    assertThat(handled).isEqualTo(IntStream.range(0, 5_000).boxed().toList());
    long end = last();
    assertThat(end).isLessThan(5_500);
    catchUp(worker);
    assertThat(last()).as("a checkpoint causes no further checkpoint").isEqualTo(end);
  }

  @Test
  void fromNowAppliesOnlyToTheFirstStart() throws Exception {
    pay("a", 1);
    mail(store).fromNow().start().close();
    pay("a", 2);
    catchUp(mail(store).fromNow().start());
    assertThat(handled).containsExactly(2);
  }

  @Test
  void aRetriedCommandIsDeduplicatedByItsKeyAndKeepsTheContext() throws Exception {
    Decider<Event, Integer, Event> echo =
        Decider.of(0, (event, n) -> List.of(event), (n, event) -> n);
    String trace = "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-01";
    store
        .withContext(context -> context.withCorrelationId("request").withTraceParent(trace))
        .withLog(log)
        .handle("a", echo, new Paid(1));
    catchUp(
        mail(
                store,
                (event, call) -> store.handle("mails", echo, new Mailed(1), call.idempotencyKey()))
            .on(
                Event.class,
                (event, call) -> {
                  if (event instanceof Paid) {
                    store.handle("mails", echo, new Mailed(2), call.idempotencyKey());
                    failIf(call.attempt() < 3);
                  }
                })
            .start());
    assertThat(handled).containsExactly(1, 1, 1);
    assertThat(store.read("mails")).containsExactly(new Mailed(1), new Mailed(2));
    UUID cause = log.read(Read.stream("a")).events().getFirst().id();
    assertThat(store.events().contextOf(log.read(Read.stream("mails")).events().getFirst()))
        .isEqualTo(
            new EventContext(
                Optional.of("request"), Optional.of(cause.toString()), Optional.of(trace)));
  }

  @Test
  void theIdempotencyKeyHasTheDocumentedFormat() throws Exception {
    var key = new AtomicReference<UUID>();
    pay("a", 1);
    catchUp(mail(store, (event, call) -> key.set(call.idempotencyKey())).start());
    String text = log.read(Read.stream("a")).events().getFirst().id() + " handler mail 0 0";
    assertThat(key).hasValue(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void aRestartDuringABacklogLosesNoEvent() throws Exception {
    var first = new AtomicReference<HandlerWorker>();
    first.set(
        mail(
                store,
                (event, call) -> {
                  if (event.number() == 1) {
                    failIf(!handled.contains(3));
                    Objects.requireNonNull(first.get()).close();
                  }
                })
            .start());
    pay("a", 1, 2);
    pay("b", 3);
    Await.until(
        "the lease is released", () -> handled.contains(1) && !admin.status("mail").leased());
    catchUp(mail(instance(log)).start());
    assertThat(handled).containsExactly(3, 1, 2);
  }

  @Test
  void aSlowRetryDoesNotDelayOtherStreams() throws Exception {
    var retrying = new CountDownLatch(1);
    var proceed = new CountDownLatch(1);
    var worker =
        mail(
                store,
                (event, call) -> {
                  if (event.number() == 1) {
                    failIf(call.attempt() == 1);
                    retrying.countDown();
                    await(proceed);
                  }
                })
            .start();
    pay("a", 1);
    await(retrying);
    pay("a", 2);
    pay("b", 3);
    Await.until("the other stream continues", () -> handled.contains(3));
    log.delete("a", ExpectedRevision.ANY);
    proceed.countDown();
    catchUp(worker);
    assertThat(handled).containsExactly(3, 1, 2);
  }

  @Test
  void survivesAnErrorAndAnInterruptInACall() throws Exception {
    pay("a", 1, 2);
    pay("b", 3);
    catchUp(
        mail(
                store,
                (event, call) -> {
                  Thread.currentThread().interrupt();
                  if (call.attempt() == 1) {
                    throw new StackOverflowError();
                  }
                })
            .start());
    assertThat(handled).containsExactlyInAnyOrder(1, 2, 3);
  }

  @Test
  void closingInterruptsACallAfterTheTimeoutAndDoesNotCountIt() throws Exception {
    var called = new CountDownLatch(1);
    var worker =
        mail(
                store,
                (event, call) -> {
                  called.countDown();
                  assertThatThrownBy(() -> await(new CountDownLatch(1)))
                      .isInstanceOf(InterruptedException.class);
                })
            .closeTimeout(Duration.ZERO)
            .start();
    pay("a", 1);
    await(called);
    worker.close();
    assertThat(admin.status("mail").lag()).hasValue(1);
    assertThat(admin.status("mail").stuck()).isEmpty();
  }

  @Test
  void aHandlerCanCloseItself() {
    var worker = new AtomicReference<HandlerWorker>();
    worker.set(mail(store, (event, call) -> Objects.requireNonNull(worker.get()).close()).start());
    pay("a", 1, 2);
    Await.until(
        "the lease is released", () -> !handled.isEmpty() && !admin.status("mail").leased());
    assertThat(handled).containsExactly(1);
    assertThat(admin.status("mail").lag()).hasValue(1);
  }

  @Test
  void rejectsInvalidDefinitionsAndRequests() {
    assertThatThrownBy(() -> store.handler("a:state")).hasMessageContaining("is invalid");
    assertThatThrownBy(() -> store.handler("a".repeat(201))).hasMessageContaining("1 to 200");
    assertThatThrownBy(() -> store.handler("a").start()).hasMessageContaining("handles no events");
    assertThatThrownBy(() -> mail(store).on(String.class, (event, call) -> {}).start())
        .isInstanceOf(SerializationException.class);
    assertThatThrownBy(() -> mail(store).lease(Duration.ZERO)).hasMessageContaining("100 ms");
    assertThatThrownBy(() -> mail(store.withLog(log))).hasMessageContaining("original store");
    mail(store).start();
    assertThatThrownBy(() -> mail(store.keeping(Snapshots.NONE)).start())
        .hasMessageContaining("already running");
    assertThatThrownBy(() -> admin.status("male")).hasMessageContaining("[mail]");
    assertThatThrownBy(() -> admin.skip("mail", "a")).hasMessageContaining("is not stuck");
    store.close();
    assertThatThrownBy(() -> mail(store).start()).hasMessageContaining("is closed");
  }
}
