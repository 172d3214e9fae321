package dev.trimaran.json;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the final and private fields that no JSON can be read into, such as a final field of an
 * abstract type. The constructor sets such a field, and the reader skips its property. The decision
 * depends only on the class, so a value that the class cannot hold is still an error.
 */
final class UnreadableFields {

  private UnreadableFields() {}

  /**
   * Returns whether a property is such a field.
   *
   * @param hasArguments whether the object is created by a constructor with arguments
   */
  static boolean contain(
      JsonMapper base,
      BeanPropertyDefinition definition,
      SettableBeanProperty property,
      boolean hasArguments) {
    if (!(property.getMember() instanceof AnnotatedField field)
        || property.hasValueDeserializer()) {
      return false;
    }
    boolean isHidden = !field.isPublic() && !definition.hasGetter();
    if (!isHidden && !Modifier.isFinal(field.getModifiers())) {
      return false;
    }
    JavaType type = property.getType();
    if (!definition.hasGetter() || isRelated(type, definition.getGetter().getType())) {
      return !isReadable(base, type);
    } else if (type.isContainerType()) {
      return !definition.getGetter().getType().isContainerType() || !isReadable(base, type);
    }
    // The getter returns a label or a summary. Only a scalar, such as a random UUID, can be parsed
    // from that, which is needless if the field is a constant or computed from the arguments.
    Field member = field.getAnnotated();
    return !(ClassFields.isJdk(type.getRawClass()) || type.isEnumType())
        || (Initializers.exist(member) ? Initializers.isConstant(member) : hasArguments);
  }

  private static boolean isRelated(JavaType field, JavaType getter) {
    if (getter.isReferenceType() && !field.isReferenceType()) {
      return isRelated(field, getter.getContentType());
    }
    Class<?> stored = ClassFields.boxed(field.getRawClass());
    Class<?> returned = ClassFields.boxed(getter.getRawClass());
    return stored.isAssignableFrom(returned) || returned.isAssignableFrom(stored);
  }

  private static boolean isReadable(JsonMapper base, JavaType type) {
    if (type.getValueHandler() != null || type.getTypeHandler() != null) {
      return true;
    }
    ValueDeserializer<?> reader;
    try {
      reader = base._deserializationContext().findRootValueDeserializer(type);
    } catch (InvalidDefinitionException e) {
      return KotlinClasses.occurIn(type.getRawClass()) || hasKotlinKey(type);
    }
    if (type.hasContentType()) {
      return isReadable(base, type.getContentType());
    }
    if (!(reader instanceof BeanDeserializerBase bean)) {
      return !(reader instanceof AbstractDeserializer);
    }
    if (!bean.getValueInstantiator().canInstantiate()
        && !StoredFields.hasOwnFields(type.getRawClass())) {
      return false;
    }
    for (var properties = bean.properties(); properties.hasNext(); ) {
      SettableBeanProperty property = properties.next();
      if (property.getValueDeserializer() instanceof AbstractDeserializer
          && !property.hasValueTypeDeserializer()) {
        return false;
      }
    }
    return true;
  }

  /** The Kotlin module, which the base mapper lacks, reads value classes as keys. */
  private static boolean hasKotlinKey(JavaType type) {
    return (type.getKeyType() != null && KotlinClasses.isKotlin(type.getKeyType().getRawClass()))
        || (type.hasContentType() && hasKotlinKey(type.getContentType()));
  }
}
