package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Finds Jackson's Kotlin module by name, because it is optional. */
final class KotlinModule {

  private static final String ARTIFACT =
      "tools.jackson.module:jackson-module-kotlin " + PackageVersion.VERSION;

  /** Null if the module is absent or does not work. */
  private static final @Nullable Class<?> MODULE = findModule();

  private KotlinModule() {}

  private static @Nullable Class<?> findModule() {
    try {
      Class<?> module = Class.forName("tools.jackson.module.kotlin.KotlinModule");
      // A missing or mismatched library fails only when it is used.
      JsonMapper probe = JsonMapper.builder().addModule(create(module)).build();
      probe.writeValueAsBytes(
          probe.readValue("{\"first\":1,\"second\":2}", Class.forName("kotlin.Pair")));
      return module;
    } catch (ClassNotFoundException e) {
      return null;
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Exception | Error e) {
      System.getLogger(KotlinModule.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "Kotlin classes are stored like Java classes, because the Kotlin module failed: {0};"
                  + " use {1}, with the kotlin-reflect that it requires",
              e,
              ARTIFACT);
      return null;
    }
  }

  private static JacksonModule create(Class<?> module) {
    try {
      return (JacksonModule) module.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create " + module.getName(), e);
    }
  }

  /** Adds the module if it is available, unless the application has configured its own instance. */
  static void addModule(JsonMapper.Builder builder) {
    List<JacksonModule> modules = new ArrayList<>();
    builder.withModules(modules::add);
    if (MODULE != null && modules.stream().noneMatch(MODULE::isInstance)) {
      builder.addModule(create(MODULE)).addModule(new OptionalPrimitives());
    }
  }

  /** Reads a missing primitive without a default as zero, as in a record. */
  private static final class OptionalPrimitives extends SimpleModule {
    private static final long serialVersionUID = 1;

    @Override
    public void setupModule(SetupContext context) {
      context.insertAnnotationIntrospector(
          new NopAnnotationIntrospector() {
            @Override
            public @Nullable Boolean hasRequiredMarker(
                MapperConfig<?> config, AnnotatedMember member) {
              boolean isOptional =
                  member.getRawType().isPrimitive() && !member.hasAnnotation(JsonProperty.class);
              return isOptional ? Boolean.FALSE : null;
            }
          });
    }
  }

  static boolean isAvailable() {
    return MODULE != null;
  }

  /** The module throws errors and undeclared exceptions for classes that it cannot inspect. */
  static <T> T call(Supplier<T> step) {
    try {
      return step.get();
    } catch (RuntimeException | VirtualMachineError e) {
      throw e;
    } catch (Exception | Error e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns the end of an error message about a type that cannot be read back. */
  static String advice(Type type) {
    return MODULE == null && KotlinClasses.occurIn(type)
        ? "; for Kotlin classes, add " + ARTIFACT
        : "";
  }
}
