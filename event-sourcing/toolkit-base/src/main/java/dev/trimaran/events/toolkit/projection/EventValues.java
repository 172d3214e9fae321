package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Looks up the fields of an event by name, to bind them to SQL parameters. */
final class EventValues {

  private static final String METADATA = "$metadata.";
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private final RecordedEvent event;
  private final String type;
  private final JsonNode data;

  /** Uses the event as it is stored. */
  EventValues(RecordedEvent event) {
    this(event, event.type(), MAPPER.readTree(event.event().data()));
  }

  EventValues(RecordedEvent event, String type, JsonNode data) {
    this.event = event;
    this.type = type;
    this.data = data;
  }

  /** Returns the value with the given name, or null if the event has no such field. */
  @Nullable Object get(String name) {
    if (name.startsWith(METADATA)) {
      return Metadata.of(event).get(name.substring(METADATA.length())).orElse(null);
    }
    return switch (name) {
      case "$stream" -> event.stream();
      case "$revision" -> event.revision();
      case "$position" -> event.position();
      case "$id" -> event.id().toString();
      case "$type" -> type;
      case "$created" -> event.created().toString();
      default -> value(data.at("/" + name.replace('.', '/')));
    };
  }

  private static @Nullable Object value(JsonNode node) {
    if (node.isMissingNode() || node.isNull()) {
      return null;
    }
    if (node.isString()) {
      return node.stringValue();
    }
    if (node.isBoolean()) {
      return node.booleanValue();
    }
    if (node.isNumber()) {
      return node.isIntegralNumber() && node.canConvertToLong()
          ? node.longValue()
          : node.decimalValue();
    }
    return node.toString(); // an object or a list, as JSON
  }
}
