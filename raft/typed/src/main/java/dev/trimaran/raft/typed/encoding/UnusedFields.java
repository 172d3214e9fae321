package dev.trimaran.raft.typed.encoding;

import java.io.StringWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;

/**
 * Lets an older version of an application read a state that has a new field, as long as that field
 * is unused. One instance serves one parser.
 *
 * <p>A state always contains all of its fields, so a changed initializer changes no stored value.
 * The state is followed by a trailer with the fields whose initial value is empty. A reader may
 * omit a field that it does not know only if the field still has that value, because the newer
 * version then recreates it exactly.
 */
final class UnusedFields {

  private static final int MAX_EMPTY_CHARACTERS = 500;

  /** Matches an empty value, and an object whose values are all empty. */
  private static final Pattern EMPTY =
      Pattern.compile("(?:[{},]|\"[^\"]+\":|\\[]|null|false|0(?:\\.0)?|\"(?:0|0\\.0|PT0S)?\")++");

  /** The error for each omitted field and its value, in case the trailer does not list them. */
  private final Map<Map.Entry<String, String>, RuntimeException> omitted = new LinkedHashMap<>();

  /** Returns the trailer for a type that consists of the given shapes. It may be empty. */
  static String trailer(Collection<Shape> shapes, Output.Form form) {
    Map<String, String> initial = new TreeMap<>();
    for (Shape shape : shapes) {
      if (shape instanceof ObjectShape object && !object.structure().type().isRecord()) {
        // The data has no class names, so all fields of one name must agree.
        object
            .properties()
            .forEach((name, property) ->
                initial.merge(
                    name, initialText(object, property, form), (a, b) -> a.equals(b) ? a : ""));
      }
    }
    initial.values().removeIf(text -> !isEmpty(text));
    return initial.isEmpty()
        ? ""
        : initial.entrySet().stream()
            .map(field -> "\"" + field.getKey() + "\":" + field.getValue())
            .collect(Collectors.joining(",", "\n{", "}"));
  }

  private static String initialText(
      ObjectShape owner, ObjectShape.Property property, Output.Form form) {
    try {
      Object created = owner.structure().create(new HashMap<>(), form == Output.Form.CURRENT);
      return ValueCodec.text(property.shape(), Structure.get(property.field(), created), form);
    } catch (IllegalArgumentException e) {
      return ""; // The class is unusable, which matters only once the state contains an instance.
    }
  }

  private static boolean isEmpty(String json) {
    return json.length() <= MAX_EMPTY_CHARACTERS && EMPTY.matcher(json).matches();
  }

  /**
   * Skips the value of the unknown field at the parser's position, or throws if it is not empty.
   */
  void skip(JsonParser in, Supplier<RuntimeException> unknown) {
    Map.Entry<String, String> field = readField(in);
    if (!isEmpty(field.getValue())) {
      throw unknown.get();
    }
    omitted.computeIfAbsent(field, _ -> unknown.get());
  }

  /** Reads the trailer, and throws unless every skipped field had its initial value. */
  void verify(JsonParser in) {
    if (!omitted.isEmpty() && in.nextToken() == JsonToken.START_OBJECT) {
      while (in.nextToken() == JsonToken.PROPERTY_NAME) {
        omitted.remove(readField(in));
      }
    }
    if (!omitted.isEmpty()) {
      throw omitted.values().iterator().next();
    }
  }

  /** Returns a name and its JSON. For a long value, the JSON is missing and the parser unusable. */
  private static Map.Entry<String, String> readField(JsonParser in) {
    String name = in.currentName();
    var text = new StringWriter();
    JsonGenerator out = ValueCodec.JSON.createGenerator(ObjectWriteContext.empty(), text);
    for (int tokens = 0; tokens < MAX_EMPTY_CHARACTERS; tokens++) {
      in.nextToken();
      Input.copyToken(in, out);
      if (out.streamWriteContext().inRoot()) {
        out.close();
        return Map.entry(name, text.toString());
      }
    }
    return Map.entry(name, "");
  }
}
