package dev.trimaran.events.node.api.records;

import com.google.protobuf.ByteString;
import com.google.protobuf.Value;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.SchemaFormat;
import dev.trimaran.events.client.records.SchemaInfo;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.protocol.Revisions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts records to internal events. Version 2 of KurrentDB's protocol uses the word "record" for
 * an event. The record's schema name becomes the event type, and its properties become the
 * metadata. As in KurrentDB, the schema information is also added to the properties.
 */
final class ProposedRecords {

  private static final String SCHEMA_NAME = "$schema.name";
  private static final String FORMAT = "$schema.format";
  private static final String SCHEMA_ID = "$schema.id";

  private ProposedRecords() {}

  /** Validates the name of a stream that the client wants to write to. */
  static String stream(String name, EventLimits limits) {
    checkName(name, limits);
    String rejection = StreamNames.rejectionReason(name);
    if (!rejection.isEmpty()) {
      throw Failures.accessDenied(rejection);
    }
    return name;
  }

  /**
   * Validates the length of a stream name. This is the only validation for a stream whose state the
   * client checks without writing to it.
   */
  static String checkName(String name, EventLimits limits) {
    // A char takes at most three bytes in UTF-8.
    boolean fits =
        name.length() * 3L <= limits.streamNameBytes()
            || ByteString.copyFromUtf8(name).size() <= limits.streamNameBytes();
    if (name.isEmpty() || !fits) {
      throw Failures.invalid(
          "a stream name must be 1 to " + limits.streamNameBytes() + " bytes of UTF-8");
    }
    return name;
  }

  /** Decodes the state that a write expects its stream to be in. */
  static ExpectedRevision expected(long number) {
    if (number == Revisions.SOFT_DELETED || number == Revisions.TOMBSTONED) {
      throw Failures.invalid(
          "a write cannot expect a deleted stream; only a consistency check can");
    }
    return expectedForCheck(number);
  }

  /** Decodes the state that a consistency check expects a stream to be in. */
  static ExpectedRevision expectedForCheck(long number) {
    if (number >= 0) {
      return ExpectedRevision.exactly(number);
    }
    return switch ((int) Math.max(number, Integer.MIN_VALUE)) {
      case (int) Revisions.ANY -> ExpectedRevision.ANY;
      case (int) Revisions.NO_STREAM -> ExpectedRevision.NO_STREAM;
      case (int) Revisions.EXISTS -> ExpectedRevision.STREAM_EXISTS;
      case (int) Revisions.SOFT_DELETED -> ExpectedRevision.SOFT_DELETED;
      case (int) Revisions.TOMBSTONED -> ExpectedRevision.TOMBSTONED;
      default ->
          throw Failures.invalid(
              "the expected state must be a revision, -1 (no stream), -2 (any), -4 (exists), -5"
                  + " (deleted) or -6 (tombstoned), but got "
                  + number);
    };
  }

  /**
   * Converts a record to an event without its data. A record without an id is assigned a random id.
   * A retry of such a record cannot be recognized as a duplicate.
   */
  static ProposedEvent header(
      String stream, AppendRecord record, EventLimits limits, Randomness randomness) {
    SchemaInfo schema = record.getSchema();
    if (schema.getName().isEmpty()) {
      throw Failures.invalid("a record must have a schema name");
    }
    ContentType contentType =
        switch (schema.getFormat()) {
          case SCHEMA_FORMAT_JSON -> ContentType.JSON;
          case SCHEMA_FORMAT_PROTOBUF, SCHEMA_FORMAT_AVRO, SCHEMA_FORMAT_BYTES ->
              ContentType.BINARY;
          case SCHEMA_FORMAT_UNSPECIFIED, UNRECOGNIZED ->
              throw Failures.invalid("the schema format must be JSON, PROTOBUF, AVRO or BYTES");
        };
    EventId id =
        record.hasRecordId()
            ? Ids.read(UUID.newBuilder().setString(record.getRecordId()).build())
            : EventId.random(randomness);
    byte[] metadata = PropertyDocument.of(properties(record));
    int bytes = record.getData().size() + metadata.length;
    if (bytes < 0 || bytes > limits.eventBytes()) {
      throw RecordFailures.recordTooLarge(stream, Ids.text(id), bytes, limits.eventBytes());
    }
    return new ProposedEvent(id, schema.getName(), contentType, new byte[0], metadata, List.of());
  }

  private static Map<String, Value> properties(AppendRecord record) {
    Map<String, Value> properties = new HashMap<>(record.getPropertiesMap());
    for (String name : properties.keySet()) {
      if (name.startsWith("$schema.") || name.startsWith("$record.")) {
        throw Failures.invalid("the property name " + name + " is reserved; choose another name");
      }
    }
    SchemaInfo schema = record.getSchema();
    properties.put(SCHEMA_NAME, text(schema.getName()));
    properties.put(FORMAT, text(formatName(schema.getFormat())));
    if (schema.hasId()) {
      properties.put(SCHEMA_ID, text(schema.getId()));
    }
    return properties;
  }

  private static String formatName(SchemaFormat format) {
    return switch (format) {
      case SCHEMA_FORMAT_JSON -> "Json";
      case SCHEMA_FORMAT_PROTOBUF -> "Protobuf";
      case SCHEMA_FORMAT_AVRO -> "Avro";
      case SCHEMA_FORMAT_BYTES, SCHEMA_FORMAT_UNSPECIFIED, UNRECOGNIZED -> "Bytes";
    };
  }

  private static Value text(String text) {
    return Value.newBuilder().setStringValue(text).build();
  }
}
