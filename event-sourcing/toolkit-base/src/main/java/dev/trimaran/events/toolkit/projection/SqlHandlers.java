package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.serialization.CurrentForms;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The handlers of a {@link SqlProjection}, the form in which they receive events, and their source.
 */
record SqlHandlers(Form form, Map<String, Handler<EventValues>> byType, String text) {

  /** The handlers of a projection that is written in Java. */
  static final SqlHandlers NONE = new SqlHandlers(Form.STORED, Map.of(), "");

  enum Form {
    CURRENT,
    STORED,
    /** Permitted only while both forms are the same. */
    UNSPECIFIED
  }

  boolean usesCurrentForms() {
    return form == Form.CURRENT;
  }

  static CurrentForms currentForms(EventSerializer events) {
    if (events instanceof JsonEvents json) {
      return new CurrentForms(json);
    }
    throw new ProjectionException(
        "'-- events current' needs a projector with JsonEvents, but the serializer is a "
            + events.getClass().getName()
            + ": write '-- events stored', or write the projection in Java");
  }

  /** Returns the types to read from the log. */
  List<String> storedTypes(String projection, EventSerializer events) {
    List<String> all = new ArrayList<>();
    for (String type : byType.keySet()) {
      List<String> stored =
          usesCurrentForms() ? currentForms(events).storedTypes(type) : List.of(type);
      if (stored.isEmpty()) {
        throw new ProjectionException(
            """
            '-- on %s' would never run in projection %s, because the type was renamed or split: \
            with '-- events current', use the current type names\
            """
                .formatted(type, projection));
      }
      all.addAll(stored);
    }
    return all;
  }

  /** Returns the handled types whose stored events can differ from their current forms. */
  List<String> convertedTypes(EventSerializer events) {
    return byType.keySet().stream()
        .filter(type ->
            events instanceof JsonEvents json
                ? new CurrentForms(json).isConverted(type)
                : events.version(type) > 1)
        .toList();
  }

  /** Rejects SQL that would miss a rename or an upcaster, unless it asks for the stored form. */
  void requireForm(String projection, EventSerializer events) {
    List<String> converted = form == Form.UNSPECIFIED ? convertedTypes(events) : List.of();
    if (!converted.isEmpty()) {
      throw new ProjectionException(
          """
          projection %s would ignore the renames, upcasters and removals of %s: add the line \
          '-- events current' and rebuild it, or add '-- events stored' if its SQL converts old \
          events itself\
          """
              .formatted(projection, converted));
    }
  }

  /** Returns whether these handlers receive events that the serializer has converted. */
  boolean dependsOnConversions(EventSerializer events) {
    return usesCurrentForms() && !convertedTypes(events).isEmpty();
  }

  /**
   * Rejects a serializer that knows none of the types, such as the CLI's, if the tables were filled
   * with converted events. The same file would otherwise silently omit the events with old names.
   */
  void requireConversions(
      String projection, EventSerializer events, List<CheckpointDetails.Row> checkpoints) {
    if (usesCurrentForms()
        && checkpoints.stream().anyMatch(CheckpointDetails.Row::isConverted)
        && !dependsOnConversions(events)
        && byType.keySet().stream().noneMatch(events::knows)) {
      throw new ProjectionException(
          """
          the tables of projection %s depend on an application's renames or upcasters, which this \
          program does not have: run or rebuild the projection in that application. To retry or \
          skip with the CLI, give the projection's name instead of its file\
          """
              .formatted(projection));
    }
  }
}
