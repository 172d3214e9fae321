package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import java.util.function.UnaryOperator;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Extends every {@link EventStore} bean, so that an application that defines its own store, for
 * example to keep snapshots, still gets metrics and traces for its handlers.
 */
record EventStorePostProcessor(UnaryOperator<EventStore> extend) implements BeanPostProcessor {

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    // A test's mock has no log, and cannot be extended.
    return bean instanceof EventStore store && store.log() != null ? extend.apply(store) : bean;
  }
}
