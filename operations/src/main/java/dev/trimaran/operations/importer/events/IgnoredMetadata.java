package dev.trimaran.operations.importer.events;

import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.ProposedEvent;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Finds stream metadata that KurrentDB ignores as a whole. A target that applied the valid fields
 * would hide events that the source shows, and a scavenge would then erase them.
 */
final class IgnoredMetadata {

  /** The longest duration that KurrentDB can represent, in seconds. */
  private static final long MAX_SECONDS = Long.MAX_VALUE / 10_000_000;

  private static final Set<String> ACL_FIELDS = Set.of("$r", "$w", "$d", "$mr", "$mw");

  private IgnoredMetadata() {}

  /** If the event is such metadata, returns a clause that says so. */
  static Optional<String> reason(LogEvent event) {
    ProposedEvent content = event.content().getEvent();
    if (!event.stream().startsWith("$$") || content.getData().isEmpty()) {
      return Optional.empty();
    }
    JsonNode metadata = StoredJson.of(event);
    Optional<String> flaw =
        content.getContentType() != ContentType.JSON || !metadata.isObject()
            ? Optional.of("it is not a JSON object")
            : metadata.properties().stream()
                .filter(field -> !isValid(field.getKey(), field.getValue()))
                .map(field -> field.getKey() + " has an invalid value")
                .findFirst();
    return flaw.map(text -> "KurrentDB ignores this metadata, because " + text);
  }

  /** Returns whether later metadata has replaced the event in the source. */
  static boolean isReplaced(StoreClient source, LogEvent event) {
    return source.last(event.stream()).map(last -> last.revision() > event.revision()).orElse(true);
  }

  private static boolean isValid(String name, JsonNode value) {
    boolean isLong = value.isIntegralNumber() && value.canConvertToLong();
    return switch (name) {
      case "$maxCount", "$tb" -> isLong;
      case "$maxAge", "$cacheControl" ->
          isLong && -MAX_SECONDS <= value.longValue() && value.longValue() <= MAX_SECONDS;
      case "$tmp" -> value.isBoolean();
      case "$acl" ->
          value.isObject()
              && value.properties().stream()
                  .allMatch(
                      field -> ACL_FIELDS.contains(field.getKey()) && isRoles(field.getValue()));
      default -> true;
    };
  }

  private static boolean isRoles(JsonNode value) {
    return value.isString()
        || value.isArray() && value.values().stream().allMatch(JsonNode::isString);
  }
}
