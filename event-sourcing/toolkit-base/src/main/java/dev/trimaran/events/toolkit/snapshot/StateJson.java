package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import tools.jackson.core.JacksonException;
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
        application.forStates().isNeededFor(state, type)
            ? StoredSnapshot.MAPPED_FORMAT
            : StoredSnapshot.FORMAT;
    ValueMapper mapper = mapperOf(format, application);
    JsonNode tree = mapper.write(state, type);
    String difference = mapper.difference(state, mapper.read(tree, type));
    Checks.argument(difference == null, "a snapshot would change the state: " + difference);
    return new StateJson(tree, format);
  }

  private static ValueMapper mapperOf(int format, ValueMapper application) {
    return (format == StoredSnapshot.MAPPED_FORMAT ? application : ValueMapper.DEFAULT).forStates();
  }

  <T> T read(Class<T> type, ValueMapper application) {
    return mapperOf(format, application).read(tree, type);
  }

  /** Returns whether the JSON has exactly the fields that would be written for its state today. */
  boolean matches(Class<?> type, ValueMapper application) {
    try {
      JsonNode today = mapperOf(format, application).write(read(type, application), type);
      return paths(tree, "", new HashSet<>()).equals(paths(today, "", new HashSet<>()));
    } catch (JacksonException e) {
      return false;
    }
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
