package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import dev.trimaran.json.ExactTree;
import dev.trimaran.json.JsonCodec;
import dev.trimaran.json.JsonValues;
import dev.trimaran.json.ValueException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A state as JSON, with the format that says which mapper wrote it.
 *
 * @param format {@link StoredSnapshot#FORMAT} or {@link StoredSnapshot#MAPPED_FORMAT}
 */
record StateJson(JsonNode tree, int format) {

  /** Converts a state, and throws if the state would not be read back unchanged. */
  static StateJson of(Object state, Class<?> type, ValueMapper application) {
    int format =
        application.equals(ValueMapper.DEFAULT)
            ? StoredSnapshot.FORMAT
            : StoredSnapshot.MAPPED_FORMAT;
    return new StateJson(parse(application.forStates().codec(type).encode(state)), format);
  }

  private static JsonNode parse(byte[] json) {
    return ExactTree.parse(PlainJson.MAPPER, json);
  }

  private JsonValues values(ValueMapper application) {
    return (format == StoredSnapshot.MAPPED_FORMAT ? application : ValueMapper.DEFAULT).forStates();
  }

  /** Reads the state, or throws a {@link ValueException}. */
  @SuppressWarnings("unchecked") // The codec reads this type or its wrapper class.
  <T> T read(Class<T> type, ValueMapper application) {
    return (T) values(application).codec(type).decode(tree);
  }

  /** Returns whether the JSON has exactly the fields that would be written for its state today. */
  boolean matches(Class<?> type, ValueMapper application) {
    try {
      JsonCodec codec = values(application).codec(type);
      return codec.formsOf(codec.decode(tree)).anyMatch(today -> hasSamePaths(parse(today)));
    } catch (ValueException e) {
      return false;
    }
  }

  private boolean hasSamePaths(JsonNode other) {
    return paths(tree, "", new HashSet<>()).equals(paths(other, "", new HashSet<>()));
  }

  private static Set<String> paths(JsonNode node, String path, Set<String> found) {
    found.add(path);
    if (node.isArray()) {
      node.forEach(element -> paths(element, path, found));
    } else {
      node.forEachEntry((name, value) -> paths(value, path + "/" + plainName(name), found));
    }
    return found;
  }

  /**
   * A field can be stored under the name of its getter, as {@code isOpen} is under {@code open}.
   */
  private static String plainName(String name) {
    return name.replaceAll("^is(?=\\p{Lu})|[-$].*", "").toLowerCase(Locale.ROOT);
  }
}
