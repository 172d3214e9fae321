package dev.trimaran.client.codec;

import dev.trimaran.base.reflect.TypeCaches;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.SimpleLookupCache;

/** The mapper for keys and values. Its output is a stored format. */
final class StoredJson {
  /** The reader must accept everything that the writer produces. */
  private static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .maxNumberLength(Integer.MAX_VALUE)
          .build();

  static final JsonMapper MAPPER = builder().build();

  static {
    TypeCaches.register(MAPPER::clearCaches);
  }

  private StoredJson() {}

  static JsonMapper.Builder builder() {
    return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(LIMITS).build())
        .typeFactory(new DeclaredTypes())
        .annotationIntrospector(new SealedTypes())
        // Keeps the order of a sorted or linked set.
        .addModule(
            new SimpleModule("ordered-sets").addAbstractTypeMapping(Set.class, LinkedHashSet.class))
        // During a rolling upgrade, instances read values that have more or fewer fields.
        .disable(
            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .disable(
            DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
            DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
        .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
        .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
        // Jackson would otherwise write a final collection, but read it back empty.
        .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS);
  }

  /**
   * Splits an object by property name, or an array by index. Each part keeps its exact text,
   * whereas a tree would convert its numbers. Any other value has no parts.
   */
  static Map<String, String> parts(String json) {
    Map<String, String> parts = new LinkedHashMap<>();
    try (JsonParser in = MAPPER.createParser(json.toCharArray())) {
      boolean hasParts = in.nextToken().isStructStart();
      while (hasParts && !in.nextValue().isStructEnd()) {
        String name = isObject(json) ? in.currentName() : String.valueOf(parts.size());
        int start = (int) in.currentTokenLocation().getCharOffset();
        if (in.currentToken().isStructStart() || in.hasToken(JsonToken.VALUE_STRING)) {
          in.skipChildren().finishToken();
          parts.put(name, json.substring(start, (int) in.currentLocation().getCharOffset()));
        } else {
          parts.put(name, in.getString());
        }
      }
    }
    return parts;
  }

  static boolean isObject(String json) {
    return json.startsWith("{");
  }

  /** The inverse of {@link #parts}, for an object. */
  static String object(Map<String, String> properties) {
    var json = new StringJoiner(",", "{", "}");
    properties.forEach((name, value) -> json.add(MAPPER.writeValueAsString(name) + ":" + value));
    return json.toString();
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
