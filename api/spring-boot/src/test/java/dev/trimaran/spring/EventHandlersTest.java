package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.B3Propagation;
import brave.propagation.Propagation;
import brave.propagation.TraceContext;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.HandlerAdmin;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.ProcessListener;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.context.ApplicationContext;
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
          assertThat(HandlerAdmin.of(log).status("mail").leased()).isFalse();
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
    assertThat(HandlerAdmin.of(log).status("own").leased()).isFalse();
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
                      && !HandlerAdmin.of(log).status("mail").stuck().isEmpty());
          assertThat(HandlerAdmin.of(log).status("mail").stuck().getFirst().reason())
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
    assertThat(HandlerAdmin.of(log).list()).isEmpty();
    Applications.runner()
        .withBean(Recent.class)
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("define a JsonEvents bean"));
  }
}
