package dev.trimaran.spring.events;

import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * A Spring condition that matches if the {@code trimaran.events.*} properties configure an event
 * store.
 */
final class OnEventLogProperties extends SpringBootCondition {

  private static final ConditionMessage.Builder MESSAGE =
      ConditionMessage.forCondition("Trimaran event store");

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    Binder binder = Binder.get(context.getEnvironment());
    if (binder.bind("trimaran.events.endpoints", Bindable.listOf(String.class)).isBound()
        || binder.bind("trimaran.events.directory", Bindable.of(String.class)).isBound()
        || binder.bind("trimaran.events.in-memory", Boolean.class).orElse(false)) {
      return ConditionOutcome.match(MESSAGE.because("an event store is configured"));
    }
    return ConditionOutcome.noMatch(
        MESSAGE.because("neither trimaran.events.endpoints nor trimaran.events.directory is set"));
  }

  /**
   * Matches if no property suggests that the user wants a durable store, so that a test can fall
   * back to an in-memory store. If credentials, TLS or {@code in-memory=false} are set without
   * endpoints, the configuration is incomplete, and the fallback would hide that mistake.
   */
  static final class None extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      if (TemporaryEvents.areUnneeded(context)) {
        return ConditionOutcome.noMatch(MESSAGE.because("the application defines an EventStore"));
      }
      Binder binder = Binder.get(context.getEnvironment());
      return Stream.of(
              "username",
              "password",
              "tls",
              "tls-ca",
              "tls-cert",
              "tls-key",
              "tls-crl",
              "ssl.bundle",
              "in-memory")
          .map(name -> "trimaran.events." + name)
          .filter(name -> binder.bind(name, String.class).isBound())
          .findFirst()
          .map(name -> ConditionOutcome.noMatch(MESSAGE.because(name + " is set")))
          .orElse(ConditionOutcome.match(MESSAGE.because("no property asks for a durable store")));
    }
  }
}
