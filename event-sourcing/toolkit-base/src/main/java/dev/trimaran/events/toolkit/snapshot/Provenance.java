package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The record in a snapshot's metadata of how the state was built. It has no personal data, and
 * survives an erasure.
 *
 * @param from the revision of the first event in the state
 * @param revision the revision of the last event in the state
 * @param position the position of that event, for the scavenge of PostgreSQL
 * @param conversions the conversion of each stored type in the state, or an empty text for none
 * @param anyType whether the state may also include other types, to which no conversion applied
 * @param versions the current versions of event types, if above 1
 * @param archives the keys under which replaced snapshots of the stream were preserved
 * @param exact whether the writer compared all fields and the order of all collections, which
 *     releases before 0.9.0 did not
 */
record Provenance(
    long from,
    long revision,
    long position,
    Map<String, String> conversions,
    boolean anyType,
    Map<String, Integer> versions,
    Set<String> archives,
    boolean exact) {

  static final String FIELD = "snapshot";
  private static final String ERASED = "$erased:";

  Provenance {
    conversions = new TreeMap<>(conversions);
    versions = new TreeMap<>(versions);
    archives = new TreeSet<>(archives);
  }

  /** Returns the record of a snapshot, or null if a release before 0.6.0 wrote the snapshot. */
  static @Nullable Provenance of(RecordedEvent snapshot) {
    JsonNode stored = StreamMetadata.parse(snapshot.event().metadata()).path(FIELD);
    try {
      return stored.isObject() ? PlainJson.MAPPER.treeToValue(stored, Provenance.class) : null;
    } catch (JacksonException e) {
      return null;
    }
  }

  /** Returns an event's key in {@link EventSerializer#conversions}. */
  static String typeOf(RecordedEvent event) {
    return Shredded.is(event) ? ERASED + event.type() : event.type();
  }

  static String conversion(EventSerializer events, String type) {
    String declared = events.conversions().get(type);
    if (declared != null) {
      return declared;
    }
    if (type.startsWith(ERASED)) {
      return events.skipsErased(type.substring(ERASED.length())) ? "" : "undeclared";
    }
    if (!events.knows(type)) {
      return "unknown"; // The state lacks these events, which a later version may read.
    }
    return events.version(type) == 1 ? "" : type + " v" + events.version(type);
  }

  static Map<String, Integer> versions(EventSerializer events, Set<String> applied) {
    Set<String> types = new HashSet<>(applied);
    types.addAll(events.conversions().keySet());
    Map<String, Integer> versions = new HashMap<>();
    for (String type : types) {
      if (events.knows(type) && events.version(type) > 1) {
        versions.put(type, events.version(type));
      }
    }
    return versions;
  }

  /** Returns the types in the state that a serializer converts differently. */
  Set<String> differences(EventSerializer events) {
    Set<String> types = new TreeSet<>(conversions.keySet());
    if (anyType) {
      types.addAll(events.conversions().keySet());
    }
    types.removeIf(type -> conversion(events, type).equals(conversions.getOrDefault(type, "")));
    return types;
  }
}
