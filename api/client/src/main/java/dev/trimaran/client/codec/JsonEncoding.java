package dev.trimaran.client.codec;

import java.lang.reflect.Type;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.SimpleLookupCache;

/** JSON of a declared type. */
final class JsonEncoding {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .typeFactory(new DeclaredTypes())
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
          .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
          .build();

  private JsonEncoding() {}

  static Encoding of(Type type) {
    ObjectWriter writer = MAPPER.writerFor(MAPPER.constructType(type));
    ObjectReader reader = MAPPER.readerFor(MAPPER.constructType(type));
    var isVerified = new AtomicBoolean();
    return new Encoding(
        type,
        value -> {
          byte[] json = writer.writeValueAsBytes(value);
          // A class that cannot be read back must fail before its first value is stored.
          if (!isVerified.get()) {
            reader.readValue(json);
            isVerified.set(true);
          }
          return json;
        },
        reader::readValue);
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
