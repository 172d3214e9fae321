package dev.trimaran.events.node.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Value;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.node.api.protocol.Failures;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serializes the properties of a record (an event in version 2 of KurrentDB's protocol) as JSON.
 * Readers receive this JSON as the event's metadata. Equal properties produce identical bytes. The
 * nesting depth needs no check here, because the protobuf decoder limits it.
 */
final class PropertyDocument {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The magnitude up to which a double represents every integer exactly. */
  private static final double MAX_EXACT_INTEGER = 0x1p53;

  private static final int NODE_BYTES = 160;

  /** A character is in Jackson's buffer, in a string builder, in a string and in the result. */
  private static final int ASCII_BYTES = 5;

  private PropertyDocument() {}

  /** Estimates the heap that is needed to serialize the properties and the schema of a record. */
  static long workBytes(AppendRecord record) {
    return workBytes(record.getPropertiesMap())
        + workBytes(record.getSchema().getName())
        + workBytes(record.getSchema().getId());
  }

  private static long workBytes(Map<String, Value> fields) {
    long bytes = 0;
    for (Map.Entry<String, Value> field : fields.entrySet()) {
      bytes += workBytes(field.getKey()) + workBytes(field.getValue());
    }
    return bytes;
  }

  private static long workBytes(Value value) {
    long bytes =
        NODE_BYTES
            + workBytes(value.getStringValue())
            + workBytes(value.getStructValue().getFieldsMap());
    for (Value item : value.getListValue().getValuesList()) {
      bytes += workBytes(item);
    }
    return bytes;
  }

  private static long workBytes(String text) {
    long length = 0;
    boolean isAscii = true;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      length += c < ' ' ? 6 : c == '"' || c == '\\' ? 2 : 1; // the length of its escape sequence
      isAscii &= c < 0x80;
    }
    return length * (isAscii ? ASCII_BYTES : 2 * ASCII_BYTES);
  }

  /** Returns the properties as JSON, or an empty array if there are none. */
  static byte[] of(Map<String, Value> properties) {
    if (properties.isEmpty()) {
      return new byte[0];
    }
    return JSON.writeValueAsString(object(properties)).getBytes(UTF_8);
  }

  private static ObjectNode object(Map<String, Value> fields) {
    ObjectNode object = JSON.createObjectNode();
    new TreeMap<>(fields).forEach((name, value) -> object.set(name, node(value)));
    return object;
  }

  private static JsonNode node(Value value) {
    return switch (value.getKindCase()) {
      case NULL_VALUE, KIND_NOT_SET -> NODES.nullNode();
      case BOOL_VALUE -> NODES.booleanNode(value.getBoolValue());
      case STRING_VALUE -> NODES.stringNode(value.getStringValue());
      case NUMBER_VALUE -> number(value.getNumberValue());
      case STRUCT_VALUE -> object(value.getStructValue().getFieldsMap());
      case LIST_VALUE -> {
        ArrayNode list = JSON.createArrayNode();
        value.getListValue().getValuesList().forEach(item -> list.add(node(item)));
        yield list;
      }
    };
  }

  /**
   * Converts a number, which protobuf always delivers as a double. A whole number is written
   * without a decimal point.
   */
  private static JsonNode number(double number) {
    if (!Double.isFinite(number)) {
      throw Failures.invalid("a numeric property must be finite, but got " + number);
    }
    return number == Math.rint(number) && Math.abs(number) <= MAX_EXACT_INTEGER
        ? NODES.numberNode((long) number)
        : NODES.numberNode(number);
  }
}
