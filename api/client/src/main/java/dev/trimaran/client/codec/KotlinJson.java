package dev.trimaran.client.codec;

import dev.trimaran.base.reflect.TypeCaches;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** The mapper of {@link StoredJson} with Jackson's Kotlin module, if the application has it. */
final class KotlinJson {
  /** Null if the module is absent or does not work. */
  private static volatile @Nullable Class<?> module = findModule();

  private static volatile @Nullable JsonMapper mapper;

  static {
    // The module has a cache of classes that cannot be cleared.
    TypeCaches.register(() -> mapper = null);
  }

  private KotlinJson() {}

  private static @Nullable Class<?> findModule() {
    try {
      return Class.forName(
          "tools.jackson.module.kotlin.KotlinModule", false, KotlinJson.class.getClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      return null;
    }
  }

  /** Returns null if the type does not need the module, or if the module is unavailable. */
  static @Nullable JsonMapper mapperFor(Type type) {
    Class<?> found = module;
    if (found == null || !KotlinClasses.occurIn(type)) {
      return null;
    }
    JsonMapper current = mapper;
    if (current == null) {
      current = create(found);
      mapper = current;
    }
    return current;
  }

  private static @Nullable JsonMapper create(Class<?> found) {
    try {
      JsonMapper created =
          StoredJson.builder()
              .annotationIntrospector(new BeanNames())
              .addModule((JacksonModule) found.getConstructor().newInstance())
              .build();
      // A missing or mismatched library fails only when it is used.
      created.writeValueAsBytes(
          created.readValue("{\"first\":1,\"second\":2}", Class.forName("kotlin.Pair")));
      return created;
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Exception | Error e) {
      module = null;
      LoggerFactory.getLogger(KotlinJson.class)
          .warn(
              "Kotlin classes are stored like Java classes, because Jackson's Kotlin module failed: {};"
                  + " use tools.jackson.module:jackson-module-kotlin {},"
                  + " with the kotlin-reflect that it requires",
              e.toString(),
              PackageVersion.VERSION);
      return null;
    }
  }

  /**
   * Also reads a property by the name that it has without the module, such as {@code active} for
   * {@code isActive}. The property's default would otherwise replace the stored value.
   */
  private static final class BeanNames extends SealedTypes {
    private static final long serialVersionUID = 1;

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(
        MapperConfig<?> config, Annotated annotated) {
      List<PropertyName> declared = super.findPropertyAliases(config, annotated);
      if (!(annotated instanceof AnnotatedMember member)
          || !KotlinClasses.occurIn(member.getDeclaringClass())) {
        return declared;
      }
      Class<?> owner = member.getDeclaringClass();
      String name =
          Objects.requireNonNullElse(
              config.getAnnotationIntrospector().findImplicitPropertyName(config, member),
              member.getName());
      List<PropertyName> aliases = new ArrayList<>(Objects.requireNonNullElse(declared, List.of()));
      for (BeanPropertyDefinition property : beanProperties(owner)) {
        if (property.hasGetter()
            && isGetterOf(name, property.getGetter().getName())
            && !property.hasField()
            && !property.isExplicitlyNamed()
            && !property.getName().equals(name)) {
          aliases.add(property.getFullName());
        }
      }
      return aliases.isEmpty() ? null : aliases;
    }

    /** The compiler adds a suffix to the getter of a value class or of an internal property. */
    private static boolean isGetterOf(String property, String getter) {
      String plain = getter.split("[-$]", 2)[0];
      return plain.equals(property) || plain.equalsIgnoreCase("get" + property);
    }

    private static List<BeanPropertyDefinition> beanProperties(Class<?> owner) {
      JavaType type = StoredJson.MAPPER.constructType(owner);
      ClassIntrospector classes =
          StoredJson.MAPPER.serializationConfig().classIntrospectorInstance();
      return classes
          .introspectForSerialization(type, classes.introspectClassAnnotations(type))
          .findProperties();
    }
  }
}
