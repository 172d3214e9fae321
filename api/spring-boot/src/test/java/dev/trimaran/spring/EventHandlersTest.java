package dev.trimaran.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.B3Propagation;
import brave.propagation.Propagation;
import brave.propagation.TraceContext;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.events.EventHandler;
import dev.trimaran.spring.events.RunningHandlers;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.brave.bridge.W3CPropagation;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;

/** Annotated handlers, their meters and their traces. */
@Tag("slow")
class EventHandlersTest {
  sealed interface Event {}

  record Placed(String order) implements Event {}

  record Paid(String order) implements Event {}

  private final EventLog log = new MemoryEventLog();
  private final EventStore store = EventStore.over(log, JsonEvents.of(Event.class));
  private final ApplicationContextRunner runner =
      Applications.runner()
          .withPropertyValues("name=mail")
          .withBean(EventLog.class, () -> log, bean -> bean.setDestroyMethodName(""))
          .withBean(JsonEvents.class, () -> JsonEvents.of(Event.class));

  static class Mail {
    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile boolean down = true;

    @EventHandler("${name}")
    void any(Event event, HandlerCall call) {
      calls.add(call.stream() + "@" + call.recorded().revision());
    }

    @Order(1)
    @EventHandler("mail")
    void paid(Paid paid) throws IOException {
      if (down && paid.order().equals("bad")) {
        throw new IOException("the mail server is down");
      }
      calls.add("paid");
    }
  }

  abstract static class Recorder<E> {
    final List<E> events = new CopyOnWriteArrayList<>();

    @EventHandler(value = "recent", fromNow = true)
    void add(E event) {
      events.add(event);
    }
  }

  static class Recent extends Recorder<Placed> {}

  private void append(String stream, Event... events) {
    store.append(stream, ExpectedRevision.ANY, List.of(events));
  }

  private void await(ApplicationContext context, String handler, String stream)
      throws InterruptedException {
    long last = log.read(Read.stream(stream)).events().getLast().position();
    assertThat(context.getBean(RunningHandlers.class).get(handler).await(last, Await.TIMEOUT))
        .isTrue();
  }

  @Test
  void methodsOfALazyBeanRunInOrderAndContinueAfterARestart() {
    append("a", new Placed("a"), new Paid("a"));
    runner
        .withBean(Mail.class)
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(context -> {
          await(context, "mail", "a");
          context.stop();
          assertThat(WorkerAdmin.handlers(log).status("mail").leased()).isFalse();
          append("b", new Placed("b"));
          context.start();
          await(context, "mail", "b");
          assertThat(context.getBean(Mail.class).calls)
              .containsExactly("a@0", "paid", "a@1", "b@0");
        });
  }

  @Test
  void anInheritedMethodStartsFromNowAndABuilderBeanFromTheBeginning() {
    append("a", new Placed("old"));
    List<String> all = new CopyOnWriteArrayList<>();
    runner
        .withBean(Recent.class)
        .withBean(
            HandlerBuilder.class,
            () -> store.handler("all").on(Placed.class, (event, call) -> all.add(event.order())))
        .run(context -> {
          append("a", new Paid("old"), new Placed("new"));
          await(context, "recent", "a");
          await(context, "all", "a");
          assertThat(context.getBean(Recent.class).events).containsExactly(new Placed("new"));
          assertThat(all).containsExactly("old", "new");
        });
  }

  @Test
  void shutdownClosesAHandlerThatTheApplicationStarted() {
    runner.run(context -> {
      var handler =
          context
              .getBean(EventStore.class)
              .handler("own")
              .on(Paid.class, (event, call) -> {})
              .start();
      Await.until("the lease", handler::isActive);
    });
    assertThat(WorkerAdmin.handlers(log).status("own").leased()).isFalse();
  }

