package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.KeyDeserializers;
import tools.jackson.databind.deser.jdk.JDKKeyDeserializers;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.ser.std.StdSerializer;
import tools.jackson.databind.type.TypeFactory;

/**
 * Supports maps whose keys are records. JSON keys must be strings, so such a key is written as a
 * string that contains the record's JSON.
 *
 * <p>If a record overrides {@code toString} and can be recreated from that text, the text is used
 * as the key instead. Earlier releases always used {@code toString}, which produced keys such as
 * {@code Sku[code=tea]}. Those keys can still be read.
 */
final class RecordKeys {

  private RecordKeys() {}

  /** Classes of the JDK that Jackson writes as keys but cannot read. */
  private static final Set<Class<?>> UNREADABLE_KEY_TYPES =
      Set.of(
          Path.class,
          Charset.class,
          TimeZone.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** Returns whether this class must handle the key type because Jackson cannot parse it. */
  private static boolean needsCustomHandling(JavaType type, BeanDescription.Supplier description) {
    Class<?> raw = type.getRawClass();
    boolean plain =
        raw.isRecord() || UNREADABLE_KEY_TYPES.contains(raw) || PlainTypes.hasKindField(raw);
    return (plain || type.isContainerType() || type.isReferenceType())
        && description.get().findJsonKeyAccessor() == null
        && description.get().findJsonValueAccessor() == null;
  }

  static final class Writers extends Serializers.Base {
    private final Notation notation;

    Writers(Notation notation) {
      this.notation = notation;
    }

    @Override
    public @Nullable ValueSerializer<?> findSerializer(
        SerializationConfig config,
        JavaType type,
        BeanDescription.Supplier description,
        JsonFormat.@Nullable Value format) {
      return needsCustomHandling(type, description) ? new Writer(notation, type) : null;
    }
  }

  record Readers(Notation notation) implements KeyDeserializers {
    @Override
    public @Nullable KeyDeserializer findKeyDeserializer(
        JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
      return needsCustomHandling(type, description) ? new Reader(notation, type) : null;
    }
  }

  private static final class Writer extends StdSerializer<Object> {

    private final Notation notation;
    private final JavaType type;

    Writer(Notation notation, JavaType type) {
      super(Object.class);
      this.notation = notation;
      this.type = type;
    }

    @Override
    public void serialize(Object key, JsonGenerator json, SerializationContext context) {
      String text = key.toString();
      boolean custom =
          key instanceof Record && !text.startsWith(key.getClass().getSimpleName() + "[");
      json.writeName(
          custom && roundTrips(text, key)
              ? text
              : notation.mapper().writerFor(type).writeValueAsString(key));
    }

    private boolean roundTrips(String text, Object key) {
      JsonMapper mapper = notation.mapper();
      TypeFactory types = mapper.getTypeFactory();
      var map = types.constructMapType(Map.class, type, types.constructType(Object.class));
      try {
        Map<?, ?> read = mapper.readValue(mapper.writeValueAsString(Map.of(text, 0)), map);
        return read.containsKey(key);
      } catch (JacksonException e) {
        return false;
      }
    }
  }

  private static final class Reader extends KeyDeserializer {

    private final Notation notation;
    private final JavaType type;

    Reader(Notation notation, JavaType type) {
      this.notation = notation;
      this.type = type;
    }

    @Override
    public Object deserializeKey(String key, DeserializationContext context) {
      if (!type.getRawClass().isRecord() || key.startsWith("{")) {
        try {
          return notation.checked().reader().readValue(key, type);
        } catch (StreamReadException e) {
          // The key is not JSON, so it is the output of toString().
        }
      }
      Object legacy = RecordText.read(type.getRawClass(), key, context);
      if (legacy != null) {
        return legacy;
      }
      KeyDeserializer custom = JDKKeyDeserializers.findStringBasedKeyDeserializer(context, type);
      return custom == null
          ? context.handleWeirdKey(type.getRawClass(), key, "not a valid map key of this type")
          : custom.deserializeKey(key, context);
    }
  }
}
