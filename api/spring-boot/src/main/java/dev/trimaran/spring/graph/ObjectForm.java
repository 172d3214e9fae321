package dev.trimaran.spring.graph;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.reflect.ClassFields;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.AbstractCollection;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.objenesis.instantiator.ObjectInstantiator;
import org.springframework.stereotype.Component;
import org.springframework.util.ReflectionUtils;

/**
 * An object of the application or of a library, as the values of its fields. Only a local entry has
 * the {@link TransientFields}. An object that is one of the {@link Singletons} is written as its
 * name.
 */
final class ObjectForm implements Form {
  private static final PerClass<ObjectInstantiator<?>> ALLOCATORS =
      new PerClass<>(type -> new SpringObjenesis().getInstantiatorOf(type));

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

  private static final Map<Class<?>, Object> ZEROS =
      Map.of(
          boolean.class,
          false,
          char.class,
          (char) 0,
          byte.class,
          (byte) 0,
          short.class,
          (short) 0,
          int.class,
          0,
          long.class,
          0L,
          float.class,
          0f,
          double.class,
          0d);

  final boolean refillsTransients;

  private final Class<?> type;
  private final boolean isRecord;
  private final List<Field> fields;
  private final List<String> steps;
  private final Singletons singletons;
  private final Restorer restorer;
  private final int[] containerFields;
  private final boolean hasElements;
  private final long shape;
  private final Fidelity fidelity;

  /** Only a first copy shows whether the JVM allows creating an object and setting its fields. */
  private volatile boolean hasBeenRead;

  /** Only a constructor can initialize a record, or the JDK's part of a collection. */
  private final @Nullable Constructor<?> constructor;

  private final @Nullable ObjectInstantiator<?> allocator;