  @Test
  void metersReportAStuckStreamOfTheApplicationsOwnStore() {
    var meters = new SimpleMeterRegistry();
    runner
        .withBean(Mail.class)
        .withBean(MeterRegistry.class, () -> meters)
        .withBean(EventStore.class, () -> store)
        .run(context -> {
          assertThat(context.getBean(ProcessListener.class))
              .isSameAs(context.getBean("processMeters"));
          append("bad", new Paid("bad"));
          Await.until(
              "a stuck stream",
              () ->
                  gauge(meters, "stuck") == 1
                      && !WorkerAdmin.handlers(log).status("mail").stuck().isEmpty());
          assertThat(WorkerAdmin.handlers(log).status("mail").stuck().getFirst().reason())
              .contains("the mail server is down");
          assertThat(meters.get("trimaran.handler.failures").counter().count()).isPositive();
          context.getBean(Mail.class).down = false;
          Await.until(
              "recovery", () -> gauge(meters, "stuck") == 0 && gauge(meters, "behind") == 0);
          assertThat(meters.find("trimaran.process.events").counter()).isNull();
        });
  }

  private static double gauge(MeterRegistry meters, String name) {
    var gauge = meters.find("trimaran.handler." + name).tag("handler", "mail").gauge();
    return gauge == null ? Double.NaN : gauge.value();
  }

  record Payments(EventStore store) {
    @EventHandler("pay")
    void pay(Placed placed) {
      store.append("payment", ExpectedRevision.ANY, List.of(new Paid(placed.order())));
    }

    @EventHandler("receipt")
    void receipt(Paid paid) {}
  }

  @Test
  void aTracePassesThroughTheLogToAnotherApplicationAndItsCommands() {
    for (Propagation.Factory format : List.of(new W3CPropagation(), B3Propagation.FACTORY)) {
      List<MutableSpan> spans = new CopyOnWriteArrayList<>();
      traced(format, spans)
          .run(context ->
              Observation.createNotStarted("request", context.getBean(ObservationRegistry.class))
                  .observe(() ->
                      EventContext.NONE
                          .withCorrelationId("checkout")
                          .call(() ->
                              context
                                  .getBean(EventStore.class)
                                  .append("a", ExpectedRevision.ANY, List.of(new Placed("a"))))));
      traced(format, spans)
          .withBean(Payments.class)
          .run(context -> {
            await(context, "pay", "a");
            await(context, "receipt", "payment");
          });
      MutableSpan parent = spans.getFirst();
      for (String handler : List.of("pay", "receipt")) {
        MutableSpan span =
            spans.stream()
                .filter(each -> handler.equals(each.tag("handler")))
                .findAny()
                .orElseThrow();
        assertThat(span.traceId()).isEqualTo(parent.traceId());
        assertThat(span.parentId()).isEqualTo(parent.id());
        assertThat(span.tag("correlation.id")).isEqualTo("checkout");
        parent = span;
      }
    }
  }

  record Pay(String order) {}

  static class Receipts {
    @EventHandler("receipt")
    void receipt(Paid paid) {}
  }

  /** Pays each order after a day. The command fails while the bank is down. */
  private static ProcessDefinition<Integer, Placed> billing(AtomicBoolean isBankDown) {
    Decider<Input<Placed>, Integer, Action> process =
        Decider.of(
            0,
            (input, state) ->
                List.of(
                    input instanceof Input.Expired<Placed>(String order, var deadline)
                        ? new Action.Send("payment", new Pay(order))
                        : new Action.Remind("due", Duration.ofDays(1))),
            (state, action) -> state);
    Decider<Pay, Integer, Event> bank =
        Decider.of(
            0,
            (pay, state) -> {
              if (isBankDown.get()) {
                throw new AssertionError("the bank is down");
              }
              return List.of(new Paid(pay.order()));
            },
            (state, event) -> state);
    return ProcessDefinition.of("billing", process)
        .follows(Placed.class, Placed::order)
        .commands(Pay.class, bank);
  }

