package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Adds the property {@code @type} to a value whose declared type is sealed and abstract. A type
 * that Jackson can already read through the application's annotations keeps its JSON.
 */
final class SealedTypes extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  static final String TYPE_PROPERTY = "@type";

  // The factory methods for these settings differ between versions of Jackson.
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = TYPE_PROPERTY)
  private interface Named {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NONE)
  private interface Unnamed {}

  @Override
  public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
      MapperConfig<?> config, Annotated annotated) {
    JsonTypeInfo.Value own = super.findPolymorphicTypeInfo(config, annotated);
    if (own != null) {
      return own;
    }
    if (annotated instanceof AnnotatedClass) {
      return needsName(annotated.getRawType()) ? settings(Named.class) : null;
    }
    if (!annotated.hasAnnotation(JsonDeserialize.class)) {
      return null;
    }
    JavaType type =
        annotated instanceof AnnotatedMethod setter && setter.getParameterCount() == 1
            ? setter.getParameterType(0)
            : annotated.getType();
    return needsName(Objects.requireNonNullElse(type.getContentType(), type).getRawClass())
        ? settings(Unnamed.class)
        : null;
  }

  private static JsonTypeInfo.Value settings(Class<?> holder) {
    return JsonTypeInfo.Value.from(holder.getAnnotation(JsonTypeInfo.class));
  }

  static boolean needsName(Class<?> type) {
    return type.isSealed()
        && Modifier.isAbstract(type.getModifiers())
        && !type.isEnum()
        && !ClassFields.isJdk(type)
        && JacksonChoices.onClass(type)
            .noneMatch(each -> each instanceof JsonTypeInfo || each instanceof JsonDeserialize)
        && Stream.of(type.getDeclaredMethods())
            .flatMap(JacksonChoices::on)
            .noneMatch(each -> each instanceof JsonCreator || each instanceof JsonValue);
  }
}
