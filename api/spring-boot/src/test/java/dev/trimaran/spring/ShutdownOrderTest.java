package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Lazy;

@Tag("slow")
class ShutdownOrderTest {
  record Paid(String order) {}

  /** Also makes every bean disposable, as the post-processors of some libraries do. */
  record Recorder(List<String> destroyed) implements DestructionAwareBeanPostProcessor {
    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
      destroyed.add(name);
    }
  }

  private final List<String> destroyed = new ArrayList<>();
  private final ApplicationContextRunner local =
      Applications.runner()
          .withBean(Recorder.class, () -> new Recorder(destroyed))
          .withBean("first", Object.class, Object::new, bean -> bean.setLazyInit(false))
          .withBean(JsonEvents.class, () -> JsonEvents.of(Paid.class));
  private final ApplicationContextRunner remote =
      local.withPropertyValues("trimaran.cluster.uri=" + Applications.unusedUri());

  @Test
  void closesTheMemberLast() {
    local.withPropertyValues("trimaran.cluster.uri=embedded").run(context -> {});
    assertThat(destroyed)
        .containsSubsequence("first", "eventLog", "cacheManager", "trimaran", "trimaranMember");
  }

  @Test
  void closesTheLocalCacheAndTheLogAfterTheApplicationAlsoAfterARestart() {
    local.run(context -> {
      context.stop();
      context.start();
    });
    assertThat(destroyed)
        .containsSubsequence("eventStore", "first", "memoryEventLog", "cacheManager");
  }

  @Test
  void keepsTheOrderIfStartupFails() {
    SmartInitializingSingleton failing =
        () -> {
          throw new IllegalStateException("planted");
        };
    remote
        .withBean(SmartInitializingSingleton.class, () -> failing)
        .run(context -> assertThat(context).hasFailed());
    assertThat(destroyed).containsSubsequence("first", "eventLog", "cacheManager", "trimaran");
  }

  @Lazy(false)
  record LateUser(ObjectProvider<Trimaran> client, Recorder recorder) implements DisposableBean {
    @Override
    public void destroy() {
      client.getObject();
      recorder.destroyed().add("found the client");
    }
  }

  @Test
  void findsAnUnusedClientAtShutdownWithLazyInitialization() {
    remote
        .withPropertyValues("trimaran.cache.distributed=false", "trimaran.events.in-memory=true")
        .withBean(LazyInitializationBeanFactoryPostProcessor.class)
        .withBean(LateUser.class)
        .run(context -> {});
    assertThat(destroyed)
        .containsSubsequence("found the client", "first", "cacheManager", "trimaran");
  }
}
