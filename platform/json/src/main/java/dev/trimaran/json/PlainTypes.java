package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Defines how Jackson handles types that have no Jackson annotations. If a type has such
 * annotations, they override the rules below.
 *
 * <p>If a value's declared type is sealed, its JSON gets a field with the simple name of the
 * implementing record. An enum constant is written as its {@code toString} value, or as its name if
 * several constants share that value. Both the name and the {@code toString} value are accepted
 * when reading.
 */
public final class PlainTypes extends JacksonAnnotationIntrospector {

  private static final long serialVersionUID = 1;

  static final String KIND_FIELD = "kind";

  /**
   * The field name that a JSON tree uses for a record component called {@code kind}. Without the
   * suffix, the component would clash with the {@link #KIND_FIELD} field that names the record.
   */
  static final String KIND_COMPONENT_FIELD = "kind_";

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = KIND_FIELD)
  private interface ByKind {}

  /**
   * The Jackson setting that adds the {@code kind} field. It is read from the annotation on {@link
   * ByKind}, because the factory methods that could create it differ between versions of Jackson.
   */
  private static final JsonTypeInfo.Value BY_KIND =
      JsonTypeInfo.Value.from(ByKind.class.getAnnotation(JsonTypeInfo.class));

  /** Names the subtypes of sealed types, or is null if the field {@code kind} names them. */
  private final @Nullable SealedTypes sealedTypes;

  PlainTypes(@Nullable SealedTypes sealedTypes) {
    this.sealedTypes = sealedTypes;
  }

  @Override
  public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
      MapperConfig<?> config, Annotated annotated) {
    if (sealedTypes != null) {
      return sealedTypes.findPolymorphicTypeInfo(config, annotated);
    }
    JsonTypeInfo.Value annotation = super.findPolymorphicTypeInfo(config, annotated);
    boolean sealed =
        annotated.getAnnotated() instanceof Class && hasKindField(annotated.getRawType());
    return annotation == null && sealed ? BY_KIND : annotation;
  }

  /**
   * Returns whether values of the type get a {@code kind} field, which is the case for most sealed
   * types. Enums with constant bodies and JDK classes such as {@code ZoneId} are sealed too, but
   * they are written as strings and get no such field.
   */
  public static boolean hasKindField(Class<?> type) {
    return type.isSealed() && !type.isEnum() && !type.getName().startsWith("java.");
  }

  /**
   * Returns the {@code kind} value for a record. If several records of a sealed hierarchy have the
   * same simple name, all but the last are prefixed with the name of their enclosing class.
   */
  @Override
  public @Nullable String findTypeName(MapperConfig<?> config, AnnotatedClass type) {
    String annotation = super.findTypeName(config, type);
    Class<?> raw = type.getRawType();
    Class<?> enclosing = raw.getEnclosingClass();
    return annotation == null && enclosing != null && sharesNameWithLaterRecord(raw)
        ? enclosing.getSimpleName() + "." + raw.getSimpleName()
        : annotation;
  }

  private static boolean sharesNameWithLaterRecord(Class<?> kind) {
    return sealedRoots(kind)
        .map(family ->
            concreteTypes(family)
                .filter(candidate -> hasName(candidate, kind.getSimpleName()))
                .toList())
        .anyMatch(sameName -> sameName.contains(kind) && sameName.getLast() != kind);
  }

  private static boolean hasName(Class<?> kind, String name) {
    return kind.getSimpleName().equals(name);
  }

  /** Returns the roots of the sealed hierarchies that a type belongs to. */
  private static Stream<Class<?>> sealedRoots(Class<?> type) {
    List<Class<?>> supertypes =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
            .filter(PlainTypes::hasKindField)
            .toList();
    return supertypes.isEmpty()
        ? Stream.of(type)
        : supertypes.stream().flatMap(PlainTypes::sealedRoots);
  }

  /** Returns all records of a sealed type, or the type itself if it is not sealed. */
  static Stream<Class<?>> concreteTypes(Class<?> type) {
    return hasKindField(type)
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(PlainTypes::concreteTypes)
        : Stream.of(type);
  }

  @Override
  public @Nullable List<PropertyName> findPropertyAliases(
      MapperConfig<?> config, Annotated annotated) {
    List<PropertyName> aliases = super.findPropertyAliases(config, annotated);
    boolean isKindComponent =
        annotated instanceof AnnotatedParameter parameter
            && parameter.getDeclaringClass().isRecord()
            && parameter.getIndex() < parameter.getDeclaringClass().getRecordComponents().length
            && parameter
                .getDeclaringClass()
                .getRecordComponents()[parameter.getIndex()]
                .getName()
                .equals(KIND_FIELD);
    return aliases == null && isKindComponent
        ? List.of(PropertyName.construct(KIND_COMPONENT_FIELD))
        : aliases;
  }

  // ---- enums

  @Override
  public String[] findEnumValues(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
    String[] found = super.findEnumValues(config, type, constants, names);
    for (int i = 0; i < constants.length; i++) {
      String text = constants[i].toString();
      if (found[i] == null
          && Arrays.stream(constants).filter(candidate -> text.equals(candidate.toString())).count()
              > 1) {
        found[i] = constants[i].name();
      }
    }
    return found;
  }

  @Override
  public void findEnumAliases(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
    super.findEnumAliases(config, type, constants, aliases);
    for (int i = 0; i < constants.length; i++) {
      if (aliases[i] == null || aliases[i].length == 0) {
        aliases[i] = new String[] {constants[i].name(), constants[i].toString()};
      }
    }
  }
}
