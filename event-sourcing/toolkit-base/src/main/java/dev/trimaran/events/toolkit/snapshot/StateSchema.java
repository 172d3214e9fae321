package dev.trimaran.events.toolkit.snapshot;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/** Computes a hash of a state type's structure, including all nested records. */
final class StateSchema {

  private final StringBuilder description = new StringBuilder();
  private final Set<Class<?>> seen = new HashSet<>();

  private StateSchema() {}

  /**
   * Returns the hash as eight hexadecimal digits.
   *
   * @param version a number that the application increments when the meaning of the state changes
   *     but its structure does not
   */
  static String hash(Class<?> state, int version) {
    var schema = new StateSchema();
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
}