  @Test
  void aTracePassesThroughAProcessItsDeadlineAndItsRetry() {
    List<MutableSpan> spans = new CopyOnWriteArrayList<>();
    var clock = new ManualClock(Instant.now());
    var isBankDown = new AtomicBoolean(true);
    traced(new W3CPropagation(), spans)
        .withBean(Receipts.class)
        .run(context -> {
          EventStore bean = context.getBean(EventStore.class);
          Observation.createNotStarted("request", context.getBean(ObservationRegistry.class))
              .observe(() -> bean.append("a", ExpectedRevision.ANY, List.of(new Placed("a"))));
          clock.advance(Duration.ofDays(2));
          try (var worker = bean.worker(billing(isBankDown), clock)) {
            while (worker.runOnce(Duration.ZERO)) {}
            isBankDown.set(false);
            assertThat(worker.retry("a")).isTrue();
          }
          await(context, "receipt", "payment");
        });
    MutableSpan request = spans.getFirst();
    assertThat(spans).allMatch(span -> span.traceId().equals(request.traceId()));
    List<MutableSpan> calls = tagged(spans, "process", "billing");
    assertThat(calls).allMatch(span -> request.id().equals(span.parentId()));
    assertThat(calls).map(span -> span.tag("type")).startsWith("Placed", "deadline", "retry");
    assertThat(calls.get(1).error()).hasMessage("the bank is down");
    assertThat(tagged(spans, "handler", "receipt"))
        .map(MutableSpan::parentId)
        .containsExactly(calls.get(2).id());
  }

  @Test
  void aBatchOfAProjectionRunsInASpanThatRecordsAFailedEvent() {
    List<MutableSpan> spans = new CopyOnWriteArrayList<>();
    List<String> current = new CopyOnWriteArrayList<>();
    traced(new W3CPropagation(), spans)
        .withBean(
            DataSource.class,
            () -> new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"))
        .run(context -> {
          Tracer tracer = context.getBean(Tracer.class);
          Projection orders =
              Projection.named("orders")
                  .on(
                      Placed.class,
                      (e, db) ->
                          current.add(requireNonNull(tracer.currentSpan()).context().spanId()))
                  .on(Paid.class, (e, db) -> db.update("no SQL"));
          try (var running = context.getBean(Projector.class).inline(orders)) {
            ToLongFunction<Event> append =
                event ->
                    ((AppendResult.Written) store.append("a", ExpectedRevision.ANY, List.of(event)))
                        .position();
            assertThat(running.await(append.applyAsLong(new Placed("a")), Await.TIMEOUT)).isTrue();
            assertThat(running.await(append.applyAsLong(new Paid("a")), Await.TIMEOUT)).isFalse();
            assertThat(running.failure()).get().asString().contains("no SQL");
          }
        });
    List<MutableSpan> batches = tagged(spans, "projection", "orders");
    assertThat(batches).map(span -> span.error() != null).containsExactly(false, true);
    assertThat(current).containsExactly(batches.getFirst().id());
  }

  private static List<MutableSpan> tagged(List<MutableSpan> spans, String tag, String value) {
    return spans.stream().filter(span -> value.equals(span.tag(tag))).toList();
  }

  private ApplicationContextRunner traced(Propagation.Factory format, List<MutableSpan> spans) {
    var collector =
        new SpanHandler() {
          @Override
          public boolean end(TraceContext context, MutableSpan span, Cause cause) {
            return spans.add(span);
          }
        };
    Tracing brave =
        Tracing.newBuilder()
            .propagationFactory(format)
            .supportsJoin(false)
            .addSpanHandler(collector)
            .build();
    var tracer =
        new BraveTracer(brave.tracer(), new BraveCurrentTraceContext(brave.currentTraceContext()));
    var registry = ObservationRegistry.create();
    registry
        .observationConfig()
        .observationHandler(
            new ObservationHandler.FirstMatchingCompositeObservationHandler(
                new PropagatingReceiverTracingObservationHandler<>(
                    tracer, new BravePropagator(brave)),
                new DefaultTracingObservationHandler(tracer)));
    return runner
        .withBean(Tracing.class, () -> brave)
        .withBean(Tracer.class, () -> tracer)
        .withBean(ObservationRegistry.class, () -> registry);
  }

  static class NoEvent {
    @EventHandler("x")
    void on() {}
  }

  static class UnknownEvent {
    @EventHandler("x")
    void on(String event) {}
  }

  static class Result {
    @EventHandler("x")
    CompletableFuture<Paid> on(Paid event) {
      return new CompletableFuture<>();
    }
  }

  static class Asynchronous {
    @Async
    @EventHandler("x")
    void on(Paid event) {}
  }

  static class BadName {
    @EventHandler("a b")
    void on(Paid event) {}
  }

  static class FinalInProxy {
    @CacheEvict("a")
    @EventHandler("x")
    public final void on(Paid event) {}
  }

  @Scope("prototype")
  static class Prototype {
    @EventHandler("x")
    void on(Paid event) {}
  }

  static class TwoStarts extends Recent {
    @EventHandler("recent")
    void on(Paid event) {}
  }

  static class BothStarts {
    @EventHandler(value = "x", fromNow = true, fromStart = true)
    void on(Paid event) {}
  }

  @Test
  void aNewHandlerReceivesOldEventsOnlyFromTheStart() {
    var clock = new ManualClock(Instant.EPOCH);
    var old = new MemoryEventLog(clock);
    var earlier = EventStore.over(old, JsonEvents.of(Event.class));
    earlier.handler("former").on(Paid.class, (event, call) -> {}).start().close();
    earlier.append("a", ExpectedRevision.ANY, List.of(new Paid("a")));
    clock.advance(Duration.ofDays(2));
    var application =
        Applications.runner()
            .withPropertyValues("name=mail")
            .withBean(EventLog.class, () -> old, bean -> bean.setDestroyMethodName(""))
            .withBean(JsonEvents.class, () -> JsonEvents.of(Event.class));
    application
        .withBean(Mail.class)
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("fromStart = true"));
    application
        .withBean(Invoices.class)
        .run(context -> Await.until("a call", () -> context.getBean(Invoices.class).isCalled));
  }

