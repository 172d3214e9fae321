package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.json.ExactTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads events as JSON with their current names and fields, for SQL projections. The conversions
 * are those of {@link JsonEvents#read}, but a type does not need a class.
 *
 * @hidden for the toolkit's own packages
 */
public final class CurrentForms {

  /**
   * An event after all conversions.
   *
   * @param value the event as {@link JsonEvents#read} returns it, or null if its type has no class
   */
  public record Form(String type, JsonNode data, @Nullable Object value) {}

  private final JsonEvents events;
  private final Upcasters upcasters;
  private final JsonMapper mapper;

  public CurrentForms(JsonEvents events) {
    this.events = events;
    this.upcasters = events.upcasters();
    this.mapper = events.valueMapper().writer();
  }

  /**
   * Returns the stored types whose events can become events of a type. The list is empty if the
   * name is obsolete, because the type was renamed, or was split into other types and has no class.
   */
  public List<String> storedTypes(String type) {
    boolean isObsolete =
        !upcasters.currentName(type).equals(type)
            || (upcasters.isSplitIntoOthers(type) && events.types().classOf(type) == null);
    return isObsolete ? List.of() : upcasters.sourceTypes(type);
  }

  /** Returns whether a rename, an upcaster or a removal affects the events of a type. */
  public boolean isConverted(String type) {
    return upcasters.knows(type) || !storedTypes(type).equals(List.of(type));
  }

  /**
   * Converts an event. The result has several elements after a split, and none if the type was
   * removed or the event was erased without a replacement.
   *
   * @throws SerializationException if the event is too new, or does not match its class
   */
  public List<Form> read(RecordedEvent event) {
    String type = upcasters.currentName(event.type());
    if (upcasters.isRemoved(type) || Shredded.is(event)) {
      return events.read(event).stream()
          .map(value -> form(type, mapper.nullNode(), value))
          .toList();
    }
    int version = EventMetadata.version(mapper, event.event().metadata());
    requireKnown(event, type, version);
    JsonNode data = ExactTree.parse(mapper, event.event().data());
    if (version == upcasters.version(type)) {
      return List.of(form(type, data, hasClass(type) ? events.read(event).getFirst() : null));
    }
    if (!(data instanceof ObjectNode fields)) {
      throw new SerializationException(JsonEvents.location(event) + " is not a JSON object");
    }
    List<Form> forms = new ArrayList<>();
    for (VersionedEvent each : upcasters.upcast(new VersionedEvent(type, version, fields))) {
      Object value = hasClass(each.type()) ? events.upcast(event, each).getFirst() : null;
      forms.add(form(each.type(), reparse(each.data()), value));
    }
    return forms;
  }

  private void requireKnown(RecordedEvent event, String type, int version) {
    if (version > upcasters.version(type)) {
      throw new SerializationException(
          String.format(
              Locale.ROOT,
              "%s is a %s of version %d, but the latest known version is %d: read it in an"
                  + " application whose JsonEvents has the upcaster",
              JsonEvents.location(event),
              type,
              version,
              upcasters.version(type)));
    }
  }

  private boolean hasClass(String type) {
    return events.types().classOf(type) != null;
  }

  /** The class's fields take precedence, because its defaults and aliases convert events too. */
  private Form form(String type, JsonNode data, @Nullable Object value) {
    return new Form(type, value == null ? data : overlay(data, reparse(value)), value);
  }

  private static JsonNode overlay(JsonNode stored, JsonNode written) {
    if (!(stored instanceof ObjectNode fields) || !written.isObject()) {
      return written;
    }
    written.forEachEntry((name, field) -> fields.set(name, overlay(fields.path(name), field)));
    return fields;
  }

  /** An upcaster's results can share nodes, and can contain Java objects. */
  private JsonNode reparse(Object value) {
    return ExactTree.parse(mapper, mapper.writeValueAsBytes(value));
  }

  /** Returns the type names of the registered classes. */
  public List<String> types() {
    return List.copyOf(events.types().names());
  }

  /** Returns the current name of a stored type. */
  public String name(String stored) {
    return events.upcasters().currentName(stored);
  }
}
