package dev.trimaran.events.testkit;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.json.Notation;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates variants of an application's JSON mapper that behave as the mapper did in earlier
 * Trimaran releases. {@link GoldenEvents} uses these variants to check files that those releases
 * wrote in a different JSON notation. The application's own modules and settings are preserved.
 * When a release changes the notation, add the previous behavior here.
 */
final class EarlierMappers {

  private EarlierMappers() {}

  /**
   * Returns the variants of a mapper for the earlier releases. If the mapper is not derived from
   * {@link PlainJson#MAPPER}, returns only the mapper itself.
   */
  static List<JsonMapper> of(JsonMapper mapper) {
    List<JacksonModule> modules = new ArrayList<>();
    mapper.rebuild().withModules(modules::add);
    if (!modules.removeIf(EarlierMappers::isFromToolkit)) {
      return List.of(mapper);
    }
    JsonMapper.Builder release010 = mapper.rebuild().removeAllModules().addModules(modules);
    JsonMapper.Builder release020 = mapper.rebuild();
    AnnotationIntrospector introspector = release020.annotationIntrospector();
    if (isFromToolkit(introspector)) {
      release010.annotationIntrospector(new LegacyTypeIds(false));
      release020.annotationIntrospector(
          AnnotationIntrospector.pair(introspector, new LegacyTypeIds(true)));
    }
    if (isFromToolkit(mapper.serializationConfig().getAccessorNaming())) {
      release010.accessorNaming(new DefaultAccessorNamingStrategy.Provider());
      release020.accessorNaming(new LegacyGetterNaming());
    }
    // Release 0.1.0 used Jackson's default date settings, unless the application had changed them.
    // It is not known which case applies, so a mapper is returned for each.
    JsonMapper release010WithCustomDates = release010.build();
    JsonMapper release010WithDefaultDates =
        release010WithCustomDates
            .rebuild()
            .enable(
                DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
            .disable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
            .build();
    return List.of(release020.build(), release010WithDefaultDates, release010WithCustomDates);
  }

  private static boolean isFromToolkit(Object part) {
    return part.getClass().getPackageName().equals(Notation.class.getPackageName());
  }

  /**
   * Adds the class name to the JSON of a value whose type is sealed, as earlier releases did.
   * Release 0.1.0 added it for every sealed type. Release 0.2.0 differed from the current release
   * only by adding it for time zones.
   */
  private static final class LegacyTypeIds extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    private interface ByKind {}

    private final boolean zonesOnly;

    LegacyTypeIds(boolean zonesOnly) {
      this.zonesOnly = zonesOnly;
    }

    @Override
    public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
        MapperConfig<?> config, Annotated annotated) {
      JsonTypeInfo.Value annotation = super.findPolymorphicTypeInfo(config, annotated);
      boolean writesClassName =
          annotated.getAnnotated() instanceof Class<?> type
              && (zonesOnly ? type == ZoneId.class : type.isSealed());
      return annotation == null && writesClassName
          ? JsonTypeInfo.Value.from(ByKind.class.getAnnotation(JsonTypeInfo.class))
          : annotation;
    }
  }

  /**
   * Reproduces the behavior of release 0.2.0, which wrote an extra JSON field for each getter of a
   * record. A getter such as {@code getName()} was ignored if the record had a component {@code
   * name}.
   */
  private static final class LegacyGetterNaming extends DefaultAccessorNamingStrategy.Provider {
    private static final long serialVersionUID = 1;

    @Override
    public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass type) {
      return new DefaultAccessorNamingStrategy.RecordNaming(config, type) {
        @Override
        public @Nullable String findNameForRegularGetter(AnnotatedMethod method, String name) {
          return unlessComponent(name, super.findNameForRegularGetter(method, name));
        }

        @Override
        public @Nullable String findNameForIsGetter(AnnotatedMethod method, String name) {
          return unlessComponent(name, super.findNameForIsGetter(method, name));
        }

        private @Nullable String unlessComponent(String method, @Nullable String property) {
          boolean component =
              Arrays.stream(type.getRawType().getRecordComponents())
                  .anyMatch(one -> one.getName().equals(property));
          return component && !method.equals(property) ? null : property;
        }
      };
    }
  }
}
