package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** The instances of a class whose identity matters. Such an instance is stored as its name. */
public final class Singletons {
  private static final PerClass<Singletons> ALL = new PerClass<>(Singletons::new);

  private final Class<?> type;
  private final Map<String, Object> constants = new TreeMap<>();

  /** The constants that a related class declares. Release 0.5.0 writes their fields instead. */
  private final List<Object> foreign = new ArrayList<>();

  /** Whether only the class can create instances, and a static variable or registry holds them. */
  private boolean isInterned;

  /** Whether the class has a constant {@code new Object()}, with which it may compare a field. */
  private boolean hasSentinel;

  public static Singletons of(Class<?> type) {
    return ALL.get(type);
  }

  private Singletons(Class<?> type) {
    this.type = type;
    if (ClassFields.isJdk(type)
        || type.isRecord()
        || type.isArray()
        || Enum.class.isAssignableFrom(type)) {
      return;
    }
    for (Field field : staticFields(type)) {
      Object value = constantIn(field);
      if (type.isInstance(value)) {
        constants.put(field.getName(), value);
      }
      hasSentinel |= value != null && value.getClass() == Object.class;
    }
    if (!ClassFields.overridesEquals(type) && !Hooks.of(type).mayIntern()) {
      findInRelatives();
    }
  }

  private void findInRelatives() {
    boolean isControlled =
        Stream.of(type.getDeclaredConstructors())
            .allMatch(each -> Modifier.isPrivate(each.getModifiers()) || each.isSynthetic());
    // The name of a mutable object that anyone can create does not stand for its state.
    if (!isControlled && !ClassFields.of(type).all().stream().allMatch(Singletons::isFinal)) {
      return;
    }
    Set<Class<?>> relatives = new LinkedHashSet<>(ClassCode.hierarchy(type));
    relatives.addAll(ClassUtils.getAllInterfacesForClassAsSet(type));
    relatives.addAll(nestedClasses(type));
    Stream.ofNullable(type.getEnclosingClass()).forEach(relatives::add);
    for (Class<?> relative : relatives) {
      for (Field field : staticFields(relative)) {
        // Reading a field initializes its class, so the field's type must suggest an instance.
        Object value = field.getType() == Object.class ? null : constantIn(field);
        if (type.isInstance(value) && !constants.containsValue(value)) {
          constants.put(relative.getName() + "." + field.getName(), value);
          foreign.add(value);
        }
        isInterned |= isControlled && relative != type.getEnclosingClass() && isRegistry(field);
      }
    }
  }

  private boolean isRegistry(Field field) {
    ResolvableType declared = ResolvableType.forField(field);
    return (field.getType() == type && !isFinal(field))
        || field.getType().getComponentType() == type
        || declared.asCollection().resolveGeneric(0) == type
        || declared.asMap().resolveGeneric(1) == type;
  }

  static List<Class<?>> nestedClasses(Class<?> type) {
    try {
      return List.of(type.getDeclaredClasses());
    } catch (LinkageError e) {
      return List.of(); // A nested class can need an optional dependency.
    }
  }

  private static List<Field> staticFields(Class<?> owner) {
    try {
      return Stream.of(owner.getDeclaredFields())
          .filter(field -> Modifier.isStatic(field.getModifiers()))
          .filter(Field::trySetAccessible)
          .toList();
    } catch (LinkageError e) {
      return List.of(); // A field of a related class can need an optional dependency.
    }
  }

  private @Nullable Object constantIn(Field field) {
    return isFinal(field) && field.getType().isAssignableFrom(type)
        ? ClassFields.get(field, null)
        : null;
  }

  private static boolean isFinal(Field field) {
    return Modifier.isFinal(field.getModifiers());
  }

  /** Returns the name of the constant that holds an object, or an empty string. */
  public String nameOf(Object value) {
    for (Map.Entry<String, Object> constant : constants.entrySet()) {
      if (constant.getValue() == value) {
        return constant.getKey();
      }
    }
    return "";
  }

  public Object named(String name) {
    return requireNonNull(constants.get(name), "the class has no such constant");
  }

  boolean needCheck() {
    return isInterned || hasSentinel || !foreign.isEmpty();
  }

  /** Rejects a copy that may duplicate a singleton. */
  void check(Object copy) {
    if (isInterned
        || foreign.stream().anyMatch(each -> GraphCodec.difference(each, copy) == null)) {
      throw UncacheableException.containing(
          type, "which may be a singleton, and has neither equals nor readResolve");
    }
    for (Field field : hasSentinel ? ClassFields.of(type).all() : List.<Field>of()) {
      Object part = ClassFields.get(field, copy);
      if (part != null && part.getClass() == Object.class) {
        throw UncacheableException.containing(
            type,
            "whose field " + field.getName() + " may hold a constant that equals only itself");
      }
    }
  }
}
