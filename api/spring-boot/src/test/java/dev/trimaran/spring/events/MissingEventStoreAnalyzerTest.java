package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

class MissingEventStoreAnalyzerTest {

  static class NeedsAStore {
    @Bean
    String uses(EventStore store) {
      return store.getClass().getName();
    }
  }

  private final AtomicReference<BeanFactory> beans = new AtomicReference<>();

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withInitializer(context -> beans.set(context.getBeanFactory()))
          .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
          .withUserConfiguration(NeedsAStore.class);

  /** Returns the result of the first matching analyzer, as Spring Boot does. */
  private FailureAnalysis analysis(AssertableApplicationContext context) {
    Throwable failure = Objects.requireNonNull(context.getStartupFailure());
    var arguments =
        ArgumentResolver.of(BeanFactory.class, beans.get())
            .and(Environment.class, new StandardEnvironment());
    return SpringFactoriesLoader.forDefaultResourceLocation()
        .load(FailureAnalyzer.class, arguments, (type, name, cause) -> {})
        .stream()
        .map(analyzer -> analyzer.analyze(failure))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void namesThePropertyAndTheSerializerThatAreMissing() {
    runner.run(context -> {
      FailureAnalysis analysis = analysis(context);
      assertThat(analysis.getDescription()).contains("needs a " + EventStore.class.getName());
      assertThat(analysis.getAction())
          .contains("Set trimaran.events.endpoints to the nodes of a cluster")
          .contains("such as JsonEvents.of(YourEvent.class)");
    });
  }

  @Test
  void asksOnlyForASerializerIfALogBeanExists() {
    runner
        .withBean(MemoryEventLog.class)
        .run(context -> {
          assertThat(analysis(context).getAction())
              .startsWith("Define a bean of type EventSerializer")
              .doesNotContain("trimaran.events");
        });
  }

  @Test
  void transactionalEventsNeedPostgresql() {
    var analysis =
        new MissingEventStoreAnalyzer(new DefaultListableBeanFactory())
            .analyze(new NoSuchBeanDefinitionException(TransactionalEvents.class));
    assertThat(analysis).extracting("action").asString().contains("postgresql.enabled=true");
  }
}
