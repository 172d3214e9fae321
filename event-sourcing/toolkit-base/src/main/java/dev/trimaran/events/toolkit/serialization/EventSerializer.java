package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Converts between an application's event objects and the events stored in the log. */
public interface EventSerializer {

  /**
   * Serializes an event.
   *
   * @throws SerializationException if the event's class is not registered
   */
  ProposedEvent write(UUID id, Object event, EventContext context);

  /**
   * Deserializes a recorded event and upcasts it, that is, converts it to the current version of
   * its type. The result normally has one element. It has several elements if an upcaster splits
   * the event, and none if the event's type has been removed.
   *
   * @throws SerializationException if the type is unknown or the data does not match the type
   */
  List<Object> read(RecordedEvent event);

  /** Returns whether {@link #read} can deserialize events of the given type. */
  boolean knows(String type);

  /**
   * Returns whether a decision may skip an erased event of a stored type, if {@link #read} returns
   * no replacement for it. Otherwise the decision fails.
   */
  default boolean skipsErased(String type) {
    return !knows(type);
  }

  /**
   * Returns the current version of a type that {@link #typesOf} names, starting at 1. The version
   * must increase whenever {@link #read} converts stored events of the type differently, because
   * the toolkit compares versions to detect outdated state that was derived from those events.
   */
  default int version(String type) {
    return 1;
  }

  /**
   * Describes the declared renames, upcasters and removals, by stored type name. The key for the
   * erased events of a type is its name after {@code $erased:}. Snapshots store these descriptions,
   * so a description must change exactly when {@link #read} converts such events differently.
   */
  default Map<String, String> conversions() {
    return Map.of();
  }

  /**
   * Returns the mapper for snapshots, and for the commands and facts of processes. A serializer
   * that wraps a {@link JsonEvents} should delegate this method.
   */
  default ValueMapper valueMapper() {
    return ValueMapper.DEFAULT;
  }

  /** Returns the context in which an event was written. */
  EventContext contextOf(RecordedEvent event);

  /** Returns the stored type names for an event class, or for all records of a sealed interface. */
  List<String> typesOf(Class<?> events);

  /**
   * Returns the stored type names of the events that can have tags. Decisions examine these events
   * for tags that were declared after the event was written.
   */
  default List<String> taggedTypes() {
    return List.of();
  }

  /**
   * Returns the version of the code that computes tags, starting at 1. After a change of the
   * version, decisions examine all events of the {@linkplain #taggedTypes tagged types} again.
   */
  default int tagVersion() {
    return 1;
  }

  /**
   * Returns the stored type names of the events that can have a {@linkplain Subject data subject}.
   * If there are any, workers do not store the messages of exceptions, which could quote personal
   * data.
   */
  default List<String> subjectTypes() {
    return List.of();
  }
}