  ObjectForm(Class<?> type) {
    check(type);
    this.type = type;
    isRecord = type.isRecord();
    fields = ClassFields.of(type).all();
    steps = fields.stream().map(field -> "." + field.getName()).toList();
    containerFields =
        IntStream.range(0, fields.size())
            .filter(i -> Tables.isContainer(fields.get(i).getType()))
            .toArray();
    hasElements = CONTAINER_BASES.contains(ClassFields.of(type).jdkBase());
    constructor = isRecord || hasElements ? findConstructor() : null;
    allocator = constructor == null ? ALLOCATORS.get(type) : null;
    String description =
        fields.stream()
            .map(field -> field.getGenericType().getTypeName() + " " + field.getName())
            .collect(Collectors.joining(",", type.getGenericSuperclass() + ":", ""));
    shape = HexFormat.fromHexDigitsToLong(Digests.sha256Hex(description.getBytes(UTF_8)), 0, 16);
    refillsTransients = TransientFields.of(type).mayBeRefilled;
    singletons = Singletons.of(type);
    restorer = new Restorer(type, hasElements);
    if (hasElements) {
      fidelity = Fidelity.PREFERS_SERIALIZATION;
    } else if (constructor == null || ClassCode.onlyAssigns(constructor)) {
      fidelity = restorer.fidelity();
    } else {
      fidelity = restorer.fidelity().worse(Fidelity.UNCERTAIN);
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

  @Override
  public Fidelity fidelity(Object value) {
    Fidelity ofFields = hasBeenRead ? fidelity : fidelity.worse(Fidelity.UNCERTAIN);
    return ofFields == Fidelity.EXACT || constantName(value).isEmpty() ? ofFields : Fidelity.EXACT;
  }

  /** Frameworks change final fields by reflection, which the JVM prevents only for records. */
  boolean isImmutable() {
    return isRecord && restorer.fidelity() == Fidelity.EXACT;
  }

  /** Returns the name of the constant that holds an object, or an empty string. */
  String constantName(Object value) {
    return singletons.nameOf(value);
  }

  @Override
  public void write(Object value, GraphWriter out) {
    if (isRecord) {
      writeFields(value, out);
      out.register(value);
      return;
    }
    String constant = constantName(value);
    out.bytes.string(constant);
    if (constant.isEmpty()) {
      if (!(value instanceof Serializable)) {
        out.ruleOutSerialization();
      }
      out.register(value);
      writeFields(value, out);
      if (hasElements) {
        ContainerForm.writeElements(value, out);
      }
    }
  }

  private void writeFields(Object value, GraphWriter out) {
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      if (!out.forms.isLocal
          && TransientFields.isWithheld(field)
          && TransientFields.holdsData(field, value)) {
        out.withhold(field);
      } else {
        out.write(ClassFields.get(field, value), steps.get(i));
      }
    }
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    if (isRecord) {
      return in.register(restorer.finish(readRecord(in), in));
    }
    String constant = in.bytes.string();
    if (!constant.isEmpty()) {
      return singletons.named(constant);
    }
    Object value = create();
    GraphReader.Open open = in.open(value);
    for (int i = 0; i < fields.size(); i++) {
      set(fields.get(i), value, readField(i, in));
    }
    if (hasElements) {
      ContainerForm.readElements(value, in);
    }
    markRead();
    in.replace(open, restorer.finish(value, in));
    return in.close(open);
  }

  private Object readRecord(GraphReader in) throws DecodeException {
    @Nullable Object[] components = new Object[fields.size()];
    for (int i = 0; i < components.length; i++) {
      components[i] = readField(i, in);
    }
    Object value = create(components);
    markRead();
    // Each of many constructors may copy the same shared collection.
    for (int i : containerFields) {
      if (ClassFields.get(fields.get(i), value) != components[i]) {
        in.budget.spend((double) Long.BYTES * sizeIfKnown(components[i]));
      }
    }
    return value;
  }

  private void markRead() {
    if (!hasBeenRead) {
      hasBeenRead = true;
    }
  }

  private static int sizeIfKnown(@Nullable Object component) {
    try {
      return Tables.sizeOf(component);
    } catch (RuntimeException e) {
      return 0; // A constructor can wrap an unloaded association, but cannot have copied it.
    }
  }

  private @Nullable Object readField(int index, GraphReader in) throws DecodeException {
    try {
      return in.read();
    } catch (UncacheableException e) {
      throw e.inside(steps.get(index));
    }
  }

  Object create(@Nullable Object... arguments) {
    if (constructor == null) {
      return requireNonNull(allocator).newInstance();
    }
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new BeanInstantiationException(
          constructor, "Constructor threw exception", Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Sets an accessible field. Since JDK 26, the JVM can deny that for a final field. */
  static void set(Field field, Object owner, @Nullable Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw UncacheableException.containing(
          owner.getClass(),
          "whose final field %s can be set only if Java starts with --enable-final-field-mutation=%s"
              .formatted(
                  field.getName(),
                  Objects.requireNonNullElse(
                      ObjectForm.class.getModule().getName(), "ALL-UNNAMED")));
    }
  }

  static @Nullable Object emptyValue(Field field) {
    return field.getType().isPrimitive() ? ZEROS.get(field.getType()) : null;
  }

  static void clear(List<Field> fields, Object owner) {
    fields.forEach(field -> set(field, owner, emptyValue(field)));
  }

  /** Returns a shallow copy in the state in which {@code defaultReadObject} leaves an object. */
  @SuppressWarnings({"unchecked", "rawtypes"}) // The elements are added as they were found.
  static Object withoutTransients(Object value) {
    Class<?> type = value.getClass();
    boolean hasElements = CONTAINER_BASES.contains(ClassFields.of(type).jdkBase());
    Object copy =
        hasElements ? BeanUtils.instantiateClass(type) : ALLOCATORS.get(type).newInstance();
    if (hasElements && copy instanceof Map map) {
      map.putAll((Map) value);
    } else if (hasElements) {
      ((Collection) copy).addAll((Collection) value);
    }
    for (Field field : ClassFields.of(type).all()) {
      set(
          field,
          copy,
          Hooks.isTransient(field) ? emptyValue(field) : ClassFields.get(field, value));
    }
    return copy;
  }
}
