package dev.trimaran.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.util.Converter;

/**
 * Finds the differences that the application has chosen with Jackson's annotations. An annotation
 * that only renames a property or names a subtype excuses nothing.
 */
public final class JacksonChoices {
  enum Choice {
    STORED,
    OMITTED_IF_EMPTY,
    OMITTED_OR_CONVERTED
  }

  private static final Set<Class<?>> OMITTING_OR_CONVERTING =
      Set.of(
          JsonFormat.class,
          JsonSerialize.class,
          JsonRawValue.class,
          JsonBackReference.class,
          JacksonInject.class,
          JsonIgnoreProperties.class,
          JsonIncludeProperties.class,
          JsonIdentityReference.class);

  private static final ClassValue<Map<Field, Choice>> CHOICES =
      new ClassValue<>() {
        @Override
        protected Map<Field, Choice> computeValue(Class<?> type) {
          return ClassFields.of(type).all().stream()
              .collect(Collectors.toMap(field -> field, field -> choice(type, field)));
        }
      };

  private JacksonChoices() {}

  static Choice of(Class<?> owner, Field field) {
    return requireNonNull(CHOICES.get(owner).get(field));
  }

  static boolean isEmpty(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case String text -> text.isEmpty();
      case Collection<?> collection -> collection.isEmpty();
      case Map<?, ?> map -> map.isEmpty();
      case Optional<?> optional -> optional.isEmpty();
      default -> value.getClass().isArray() && Array.getLength(value) == 0;
    };
  }

  private static Choice choice(Class<?> type, Field field) {
    List<Annotation> own =
        Stream.concat(Stream.of(field), accessors(type, field))
            .flatMap(JacksonChoices::on)
            .toList();
    String name =
        own.stream()
            .flatMap(each ->
                each instanceof JsonProperty named && !named.value().isEmpty()
                    ? Stream.of(named.value())
                    : Stream.empty())
            .findFirst()
            .orElse(field.getName());
    if (own.stream().anyMatch(JacksonChoices::excusesProperty)
        || onClass(type).anyMatch(each -> excusesField(each, name))
        || onClass(field.getType()).anyMatch(JsonIgnoreType.class::isInstance)
        || (onMembers(type).anyMatch(JsonValue.class::isInstance)
            && own.stream().noneMatch(JsonValue.class::isInstance))) {
      return Choice.OMITTED_OR_CONVERTED;
    }
    return Stream.concat(own.stream(), onClass(type))
            .anyMatch(each -> each instanceof JsonInclude || each instanceof JsonSetter)
        ? Choice.OMITTED_IF_EMPTY
        : Choice.STORED;
  }

  private static boolean excusesProperty(Annotation annotation) {
    return switch (annotation) {
      case JsonIgnore ignore -> ignore.value();
      case JsonProperty property ->
          property.access() == JsonProperty.Access.READ_ONLY
              || property.access() == JsonProperty.Access.WRITE_ONLY;
      case JsonDeserialize custom ->
          custom.using() != ValueDeserializer.None.class
              || custom.converter() != Converter.None.class;
      default -> OMITTING_OR_CONVERTING.contains(annotation.annotationType());
    };
  }

  private static boolean excusesField(Annotation onClass, String name) {
    return switch (onClass) {
      case JsonIgnoreProperties ignored -> List.of(ignored.value()).contains(name);
      case JsonIncludeProperties included -> !List.of(included.value()).contains(name);
      case JsonSerialize custom ->
          custom.using() != ValueSerializer.None.class
              || custom.converter() != Converter.None.class;
      default -> false;
    };
  }

  private static Stream<Method> accessors(Class<?> type, Field field) {
    return hierarchy(type)
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(method ->
            Stream.of("", "get", "is", "set")
                .anyMatch(prefix -> method.getName().equalsIgnoreCase(prefix + field.getName())));
  }

  /** Returns Jackson's annotations on a class, its members and its supertypes. */
  public static Stream<Annotation> allOf(Class<?> type) {
    return Stream.concat(onClass(type), onMembers(type));
  }

  /** Returns Jackson's annotations on a class and its supertypes. */
  static Stream<Annotation> onClass(Class<?> type) {
    return hierarchy(type).flatMap(JacksonChoices::on);
  }

  private static Stream<Annotation> onMembers(Class<?> type) {
    return hierarchy(type)
        .flatMap(each ->
            Stream.<AnnotatedElement[]>of(
                each.getDeclaredFields(),
                each.getDeclaredMethods(),
                each.getDeclaredConstructors()))
        .flatMap(Arrays::stream)
        .flatMap(JacksonChoices::on);
  }

  /** Returns Jackson's annotations on an element, including those in the application's bundles. */
  static Stream<Annotation> on(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .flatMap(each ->
            each.annotationType().isAnnotationPresent(JacksonAnnotationsInside.class)
                ? Stream.of(each.annotationType().getAnnotations())
                : Stream.of(each))
        .filter(each -> each.annotationType().isAnnotationPresent(JacksonAnnotation.class));
  }

  private static Stream<Class<?>> hierarchy(Class<?> type) {
    if (ClassFields.isJdk(type)) {
      return Stream.empty();
    }
    Stream<Class<?>> parents =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), parents.flatMap(JacksonChoices::hierarchy));
  }
}
