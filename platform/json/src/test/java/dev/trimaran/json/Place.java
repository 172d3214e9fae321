package dev.trimaran.json;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The places that store values. JSON is written with single quotes. */
enum Place {
  EVENT(Notation.EVENTS.checked()),
  STATE(Notation.EVENTS.checked().forStates()),
  ENTRY(Notation.ENTRIES.checked());

  private final JsonValues values;

  Place(JsonValues values) {
    this.values = values;
  }

  String write(Object value) {
    return new String(values.codec(value.getClass()).encode(value), UTF_8).replace('"', '\'');
  }

  /** Reads from bytes. A tree, which upcasters and snapshots use, must have the same outcome. */
  <T> T read(Class<T> type, String json) {
    String subtype = this == ENTRY ? json.replace("'kind'", "'@type'") : json;
    byte[] bytes = subtype.replace('\'', '"').getBytes(UTF_8);
    JsonCodec codec = values.codec(type);
    Object fromTree;
    try {
      fromTree = codec.decode(ExactTree.parse(values.base(), bytes));
    } catch (ValueException e) {
      throw new AssertionError("only the tree is rejected: " + codec.decode(bytes), e);
    }
    Object value;
    try {
      value = codec.decode(bytes);
    } catch (ValueException e) {
      throw new AssertionError("only the bytes are rejected", e);
    }
    if (codec.difference(value, fromTree) instanceof ValueException difference) {
      throw new AssertionError("the tree is read differently", difference);
    }
    return type.cast(value);
  }

  <T> T copy(T value) {
    @SuppressWarnings("unchecked")
    Class<T> type = (Class<T>) value.getClass();
    return read(type, write(value));
  }
}
