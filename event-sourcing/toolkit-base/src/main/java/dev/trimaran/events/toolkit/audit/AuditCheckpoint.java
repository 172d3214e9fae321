package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.worker.history.History;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stored result of an audit: the index has all late tags before the end of the history.
 *
 * @param witnesses examples of the late tags. They distinguish releases whose tagging code differs
 *     although their declarations are equal
 * @param index the last record of the index that this result needs, or null if it needs none
 * @param cursor the position at which the review of old events continues
 */
record AuditCheckpoint(
    List<LateTag> witnesses, History history, History.@Nullable Mark index, long cursor) {

  /** Returns the result of an audit that has not read anything. */
  static AuditCheckpoint empty(List<LateTag> witnesses) {
    return new AuditCheckpoint(witnesses, History.reaching(0), null, 0);
  }

  long end() {
    return history.end();
  }

  AuditCheckpoint withCursor(long position) {
    return new AuditCheckpoint(witnesses, history, index, position);
  }

  static JsonNode toJson(List<AuditCheckpoint> checkpoints) {
    ObjectNode document = JsonMapper.shared().createObjectNode();
    ArrayNode all = document.putArray("checkpoints");
    checkpoints.forEach(checkpoint -> checkpoint.write(all.addObject()));
    return document;
  }

  private void write(ObjectNode json) {
    ArrayNode tags = json.put("cursor", cursor).putArray("witnesses");
    for (LateTag tag : witnesses) {
      tags.addObject()
          .put("position", tag.position())
          .put("type", tag.type())
          .put("kind", tag.kind())
          .put("hash", tag.hash());
    }
    ArrayNode marks =
        json.putObject("history").put("from", history.from()).put("end", end()).putArray("marks");
    history.marks().forEach(mark -> write(mark, marks.addObject()));
    if (index != null) {
      write(index, json.putObject("index"));
    }
  }

  private static void write(History.Mark mark, ObjectNode json) {
    json.put("position", mark.position())
        .put("id", mark.id().toString())
        .put("stream", mark.stream())
        .put("revision", mark.revision());
  }

  /** Returns no checkpoints for an unreadable record, because another pass can replace them. */
  static List<AuditCheckpoint> parse(byte[] data) {
    try {
      return StreamMetadata.parse(data)
          .path("checkpoints")
          .valueStream()
          .map(AuditCheckpoint::read)
          .toList();
    } catch (JacksonException | IllegalArgumentException e) {
      return List.of();
    }
  }

  private static AuditCheckpoint read(JsonNode json) {
    JsonNode history = json.required("history");
    return new AuditCheckpoint(
        json.required("witnesses").valueStream().map(AuditCheckpoint::witness).toList(),
        new History(
            history.required("from").longValue(),
            history.required("end").longValue(),
            history.required("marks").valueStream().map(AuditCheckpoint::mark).toList()),
        json.has("index") ? mark(json.required("index")) : null,
        json.required("cursor").longValue());
  }

  private static LateTag witness(JsonNode json) {
    return new LateTag(
        json.required("position").longValue(),
        json.required("type").stringValue(),
        json.required("kind").intValue(),
        json.required("hash").intValue(),
        false);
  }

  private static History.Mark mark(JsonNode json) {
    return new History.Mark(
        json.required("position").longValue(),
        UUID.fromString(json.required("id").stringValue()),
        json.required("stream").stringValue(),
        json.required("revision").longValue());
  }
}
