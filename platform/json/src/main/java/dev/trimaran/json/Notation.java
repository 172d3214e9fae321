package dev.trimaran.json;

import dev.trimaran.base.reflect.JacksonVersion;
import dev.trimaran.base.reflect.TypeCaches;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.SimpleLookupCache;

/** The two notations in which values are stored. Each is a stored format. */
public enum Notation {
  /** The toolkit's. The field {@code kind} names a subtype, and a record has only components. */
  EVENTS(PlainTypes.KIND_FIELD),

  /** That of maps and caches. {@code @type} names a subtype, and a record also has its getters. */
  ENTRIES(SealedTypes.TYPE_PROPERTY);

  static {
    JacksonVersion.check(
        JacksonAnnotationIntrospector.class, PackageVersion.VERSION.getMinorVersion());
  }

  private final String typeProperty;

  Notation(String typeProperty) {
    this.typeProperty = typeProperty;
  }

  /** Each notation's mapper is built on its first use. */
  private static final class Events {
    static final JsonMapper MAPPER =
        builder()
            .annotationIntrospector(new PlainTypes(null))
            .accessorNaming(new RecordNames())
            .addModule(new ExactValues(EVENTS))
            .build();
    static final JsonValues VALUES = shared(EVENTS, MAPPER);
  }

  private static final class Entries {
    static final JsonMapper MAPPER =
        entries()
            .annotationIntrospector(new PlainTypes(new SealedTypes()))
            .addModule(
                new ExactValues(ENTRIES).addAbstractTypeMapping(Set.class, LinkedHashSet.class))
            .build();
    static final JsonValues VALUES = shared(ENTRIES, MAPPER);
  }

  private static final class Keys {
    static final JsonMapper MAPPER =
        entries()
            .annotationIntrospector(new SealedTypes())
            .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build();

    static {
      TypeCaches.register(MAPPER::clearCaches);
    }
  }

  /** Returns the property that names the subtype of a sealed type. */
  public String typeProperty() {
    return typeProperty;
  }

  /** Returns the mapper that defines the notation. It checks nothing. */
  public JsonMapper mapper() {
    return this == EVENTS ? Events.MAPPER : Entries.MAPPER;
  }

  /** Returns the checked codecs of the notation. */
  public JsonValues checked() {
    return this == EVENTS ? Events.VALUES : Entries.VALUES;
  }

  /**
   * Returns the mapper that writes the keys of maps and caches. A key is found by its bytes, so
   * this mapper must never gain an extension that changes them.
   */
  public static JsonMapper keyWriter() {
    return Keys.MAPPER;
  }

  private static JsonValues shared(Notation notation, JsonMapper mapper) {
    var values = new JsonValues(notation, mapper);
    TypeCaches.register(values::clearCaches);
    return values;
  }

  private static JsonMapper.Builder builder() {
    // The reader must accept everything that the writer produces.
    var limits =
        StreamReadConstraints.builder()
            .maxStringLength(Integer.MAX_VALUE)
            .maxNameLength(Integer.MAX_VALUE)
            .maxNumberLength(Integer.MAX_VALUE)
            .build();
    // Without this feature, Jackson 3.2 and later skip a stored property that also names a subtype.
    // It is found by name, because Spring Boot 4.2 selects Jackson 3.1, which always reads it.
    MapperFeature[] visibleTypeIds =
        Stream.of(MapperFeature.values())
            .filter(feature -> feature.name().equals("EXTERNAL_TYPE_ID_ALWAYS_VISIBLE"))
            .toArray(MapperFeature[]::new);
    return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(limits).build())
        .enable(visibleTypeIds)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(
            DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
            DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
        .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
  }

  private static JsonMapper.Builder entries() {
    return builder()
        .typeFactory(new DeclaredTypes())
        .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS);
  }

  /** Jackson resolves every class name in the data here: type IDs, and fields of type Class. */
  private static final class DeclaredTypes extends TypeFactory {
    private static final long serialVersionUID = 1L;

    DeclaredTypes() {
      super(new SimpleLookupCache<>(16, DEFAULT_MAX_CACHE_SIZE));
    }

    @Override
    public TypeFactory snapshot() {
      return this;
    }

    @Override
    public Class<?> findClass(String name) {
      throw new IllegalArgumentException(
          "class names in data are not supported; use JsonTypeInfo.Id.NAME");
    }
  }
}
