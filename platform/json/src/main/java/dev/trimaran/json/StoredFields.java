package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.introspect.VisibilityChecker;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Decides which fields of a class that is not a record a {@link Form} has, and their names.
 *
 * <p>A field and its bean property can have different names, such as {@code isUrgent} and {@code
 * urgent}. Both are read. If the property has a setter, its name is written, except for a Kotlin
 * class in a map or a cache.
 */
final class StoredFields extends SimpleModule {

  private static final long serialVersionUID = 1;

  private final JsonMapper base;
  private final boolean keepsKotlinNames;
  private final boolean callsGetters;
  private final boolean storesAllFields;

  /** The properties that the base mapper writes for each class. */
  private final transient Map<Class<?>, List<BeanPropertyDefinition>> beans =
      new ConcurrentHashMap<>();

  StoredFields(Mappers mappers, Form form) {
    super("stored fields");
    this.base = mappers.base;
    this.keepsKotlinNames = mappers.notation == Notation.ENTRIES && mappers.hasKotlinModule();
    this.callsGetters = form != Form.FIELDS;
    this.storesAllFields = form == Form.FIELDS || mappers.isForStates;
  }

  @Override
  public void setupModule(SetupContext context) {
    context.appendAnnotationIntrospector(new Names());
    context.addSerializerModifier(new Selection());
  }

  static boolean isPlainClass(Class<?> type) {
    return !ClassFields.isJdk(type) && !type.isRecord() && !Enum.class.isAssignableFrom(type);
  }

  /** Returns whether a plain class can be stored by its fields alone. */
  static boolean hasOwnFields(Class<?> type) {
    return isPlainClass(type)
        && ClassFields.of(type).jdkBase() == Object.class
        && ClassFields.of(type).isAccessible();
  }

  private List<BeanPropertyDefinition> beanProperties(Class<?> owner) {
    return beans.computeIfAbsent(
        owner,
        _ -> {
          JavaType type = base.constructType(owner);
          ClassIntrospector classes = base.serializationConfig().classIntrospectorInstance();
          return classes
              .introspectForSerialization(type, classes.introspectClassAnnotations(type))
              .findProperties();
        });
  }

  /** Returns the bean property of a field, getter or parameter, if it has another name. */
  private @Nullable BeanPropertyDefinition otherName(MapperConfig<?> config, Annotated annotated) {
    if (!(annotated instanceof AnnotatedMember member)
        || !isPlainClass(member.getDeclaringClass())) {
      return null;
    }
    String name =
        Objects.requireNonNullElse(
            config.getAnnotationIntrospector().findImplicitPropertyName(config, member),
            member instanceof AnnotatedField ? member.getName() : "");
    return beanProperties(member.getDeclaringClass()).stream()
        .filter(property -> property.hasGetter() && !property.hasField())
        .filter(property -> !property.isExplicitlyNamed())
        .filter(property -> !property.getInternalName().equals(name))
        .filter(property -> isGetterOf(name, property.getGetter().getName()))
        .findFirst()
        .orElse(null);
  }

  /** Returns whether a field is stored under the name of its bean property. */
  private boolean isWritten(BeanPropertyDefinition bean) {
    return bean.hasSetter()
        && !(keepsKotlinNames && KotlinClasses.isKotlin(bean.getSetter().getDeclaringClass()));
  }

  /** Kotlin adds a suffix to the getter of a value class or of an internal property. */
  static boolean isGetterOf(String field, String getter) {
    String plain = getter.split("[-$]", 2)[0];
    return !field.isEmpty() && (plain.equals(field) || plain.equalsIgnoreCase("get" + field));
  }

  private final class Names extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public VisibilityChecker findAutoDetectVisibility(
        MapperConfig<?> config, AnnotatedClass type, VisibilityChecker checker) {
      Class<?> raw = type.getRawType();
      if (!hasOwnFields(raw)) {
        return checker;
      }
      VisibilityChecker fields = checker.withFieldVisibility(Visibility.ANY);
      return callsGetters
          ? fields
          : fields.withGetterVisibility(Visibility.NONE).withIsGetterVisibility(Visibility.NONE);
    }

    @Override
    public @Nullable PropertyName findNameForSerialization(
        MapperConfig<?> config, Annotated annotated) {
      BeanPropertyDefinition bean = otherName(config, annotated);
      return bean != null && isWritten(bean) ? bean.getFullName() : null;
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(
        MapperConfig<?> config, Annotated annotated) {
      BeanPropertyDefinition bean = otherName(config, annotated);
      return bean != null && !isWritten(bean) ? List.of(bean.getFullName()) : null;
    }
  }

  /** Omits the private fields that are visible to Jackson, but are not part of the value. */
  private final class Selection extends ValueSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> all) {
      List<BeanPropertyWriter> stored = new ArrayList<>(all);
      stored.removeIf(writer ->
          writer.getMember() instanceof AnnotatedField field && !isStored(bean.get(), field));
      return stored;
    }

    private boolean isStored(BeanDescription bean, AnnotatedField field) {
      Member member = field.getMember();
      if (beanProperties(bean.getBeanClass()).stream()
          .anyMatch(each -> each.hasField() && each.getField().getMember().equals(member))) {
        return true;
      }
      if (field.getName().endsWith("$delegate")) { // Kotlin's "by lazy"
        return false;
      }
      return storesAllFields
          || bean.findProperties().stream()
              .anyMatch(each -> field.equals(each.getField()) && each.hasConstructorParameter())
          || Stream.of(field.getDeclaringClass().getDeclaredMethods())
              .filter(method -> !List.of("hashCode", "toString").contains(method.getName()))
              .anyMatch(method ->
                  method.getName().equals(field.getName()) && method.getParameterCount() == 0);
    }
  }
}
