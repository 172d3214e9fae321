package dev.trimaran.json;

import static java.util.stream.Collectors.joining;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.json.ObjectLayout.Derived;
import dev.trimaran.json.ObjectLayout.Stored;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * The rules for an object that another version of its class wrote.
 *
 * <ol>
 *   <li>A field that the JSON lacks gets its default.
 *   <li>A property that the class does not know is ignored.
 *   <li>Both together are an error, because a renamed field would silently become null or 0.
 * </ol>
 */
record ClassChanges(Mappers mappers, ObjectLayout layout, NameRecorder names) {

  /** Thrown by rule 3. */
  static final class PossibleRename extends MismatchedInputException {
    private static final long serialVersionUID = 1;

    PossibleRename(NameRecorder parser, String message, Class<?> type) {
      super(parser, message, type);
    }
  }

  /**
   * Applies the rules.
   *
   * @param value the object, or null if its constructor failed
   */
  void check(@Nullable Object value, DeserializationContext context) {
    List<Stored> lacking = new ArrayList<>();
    for (int i = 0; i < layout.fields.size(); i++) {
      Stored field = layout.fields.get(i);
      if (!names.has(i)) {
        lacking.add(field);
        if (value != null && field.needsDefault()) {
          applyDefault(value, Objects.requireNonNull(field.field()), context);
        }
      }
    }
    List<String> unknown = new ArrayList<>();
    names
        .others()
        .forEach((name, text) -> {
          if (!layout.known.contains(name) && isUnknown(name, text, value, lacking)) {
            unknown.add(name);
          }
        });
    if (!unknown.isEmpty()) {
      lacking.removeIf(field -> field.isHidden() && (value == null || isComputed(field, value)));
      if (!lacking.isEmpty()) {
        throw new PossibleRename(names, describe(lacking, unknown), layout.type);
      }
    }
  }

  private void applyDefault(Object value, Field field, DeserializationContext context) {
    if (ObjectLayout.isZero(ClassFields.get(field, value))
        && Initializers.run(layout.type, field, context) instanceof Object initial) {
      try {
        field.set(value, initial);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot set " + field, e);
      }
    }
  }

  private boolean isUnknown(
      String name, @Nullable String text, @Nullable Object value, List<Stored> lacking) {
    Derived derived = layout.derived.get(name);
    if (derived == null) {
      return !namesThisSubtype(name, text);
    } else if (value == null) {
      return false;
    } else if (derived.hasField() && text != null && textOf(derived, value) == null) {
      throw mismatch(
          "%s.%s is stored, but its type cannot be read: declare a record or a sealed interface"
              .formatted(layout.type.getSimpleName(), name));
    }
    // A renamed field often keeps its old getter, which then no longer returns the stored value.
    Class<?> type = ClassFields.boxed(derived.getter().getReturnType());
    return lacking.stream().anyMatch(each -> ClassFields.boxed(each.type().getRawClass()) == type)
        && !Objects.equals(text, textOf(derived, value));
  }

  /** A declared type can change from a sealed interface to one of its records. */
  private boolean namesThisSubtype(String name, @Nullable String text) {
    boolean isSubtype = Stream.of(layout.type.getInterfaces()).anyMatch(PlainTypes::hasKindField);
    if (text == null || !isSubtype || !name.equals(mappers.notation.typeProperty())) {
      return false;
    }
    String simpleName = text.substring(text.indexOf('.') + 1);
    if (!simpleName.equals(layout.type.getSimpleName())
        && Stream.of(layout.type.getInterfaces())
            .flatMap(PlainTypes::concreteTypes)
            .anyMatch(sibling -> sibling.getSimpleName().equals(simpleName))) {
      throw mismatch(
          "the stored value is a %s, not a %s: declare their sealed interface as its type"
              .formatted(text, layout.type.getSimpleName()));
    }
    return simpleName.equals(layout.type.getSimpleName());
  }

  private MismatchedInputException mismatch(String message) {
    return MismatchedInputException.from(names, layout.type, message);
  }

  /** Returns a getter's result as {@link NameRecorder} has it, or null if the getter fails. */
  private @Nullable String textOf(Derived derived, Object value) {
    try {
      JsonNode json = mappers.base.valueToTree(derived.getter().invoke(value));
      if (json.isContainer()) {
        return json.isEmpty() ? "" : NameRecorder.STRUCTURE;
      }
      return json.isNull() ? null : json.asString();
    } catch (ReflectiveOperationException | RuntimeException e) {
      return null;
    }
  }

  /**
   * Returns whether a setter, the constructor or a getter fills a field, as with a cached result.
   */
  private boolean isComputed(Stored stored, Object value) {
    Field field = stored.field();
    if (field == null) {
      return false;
    } else if (RoundTrip.isLock(ClassFields.get(field, value))
        || layout.fields.stream()
            .anyMatch(each -> each.field() == null && each.type().equals(stored.type()))) {
      return true; // A property without a field of its name, such as amount for mAmount, sets it.
    } else if (Initializers.exist(field)) {
      return false;
    }
    RoundTrip.fillCaches(mappers, value);
    return !ObjectLayout.isZero(ClassFields.get(field, value));
  }

  private String describe(List<Stored> lacking, List<String> unknown) {
    return """
    the stored %1$s lacks %2$s and has the unknown %3$s, which may be a rename: if the field was \
    renamed, add @JsonAlias("%4$s") to its new name; if it was dropped, declare \
    @JsonIgnoreProperties({%5$s}) on %1$s\
    """
        .formatted(
            layout.type.getSimpleName(),
            lacking.stream().map(Stored::name).collect(joining(", ")),
            (unknown.size() == 1 ? "field " : "fields ") + String.join(", ", unknown),
            unknown.getFirst(),
            Stream.concat(layout.droppedNames().stream(), unknown.stream())
                .collect(joining("\", \"", "\"", "\"")));
  }
}
