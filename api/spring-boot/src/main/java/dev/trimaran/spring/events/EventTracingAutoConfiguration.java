package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.context.MetadataSource;
import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.projection.Projector;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/**
 * Passes a command's trace and the application's metadata to the workers that follow its events.
 */
@AutoConfiguration(
    afterName =
        "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration")
@ConditionalOnClass(EventStore.class)
class EventTracingAutoConfiguration {

  @Bean(autowireCandidate = false)
  @ConditionalOnBean(ObservationRegistry.class)
  HandlerListener trimaranHandlerObservations(ObservationRegistry registry) {
    return new HandlerObservations(registry);
  }

  @Bean
  @ConditionalOnBean(ObservationRegistry.class)
  static EventStorePostProcessor trimaranProcessObservations(
      ObjectProvider<ObservationRegistry> registry) {
    return new EventStorePostProcessor(store ->
        store
            .reportingTo(new WorkerObservations.Processes(registry.getObject()))
            .reportingJobsTo(new WorkerObservations.Jobs(registry.getObject())));
  }

  @Bean
  @ConditionalOnBean(ObservationRegistry.class)
  static BeanPostProcessor trimaranProjectionObservations(
      ObjectProvider<ObservationRegistry> registry) {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof Projector projector
            ? projector.reportingTo(new WorkerObservations.Projections(registry.getObject()))
            : bean;
      }
    };
  }

  @Bean
  @ConditionalOnBean(MetadataSource.class)
  static EventStorePostProcessor trimaranEventMetadata(ObjectProvider<MetadataSource> beans) {
    // A source may depend on the store, so the first write looks the sources up.
    var sources = SingletonSupplier.of(() -> beans.orderedStream().toList());
    return new EventStorePostProcessor(
        store -> store.withMetadata(() -> combined(sources.obtain())));
  }

  /** The first source takes precedence, as is usual for ordered beans. */
  private static Metadata combined(List<MetadataSource> sources) {
    Metadata all = Metadata.NONE;
    for (MetadataSource source : sources.reversed()) {
      for (var entry : source.metadata().asMap().entrySet()) {
        all = all.with(entry.getKey(), entry.getValue());
      }
    }
    return all;
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Tracer.class)
  static class Writing {
    private static final int TRACE_ID_DIGITS = 32;

    @Bean
    static EventStorePostProcessor trimaranEventTracing(ObjectProvider<Tracer> tracers) {
      return new EventStorePostProcessor(store -> {
        Tracer tracer = tracers.getIfUnique();
        return tracer == null ? store : store.withContext(context -> withSpan(context, tracer));
      });
    }

    private static EventContext withSpan(EventContext context, Tracer tracer) {
      Span current = tracer.currentSpan();
      if (current == null) {
        return context;
      }
      TraceContext span = current.context();
      String trace =
          "0".repeat(Math.max(0, TRACE_ID_DIGITS - span.traceId().length())) + span.traceId();
      if (context.traceParent().filter(parent -> !parent.contains(trace)).isPresent()) {
        // The application has selected another trace with EventContext.withTraceParent.
        return context;
      }
      String flags = Boolean.TRUE.equals(span.sampled()) ? "01" : "00";
      return context.withTraceParent(String.join("-", "00", trace, span.spanId(), flags));
    }
  }
}
