package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.BeanPropertyWriter;

/** The meaning of each property name in the JSON of one class. */
final class ObjectLayout {

  /**
   * A property that is both written and read.
   *
   * @param field the field that holds it, or null if that is unknown
   * @param isHidden whether only {@link Form#FIELDS} has it, so that the JSON may well lack it
   * @param needsDefault whether creating the object skips the field's default
   */
  record Stored(
      String name, JavaType type, @Nullable Field field, boolean isHidden, boolean needsDefault) {}

  /**
   * A property that is written but not read.
   *
   * @param hasField whether the constructor must restore it, because its type cannot be read
   */
  record Derived(Method getter, boolean hasField) {}

  final Class<?> type;
  final List<Stored> fields = new ArrayList<>();

  /** The index in {@link #fields}, by each name and alias. */
  private final Map<String, Integer> indexes;

  /**
   * The name under which each field was last read. Parsers reuse their strings, so comparing one is
   * quicker than a lookup. Threads may overwrite each other's names, which are all correct.
   */
  private final String[] lastNames;

  final Map<String, Derived> derived = new HashMap<>();

  /** The names that the class declares as dropped or ignored, and those that Jackson consumes. */
  final Set<String> known = new HashSet<>();

  /**
   * Inspects a class.
   *
   * @param bean describes the class, or its builder
   */
  ObjectLayout(Mappers mappers, BeanDescription bean, BeanDeserializerBase reader, Class<?> type) {
    DeserializationConfig config = mappers.reader().deserializationConfig();
    this.type = type;
    this.indexes =
        config.isEnabled(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
            ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER)
            : new HashMap<>();
    Map<String, BeanProperty> written = new LinkedHashMap<>();
    mappers.forms().reversed().forEach(form -> written.putAll(mappers.properties(form, type)));
    Map<String, Field> backing = new HashMap<>();
    for (BeanPropertyDefinition property : bean.findProperties()) {
      backing.put(property.getName(), fieldOf(property, type));
    }
    boolean isAllocated = reader.getValueInstantiator() instanceof Instances.Allocation;
    reader
        .properties()
        .forEachRemaining(property -> {
          String name = property.getName();
          if (written.remove(name) == null) {
            known.add(name);
            return;
          }
          indexes.put(name, fields.size());
          property
              .findAliases(config)
              .forEach(each -> indexes.putIfAbsent(each.getSimpleName(), fields.size()));
          Field field = backing.get(name);
          boolean needsDefault =
              field != null
                  && (isAllocated || Initializers.hasBuilderDefault(field))
                  && !isOmittedIfEmpty(mappers, type, name);
          boolean isHidden = !mappers.properties(Form.PROPERTIES, type).containsKey(name);
          fields.add(new Stored(name, property.getType(), field, isHidden, needsDefault));
          addTypeProperty(property);
        });
    addKnown(config, bean);
    written.forEach((name, property) -> addUnread(name, property, backing.get(name) != null));
    if (type.isRecord()) {
      addRecordGetters();
    }
    lastNames = new String[fields.size()];
  }

  /** Returns the index of a field, which is usually the expected one, or -1. */
  int indexOf(String name, int expected) {
    if (expected < lastNames.length && name.equals(lastNames[expected])) {
      return expected;
    }
    int index = indexes.getOrDefault(name, -1);
    if (index == expected) {
      lastNames[index] = name;
    }
    return index;
  }

  private void addTypeProperty(SettableBeanProperty property) {
    if (property.hasValueTypeDeserializer()) {
      known.add(property.getValueTypeDeserializer().getPropertyName());
    }
  }

  private void addKnown(DeserializationConfig config, BeanDescription bean) {
    known.addAll(bean.getIgnoredPropertyNames());
    JsonIgnoreProperties.Value ofBean =
        config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo());
    if (ofBean != null) {
      known.addAll(ofBean.getIgnored());
    }
    known.addAll(droppedNames());
    if (bean.getObjectIdInfo() != null) {
      known.add(bean.getObjectIdInfo().getPropertyName().getSimpleName());
    }
  }

  /** Returns the names in the class's own {@code JsonIgnoreProperties}. */
  List<String> droppedNames() {
    return JacksonChoices.onClass(type)
        .filter(JsonIgnoreProperties.class::isInstance)
        .limit(1)
        .flatMap(each -> List.of(((JsonIgnoreProperties) each).value()).stream())
        .toList();
  }

  private void addUnread(String name, BeanProperty property, boolean hasField) {
    if (indexes.containsKey(name) || known.contains(name)) {
      return;
    }
    if (property.getMember() == null
        || !property.getMember().getDeclaringClass().isAssignableFrom(type)) {
      // A part with @JsonUnwrapped contributes its fields.
      indexes.put(name, fields.size());
      fields.add(new Stored(name, property.getType(), null, false, false));
    } else if (property.getMember().getMember() instanceof Method getter) {
      derived.put(name, new Derived(getter, hasField));
    } else {
      known.add(name);
    }
  }

  /** The toolkit wrote the getters of records before release 0.3.0. */
  private void addRecordGetters() {
    for (Method method : type.getMethods()) {
      String name = method.getName().replaceFirst("^(get|is)(?=.)", "");
      if (method.getParameterCount() == 0
          && !name.equals(method.getName())
          && method.trySetAccessible()) {
        derived.putIfAbsent(
            Character.toLowerCase(name.charAt(0)) + name.substring(1), new Derived(method, false));
      }
    }
  }

  /** Returns the field of a property of a plain class, or null. */
  static @Nullable Field fieldOf(BeanPropertyDefinition property, Class<?> type) {
    if (!StoredFields.hasOwnFields(type)) {
      return null;
    }
    String name = property.hasField() ? property.getField().getName() : property.getInternalName();
    return ClassFields.of(type).all().reversed().stream()
        .filter(
            field -> field.getName().equals(name) && !Modifier.isTransient(field.getModifiers()))
        .findFirst()
        .orElse(null);
  }

  /** Returns whether the JSON lacks a property when it is null or 0, so that this is its value. */
  static boolean isOmittedIfEmpty(Mappers mappers, Class<?> type, String name) {
    return mappers.properties(Form.PROPERTIES, type).get(name) instanceof BeanPropertyWriter writer
        && writer.willSuppressNulls()
        && (!writer.getType().isPrimitive()
            || writer
                    .findPropertyInclusion(mappers.base.serializationConfig(), type)
                    .getValueInclusion()
                == JsonInclude.Include.NON_DEFAULT);
  }

  /** Returns whether a value is that of a field which was never assigned. */
  static boolean isZero(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case Boolean flag -> !flag;
      case Character letter -> letter == 0;
      case Number number -> number.doubleValue() == 0;
      default -> false;
    };
  }
}
