package dev.trimaran.spring.events;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Spring's AOT processing evaluates conditions at build time, so each log checks the properties
 * again.
 */
final class BuildTimeChoice {
  private BuildTimeChoice() {}

  /** Fails if one of the properties under {@code trimaran.events} selects another log. */
  static void check(Environment environment, String chosen, String... properties) {
    Binder binder = Binder.get(environment);
    if (binder.bind("trimaran.events.in-memory", Boolean.class).orElse(false)) {
      return;
    }
    if (binder.bind("trimaran.events.postgresql.enabled", Boolean.class).orElse(false)) {
      throw conflict("trimaran.events.postgresql.enabled", chosen);
    }
    for (String name : properties) {
      if (binder.bind("trimaran.events." + name, Bindable.listOf(String.class)).isBound()) {
        throw conflict("trimaran.events." + name, chosen);
      }
    }
  }

  static IllegalStateException conflict(String property, String chosen) {
    return new IllegalStateException(
        "%s is set, but the application was built to keep its events %s: with Spring's AOT"
                .formatted(property, chosen)
            + " processing, select the event store at build time too");
  }
}
