package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.List;
import java.util.Objects;

/** Applies the stored events of a scope to a decider's state. */
record Replay<S, E>(EventSerializer events, Decider<?, S, E> decider, Scope scope) {

  /**
   * Returns the state after a stored event.
   *
   * @throws SerializationException if the event cannot be read, is erased, or is not the decider's
   */
  @SuppressWarnings("unchecked") // The decider's own cast checks the event.
  S apply(S state, RecordedEvent event) {
    List<Object> values = events.read(event);
    if (values.isEmpty() && isErased(event) && !events.skipsErased(event.type())) {
      throw new SerializationException(
          """
          %1$s was erased, so the state is unknown. Declare a replacement with \
          JsonEvents.forgotten(%2$s.class, erased -> new %2$s(...)), or, if decisions do not need \
          such events, JsonEvents.skippingForgotten(%2$s.class)\
          """
              .formatted(describe(event), event.type()));
    }
    S next = state;
    try {
      for (Object value : scope.within(event, values, events)) {
        next = decider.evolve(next, (E) value);
      }
    } catch (RuntimeException e) {
      // A process manager wraps the exceptions of its deciders.
      if (Objects.requireNonNullElse(e.getCause(), e) instanceof ClassCastException cast) {
        throw new SerializationException(
            "the decider cannot apply %s. %s".formatted(describe(event), adviceForForeignEvent()),
            cast);
      }
      throw e;
    }
    return next;
  }

  /** A scavenge also empties deleted events, which have no subject afterward. */
  private static boolean isErased(RecordedEvent event) {
    return Shredded.is(event) && SubjectMetadata.hasSubject(event);
  }

  private String adviceForForeignEvent() {
    return switch (scope) {
      case Scope.Stream _ ->
          "Let evolve accept that event, or use another stream: decide writes an event to the"
              + " stream that is named after its first tag";
      case Scope.Boundary _ ->
          "Let evolve accept that event, or select only its own with Query.types(...).tags(...)";
    };
  }

  private static String describe(RecordedEvent event) {
    return "event %s (%s) of stream %s".formatted(event.revision(), event.type(), event.stream());
  }
}
