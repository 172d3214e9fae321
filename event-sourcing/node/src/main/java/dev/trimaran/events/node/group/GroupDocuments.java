package dev.trimaran.events.node.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.group.ConsumerStrategy;
import dev.trimaran.events.core.group.GroupCheckpoint;
import dev.trimaran.events.core.group.GroupSettings;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the JSON documents that consumer groups store in their streams. */
final class GroupDocuments {

  /** The length of the JSON that {@link #retries} produces when there are no retry counts. */
  private static final int DOCUMENT_OVERHEAD = 14;

  /** The maximum length of one retry count in JSON, including punctuation but excluding its key. */
  private static final int ENTRY_OVERHEAD = 14;

  /** An event with a longer correlation ID is routed by its stream. */
  private static final int MAX_CORRELATION_LENGTH = 65_536;

  private static final JsonFactory METADATA =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(MAX_CORRELATION_LENGTH).build())
          .build();

  private GroupDocuments() {}

  // ---- the settings of all groups

  static byte[] configuration(Collection<GroupDefinition> definitions) {
    ObjectNode document = JsonMapper.shared().createObjectNode().put("version", 1);
    ArrayNode entries = document.putArray("entries");
    for (GroupDefinition definition : definitions) {
      write(definition, entries.addObject());
    }
    return bytes(document);
  }

  private static void write(GroupDefinition definition, ObjectNode entry) {
    GroupSettings settings = definition.settings();
    entry
        .put("stream", definition.key().stream())
        .put("group", definition.key().name())
        .put("startFrom", definition.startFrom())
        .put("start", settings.start())
        .put("resolveLinks", settings.resolveLinks())
        .put("extraStatistics", settings.extraStatistics())
        .put("messageTimeoutMs", settings.messageTimeoutMs())
        .put("maxRetryCount", settings.maxRetryCount())
        .put("liveBufferSize", settings.liveBufferSize())
        .put("readBatchSize", settings.readBatchSize())
        .put("historyBufferSize", settings.historyBufferSize())
        .put("checkpointAfterMs", settings.checkpointAfterMs())
        // Documents before release 0.3.0 have only this field, which never exceeds the maximum.
        .put(
            "minCheckpointCount",
            Math.min(settings.minCheckpointCount(), settings.maxCheckpointCount()))
        .put("requestedMinCheckpointCount", settings.minCheckpointCount())
        .put("maxCheckpointCount", settings.maxCheckpointCount())
        .put("maxSubscriberCount", settings.maxSubscriberCount())
        .put("strategy", settings.strategy().text());
    switch (definition.filter()) {
      case GroupFilter.All _ -> {}
      case GroupFilter.Prefix(EventFilter.Subject subject, List<String> prefixes) -> {
        ArrayNode array = entry.putObject("filter").put("of", subject.name()).putArray("prefixes");
        prefixes.forEach(array::add);
      }
      case GroupFilter.Regex(EventFilter.Subject subject, String expression) ->
          entry.putObject("filter").put("of", subject.name()).put("regex", expression);
    }
  }

  /**
   * Parses the definitions of all groups.
   *
   * @throws IllegalArgumentException if the document is invalid
   */
  static List<GroupDefinition> definitions(byte[] configuration) {
    List<GroupDefinition> definitions = new ArrayList<>();
    try {
      for (JsonNode entry : JsonMapper.shared().readTree(configuration).path("entries")) {
        definitions.add(definition(entry));
      }
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "the group settings are not valid JSON: " + e.getMessage());
    }
    return definitions;
  }

  private static GroupDefinition definition(JsonNode entry) {
    var settings =
        new GroupSettings(
            entry.path("resolveLinks").asBoolean(),
            entry.path("start").asLong(),
            entry.path("extraStatistics").asBoolean(),
            entry.path("messageTimeoutMs").asInt(),
            entry.path("maxRetryCount").asInt(),
            entry.path("liveBufferSize").asInt(),
            entry.path("readBatchSize").asInt(),
            entry.path("historyBufferSize").asInt(),
            entry.path("checkpointAfterMs").asInt(),
            entry
                .path("requestedMinCheckpointCount")
                .asInt(entry.path("minCheckpointCount").asInt()),
            entry.path("maxCheckpointCount").asInt(),
            entry.path("maxSubscriberCount").asInt(),
            ConsumerStrategy.of(entry.path("strategy").asString())
                .orElse(ConsumerStrategy.ROUND_ROBIN));
    var key = new GroupKey(entry.path("stream").asString(), entry.path("group").asString());
    return new GroupDefinition(
        key, settings, entry.path("startFrom").asString(), filter(entry.path("filter")));
  }

  private static GroupFilter filter(JsonNode filter) {
    if (filter.isMissingNode()) {
      return GroupFilter.ALL;
    }
    EventFilter.Subject subject = EventFilter.Subject.valueOf(filter.path("of").asString());
    if (filter.has("regex")) {
      return new GroupFilter.Regex(subject, filter.path("regex").asString());
    }
    List<String> prefixes = new ArrayList<>();
    filter.path("prefixes").forEach(prefix -> prefixes.add(prefix.asString()));
    return new GroupFilter.Prefix(subject, prefixes);
  }

  // ---- checkpoints

  /** Formats a revision or position for use in a document. */
  static String place(GroupKey key, long place) {
    return key.readsAll() ? "C:" + place + "/P:" + place : Long.toString(place);
  }

  static byte[] checkpoint(GroupKey key, long place) {
    return JsonMapper.shared().writeValueAsString(place(key, place)).getBytes(UTF_8);
  }

  /**
   * Serializes the retry counts of the messages that follow a checkpoint. If the counts do not all
   * fit, the highest are kept, because a high count identifies a message that no consumer can
   * handle.
   *
   * @param maxBytes the maximum size of the document in bytes
   */
  static byte[] retries(Map<Long, Integer> retries, int maxBytes) {
    ObjectNode document = JsonMapper.shared().createObjectNode();
    ObjectNode counts = document.putObject("retries");
    List<Map.Entry<Long, Integer>> highest = new ArrayList<>(retries.entrySet());
    highest.sort(
        Map.Entry.<Long, Integer>comparingByValue(Comparator.reverseOrder())
            .thenComparing(Map.Entry.comparingByKey()));
    int remaining = maxBytes - DOCUMENT_OVERHEAD;
    for (Map.Entry<Long, Integer> item : highest) {
      String place = Long.toString(item.getKey());
      remaining -= place.length() + ENTRY_OVERHEAD;
      if (remaining < 0) {
        break;
      }
      counts.put(place, item.getValue());
    }
    return bytes(document);
  }

  /** Parses a checkpoint event. Returns empty if the event is not a valid checkpoint. */
  static Optional<GroupCheckpoint> checkpoint(RecordedEvent event) {
    try {
      String text = JsonMapper.shared().readTree(event.event().data()).asString();
      int end = text.indexOf('/');
      long place = Long.parseLong(end < 0 ? text : text.substring(2, end));
      Map<Long, Integer> retries = new HashMap<>();
      if (event.event().metadata().length > 0) {
        JsonMapper.shared()
            .readTree(event.event().metadata())
            .path("retries")
            .properties()
            .forEach(item -> retries.put(Long.valueOf(item.getKey()), item.getValue().asInt()));
      }
      return Optional.of(new GroupCheckpoint(place, retries));
    } catch (JacksonException | NumberFormatException | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  // ---- parked messages, metadata

  static byte[] parked(String reason, long added, long place) {
    return bytes(
        JsonMapper.shared()
            .createObjectNode()
            .put("reason", reason)
            .put("added", added)
            .put("subscriptionEventNumber", place));
  }

  /** Returns stream metadata that hides the events before {@code revision}. */
  static byte[] truncatedBefore(long revision) {
    return bytes(JsonMapper.shared().createObjectNode().put("$tb", revision));
  }

  /**
   * Returns the metadata for a group's checkpoint stream. The metadata keeps only the latest {@code
   * count} checkpoints visible. It also hides the revisions before {@code truncateBefore}, which
   * belong to a deleted group with the same name.
   */
  static byte[] checkpointStreamMetadata(int count, long truncateBefore) {
    return bytes(
        JsonMapper.shared().createObjectNode().put("$maxCount", count).put("$tb", truncateBefore));
  }

  /** Returns the {@code $correlationId} from an event's metadata, if present. */
  static Optional<String> correlation(byte[] metadata) {
    if (metadata.length == 0) {
      return Optional.empty();
    }
    // A tree would be many times as large as the metadata.
    try (JsonParser parser = METADATA.createParser(ObjectReadContext.empty(), metadata)) {
      Optional<String> id = Optional.empty();
      boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
      while (isObject && parser.nextToken() == JsonToken.PROPERTY_NAME) {
        boolean isId = parser.currentName().equals("$correlationId");
        if (parser.nextToken() == JsonToken.VALUE_STRING && isId) {
          id = Optional.of(parser.getString());
        }
        parser.skipChildren();
      }
      return id;
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private static byte[] bytes(ObjectNode document) {
    return JsonMapper.shared().writeValueAsString(document).getBytes(UTF_8);
  }
}
