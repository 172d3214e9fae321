package dev.trimaran.spring.graph;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.AbstractCollection;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.stereotype.Component;
import org.springframework.util.ReflectionUtils;

/**
 * An object of the application or of a library, as the values of all its fields, including
 * transient ones. An object that is a constant of its own class, such as a singleton, is written as
 * its name.
 */
final class ObjectForm implements Form {
  private static final SpringObjenesis ALLOCATOR = new SpringObjenesis();

  private static final Set<Class<?>> STATELESS_BASES =
      Set.of(
          Object.class,
          Record.class,
          Number.class,
          AbstractCollection.class,
          AbstractList.class,
          AbstractSet.class,
          AbstractMap.class);
  private static final Set<Class<?>> CONTAINER_BASES =
      Set.of(
          ArrayList.class,
          LinkedList.class,
          HashSet.class,
          LinkedHashSet.class,
          HashMap.class,
          LinkedHashMap.class);

  private final Class<?> type;
  private final List<Field> fields;
  private final List<String> steps;
  private final Map<String, Object> constants = new TreeMap<>();
  private final boolean hasElements;
  private final long shape;

  /** Only a constructor can initialize a record, or the JDK's part of a collection. */
  private final @Nullable Constructor<?> constructor;

  ObjectForm(Class<?> type) {
    check(type);
    this.type = type;
    fields = ClassFields.of(type).all();
    steps = fields.stream().map(field -> "." + field.getName()).toList();
    hasElements = CONTAINER_BASES.contains(ClassFields.of(type).jdkBase());
    constructor = type.isRecord() || hasElements ? findConstructor() : null;
    String description =
        fields.stream()
            .map(field -> field.getGenericType().getTypeName() + " " + field.getName())
            .collect(Collectors.joining(",", type.getGenericSuperclass() + ":", ""));
    shape = HexFormat.fromHexDigitsToLong(Digests.sha256Hex(description.getBytes(UTF_8)), 0, 16);
    for (Field field : type.getDeclaredFields()) {
      if (!type.isRecord()
          && Modifier.isStatic(field.getModifiers())
          && Modifier.isFinal(field.getModifiers())
          && field.getType().isAssignableFrom(type)
          && field.trySetAccessible()) {
        Optional.ofNullable(ClassFields.get(field, null))
            .ifPresent(value -> constants.put(field.getName(), value));
      }
    }
  }

  private static void check(Class<?> type) {
    Class<?> base = ClassFields.of(type).jdkBase();
    if (type.isHidden() || Proxy.isProxyClass(type) || SpringProxy.class.isAssignableFrom(type)) {
      throw UncacheableException.of(type, "which is a lambda or a proxy");
    }
    if (AutoCloseable.class.isAssignableFrom(type)
        || type.getName().startsWith("org.hibernate.")
        || AnnotatedElementUtils.hasAnnotation(type, Component.class)) {
      throw UncacheableException.of(type, "which is a bean or a resource of this process");
    }
    if (!STATELESS_BASES.contains(base) && !CONTAINER_BASES.contains(base)) {
      throw UncacheableException.of(type, "whose fields the JDK hides");
    }
    if (!ClassFields.of(type).isAccessible()) {
      throw UncacheableException.of(type, "whose module does not open its package");
    }
  }

  private Constructor<?> findConstructor() {
    try {
      return hasElements
          ? ReflectionUtils.accessibleConstructor(type)
          : ReflectionUtils.accessibleConstructor(
              type, fields.stream().map(Field::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw UncacheableException.of(
          type, "which extends a collection but has no constructor without parameters");
    }
  }

  @Override
  public String name() {
    return type.getName();
  }

  @Override
  public long shape() {
    return shape;
  }

  /** Returns the name of the constant that holds an object, or an empty string. */
  String constantName(Object value) {
    for (Map.Entry<String, Object> constant : constants.entrySet()) {
      if (constant.getValue() == value) {
        return constant.getKey();
      }
    }
    return "";
  }

  @Override
  public void write(Object value, GraphWriter out) {
    if (type.isRecord()) {
      writeFields(value, out);
      out.register(value);
      return;
    }
    String constant = constantName(value);
    out.bytes.string(constant);
    if (constant.isEmpty()) {
      out.register(value);
      writeFields(value, out);
      if (hasElements) {
        ContainerForm.writeElements(value, out);
      }
    }
  }

  private void writeFields(Object value, GraphWriter out) {
    for (int i = 0; i < fields.size(); i++) {
      out.write(ClassFields.get(fields.get(i), value), steps.get(i));
    }
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    if (type.isRecord()) {
      @Nullable Object[] components = new Object[fields.size()];
      for (int i = 0; i < components.length; i++) {
        components[i] = in.read();
      }
      return in.register(create(components));
    }
    String constant = in.bytes.string();
    if (!constant.isEmpty()) {
      return requireNonNull(constants.get(constant), "the class has no such constant");
    }
    Object value = create();
    GraphReader.Open open = in.open(value);
    for (Field field : fields) {
      ReflectionUtils.setField(field, value, in.read());
    }
    if (hasElements) {
      ContainerForm.readElements(value, in);
    } else if (value instanceof Map || value instanceof Set) {
      in.defer(() -> checkLookups(value));
    }
    return in.close(open);
  }

  Object create(@Nullable Object... arguments) {
    return constructor == null
        ? ALLOCATOR.newInstance(type)
        : BeanUtils.instantiateClass(constructor, arguments);
  }

  /**
   * A library's hash table is copied as it is, but hash codes such as an enum's differ between
   * JVMs.
   */
  private void checkLookups(Object table) {
    boolean findsKeys =
        table instanceof Map<?, ?> map
            ? map.keySet().stream().allMatch(map::containsKey)
            : ((Set<?>) table).stream().allMatch(((Set<?>) table)::contains);
    if (!findsKeys) {
      throw new IllegalArgumentException("the hash codes in a " + name() + " differ in its copy");
    }
  }
}
