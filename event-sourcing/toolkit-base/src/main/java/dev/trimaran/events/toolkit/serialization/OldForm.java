package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.json.ExactTree;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The earlier name and version under which new events of a type are still written, so that the
 * application's previous release can read them.
 *
 * @param downcaster converts the JSON of the current version to the earlier version, in place
 */
record OldForm(String type, int version, Consumer<ObjectNode> downcaster) {

  /**
   * Converts a value's JSON to this form.
   *
   * @throws SerializationException if the result would not be read back as an equal value
   */
  byte[] write(JsonEvents events, Object value, byte[] current) {
    JsonMapper mapper = events.mapper();
    ObjectNode data = parse(mapper, current);
    downcaster.accept(data);
    byte[] stored = mapper.writeValueAsBytes(data);
    // Parse the bytes, because an upcaster changes its input, and a tree can hold Java objects.
    List<Object> read = events.fromJson(new VersionedEvent(type, version, parse(mapper, stored)));
    String difference =
        read.size() == 1
            ? events.valueMapper().difference(value, read.getFirst())
            : "it would be read as " + read.size() + " events";
    if (difference != null) {
      throw new SerializationException(
          """
          this value cannot be written as %s version %s, because %s: correct the function given to \
          stillWriting, or write such values only in a release without that call\
          """
              .formatted(type, version, difference));
    }
    return stored;
  }

  private ObjectNode parse(JsonMapper mapper, byte[] json) {
    if (ExactTree.parse(mapper, json) instanceof ObjectNode fields) {
      return fields;
    }
    throw new SerializationException(
        type + " is not written as a JSON object, so it has no old form: make it a record");
  }
}
