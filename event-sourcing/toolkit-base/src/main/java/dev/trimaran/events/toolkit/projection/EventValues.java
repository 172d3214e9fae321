package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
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

  /** Returns the values of a statement's parameters, with null for each missing field. */
  @Nullable Object[] get(List<String> names) {
    return names.stream().map(name -> get(name, names)).toArray();
  }

  private @Nullable Object get(String name, List<String> all) {
    if (name.startsWith(METADATA)) {
      return Metadata.of(event).get(name.substring(METADATA.length())).orElse(null);
    }
    return switch (name) {
      case "$stream" -> event.stream();
      case "$revision" -> event.revision();
      case "$position" -> event.position();
      case "$id" -> event.id().toString();
      case "$subject" ->
          type.equals(ErasureNotices.TYPE)
              ? ErasureNotices.subjectOf(event)
              : value(StreamMetadata.parse(event.event().metadata()).path(SubjectMetadata.SUBJECT));
      case "$type" -> type;
      case "$created" -> event.created().toString();
      default -> {
        JsonNode field = data.at("/" + name.replace('.', '/'));
        if (field.isMissingNode()) {
          rejectMisspelling(name, all);
        }
        yield value(field);
      }
    };
  }

  private void rejectMisspelling(String name, List<String> all) {
    String parent = name.substring(0, name.lastIndexOf('.') + 1);
    String last = name.substring(parent.length());
    JsonNode owner = data.at(JsonPointer.compile("/" + name.replace('.', '/')).head());
    for (String field : owner.propertyNames()) {
      if (UnmatchedRules.isMisspelledField(last, field) && !all.contains(parent + field)) {
        throw new ProjectionException(
            """
            :%1$s would be NULL, because this %2$s has no such field: write :%3$s. If other events \
            have that field, use both names in the statement, as in COALESCE(:%1$s, :%3$s)\
            """
                .formatted(name, type, parent + field));
      }
    }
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
