package dev.trimaran.raft.typed.encoding;

import dev.trimaran.base.Checks;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives shapes from declared types, and rejects the types that could not be read back. */
final class Shapes {

  /** A shape is registered before its parts are derived, which allows recursive types. */
  private final Map<Class<?>, Shape> known = new HashMap<>(OptionalNumberShape.ALL);

  private final boolean sortsEnums;

  Shapes(boolean sortsEnums) {
    this.sortsEnums = sortsEnums;
  }

  /** Returns the shape of a type. Errors name {@code place} as the type's user. */
  Shape of(Type type, String place) {
    if (type instanceof ParameterizedType generic) {
      ContainerShape.Kind kind = ContainerShape.KINDS.get((Class<?>) generic.getRawType());
      if (kind != null) {
        Type[] arguments = generic.getActualTypeArguments();
        Shape first = of(arguments[0], place);
        return new ContainerShape(
            kind,
            arguments.length == 1 ? first : new ContainerShape.Pair(first, of(arguments[1], place)),
            generic,
            sortsEnums);
      }
    } else if (type instanceof Class<?> plain) {
      Shape shape = known.get(plain);
      if (shape != null) {
        return shape;
      } else if (ScalarShape.supports(plain)) {
        return ScalarShape.of(plain);
      } else if (plain.isInterface() && plain.isSealed()) {
        return sealed(plain);
      } else if (Structure.supports(plain)) {
        return object(plain);
      }
    }
    throw new IllegalArgumentException(
        place
            + " has the type "
            + type.getTypeName()
            + ", which cannot be stored; use a record, sealed interface or final class"
            + " without type parameters or a superclass, a List, Set, Map, Deque or Optional,"
            + " or a simple value such as a number, String, enum, Instant or URI");
  }

  /** Returns the shapes of all records, classes and sealed interfaces, among others. */
  Collection<Shape> all() {
    return known.values();
  }

  private Shape object(Class<?> type) {
    var shape = new ObjectShape(Structure.of(type), new LinkedHashMap<>());
    known.put(type, shape);
    for (Field field : shape.structure().fields()) {
      Shape content = of(field.getGenericType(), type.getSimpleName() + "." + field.getName());
      shape.properties().put(field.getName(), new ObjectShape.Property(field, content));
    }
    return shape;
  }

  private Shape sealed(Class<?> type) {
    var shape = new SealedShape(type, new TreeMap<>());
    known.put(type, shape);
    for (Class<?> variant : implementations(type).distinct().toList()) {
      Shape content = of(variant, "an implementation of " + type.getSimpleName());
      Checks.argument(
          shape.variants().put(variant.getSimpleName(), content) == null,
          "%s has two implementations named %s; rename one"
              .formatted(type.getName(), variant.getSimpleName()));
    }
    return shape;
  }

  private static Stream<Class<?>> implementations(Class<?> type) {
    return type.isInterface() && type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(Shapes::implementations)
        : Stream.of(type);
  }
}