  static class Invoices implements Runnable {
    volatile boolean isCalled;

    @EventHandler(value = "invoices", fromStart = true)
    void on(Paid event) {
      isCalled = true;
    }

    @Override
    public void run() {}
  }

  static class BehindInterfaces {
    @Bean
    Runnable invoices() {
      return new Invoices();
    }

    @Bean
    AutoCloseable unused() {
      throw new AssertionError("a bean without handlers stays lazy");
    }

    @Bean
    HandlerWorker own(EventStore store) {
      return store.handler("own").on(Paid.class, (event, call) -> {}).start();
    }
  }

  @Test
  void aLazyHandlerBehindAnInterfaceRunsOrFails() {
    append("a", new Paid("a"));
    runner
        .withUserConfiguration(BehindInterfaces.class)
        .withBean("hidden", Object.class, Recent::new)
        .withBean("plain", Object.class, Object::new)
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(context -> {
          await(context, "invoices", "a");
          assertThat(WorkerAdmin.handlers(log).list()).hasSize(2);
          assertThat(context.getBean("plain")).isNotNull();
          assertThatThrownBy(() -> context.getBean("hidden"))
              .hasMessageContainingAll("'hidden'", Recent.class.getName(), "@Lazy(false)");
        });
  }

  @Test
  void aProcessWithoutAStoreFailsStartup() {
    Decider<Input<Event>, Integer, Action> idle =
        Decider.of(0, (input, state) -> List.of(), (state, action) -> state);
    Applications.runner()
        .withBean(ProcessDefinition.class, () -> ProcessDefinition.of("idle", idle))
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("start the processes [idle]"));
  }

  @Test
  void anInvalidMethodFailsStartupBeforeAnyHandlerStarts() {
    Map.of(
            NoEvent.class,
            "its parameters must be",
            UnknownEvent.class,
            "String",
            Result.class,
            "return void",
            Asynchronous.class,
            "remove @Async",
            BadName.class,
            "a b",
            FinalInProxy.class,
            "bypass",
            Prototype.class,
            "not a singleton",
            BothStarts.class,
            "remove one",
            TwoStarts.class,
            "fromNow differs")
        .forEach((type, problem) ->
            runner
                .withUserConfiguration(Mail.class, type)
                .run(context ->
                    assertThat(context)
                        .getFailure()
                        .cause()
                        .hasMessageContainingAll(type.getName() + ".on", problem)));
    assertThat(WorkerAdmin.handlers(log).list()).isEmpty();
    Applications.runner()
        .withBean(Recent.class)
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("define a JsonEvents bean"));
  }
}
