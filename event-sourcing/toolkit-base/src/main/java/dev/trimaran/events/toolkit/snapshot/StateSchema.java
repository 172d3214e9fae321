package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.json.ClosedTypes;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Computes a hash of a state type's structure, including all nested types. */
final class StateSchema {

  private final StringBuilder description = new StringBuilder();
  private final Set<Class<?>> seen = new HashSet<>();
  private final boolean describesFields;

  private StateSchema(boolean describesFields) {
    this.describesFields = describesFields;
  }

  /**
   * Returns the hash as eight hexadecimal digits.
   *
   * @param version a number that the application increments when the meaning of the state changes
   *     but its structure does not
   */
  static String hash(Class<?> state, int version) {
    return hash(new StateSchema(true), state, version);
  }

  /** Returns the hash of release 0.7.0, which omits the fields of classes other than records. */
  static String formerHash(Class<?> state, int version) {
    return hash(new StateSchema(false), state, version);
  }

  /** Returns whether a state can contain subclasses that its hash does not describe. */
  static boolean isOpen(Class<?> state) {
    return ClassFields.reachableFrom(state).stream()
        .filter(type -> isPlainClass(type) && !type.isSealed() && !type.isArray())
        .anyMatch(type -> Modifier.isAbstract(type.getModifiers()));
  }

  /**
   * Returns whether a state consists of records, lists, maps and scalars, which every release kept.
   */
  static boolean isPlain(Class<?> state) {
    return ClosedTypes.isExact(state) && !ClassFields.reachableFrom(state).contains(Set.class);
  }

  private static boolean isPlainClass(Class<?> type) {
    return !ClassFields.isJdk(type)
        && !type.isRecord()
        && !Enum.class.isAssignableFrom(type)
        && !(type.isInterface() && type.isSealed());
  }

  private static String hash(StateSchema schema, Class<?> state, int version) {
    schema.describe(state);
    schema.description.append(version);
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256")
              .digest(schema.description.toString().getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, 4);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK does not provide SHA-256", e);
    }
  }

  private void describe(Type type) {
    switch (type) {
      case ParameterizedType generic -> {
        describe(generic.getRawType());
        for (Type argument : generic.getActualTypeArguments()) {
          describe(argument);
        }
      }
      case GenericArrayType array -> describeArray(array.getGenericComponentType());
      case WildcardType wildcard -> {
        for (Type bound : wildcard.getUpperBounds()) {
          describe(bound);
        }
      }
      case Class<?> rawClass when rawClass.isArray() -> describeArray(rawClass.getComponentType());
      case Class<?> rawClass -> describe(rawClass);
      default -> description.append(type.getTypeName()).append(';');
    }
  }

  private void describeArray(Type elementType) {
    description.append("[]");
    describe(elementType);
  }

  private void describe(Class<?> type) {
    description.append(type.getSimpleName()).append('{');
    if (seen.add(type)) {
      if (describesFields && isPlainClass(type)) {
        describeFields(type);
      }
      if (type.isRecord()) {
        for (RecordComponent component : type.getRecordComponents()) {
          description.append(component.getName()).append(':');
          describe(component.getGenericType());
        }
      } else if (type.isSealed()) {
        for (Class<?> kind : type.getPermittedSubclasses()) {
          describe(kind);
        }
      } else if (type.isEnum()) {
        for (Object constant : type.getEnumConstants()) {
          description.append(constant).append(',');
        }
      }
    }
    description.append('}');
  }

  private void describeFields(Class<?> type) {
    description.append("class;");
    try {
      List<Field> fields = new ArrayList<>(ClassFields.of(type).all());
      fields.sort(Comparator.comparing(Field::getName));
      for (Field field : fields) {
        // A compiler or an agent generates the fields whose names contain a dollar sign.
        if (!Modifier.isTransient(field.getModifiers()) && !field.getName().contains("$")) {
          description.append(field.getName()).append(':');
          describe(field.getGenericType());
        }
      }
      if (type.getGenericSuperclass() instanceof ParameterizedType parent) {
        List.of(parent.getActualTypeArguments()).forEach(this::describe);
      }
    } catch (TypeNotPresentException | NoClassDefFoundError _) {
      // A library's class can mention an optional dependency that the application does not have.
    }
  }
}
