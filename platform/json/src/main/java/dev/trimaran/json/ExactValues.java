package dev.trimaran.json;

import java.io.File;
import java.lang.reflect.Array;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.StdSerializer;

/** Serializers for values that would not survive a round trip with Jackson's defaults. */
final class ExactValues extends SimpleModule {

  private static final long serialVersionUID = 1;

  private final Notation notation;

  ExactValues(Notation notation) {
    super("exact values");
    this.notation = notation;
    addDeserializer(JsonNode.class, new ExactTree<>(JsonNode.class));
    addDeserializer(ObjectNode.class, new ExactTree<>(ObjectNode.class));
    addSerializer(File.class, new AsText<>(File.class, File::getPath, false));
    addSerializer(Path.class, new AsText<>(Path.class, ExactValues::text, false));
    addDeserializer(Path.class, new PathReader());
    addKeySerializer(Locale.class, new AsText<>(Locale.class, ExactValues::text, true));
  }

  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    context.addKeySerializers(new RecordKeys.Writers(notation));
    context.addKeyDeserializers(new RecordKeys.Readers(notation));
    context.addHandler(new LegacyTypeIds());
    context.addDeserializerModifier(new MissingPrimitives());
  }

  private static String text(Path path) {
    return path.isAbsolute() ? path.toUri().toString() : path.toString();
  }

  /**
   * Converts a locale to text. Uses the language tag if the locale has a script or extensions,
   * because {@code toString} does not preserve those reliably.
   */
  private static String text(Locale locale) {
    return locale.getScript().isEmpty() && !locale.hasExtensions()
        ? locale.toString()
        : locale.toLanguageTag();
  }

  /** Converts a value to its text. */
  private interface Text<T> {
    String of(T value);
  }

  private static final class AsText<T> extends StdSerializer<T> {

    private final Text<T> text;
    private final boolean key;

    AsText(Class<T> type, Text<T> text, boolean key) {
      super(type);
      this.text = text;
      this.key = key;
    }

    @Override
    public void serialize(T value, JsonGenerator json, SerializationContext context) {
      if (key) {
        json.writeName(text.of(value));
      } else {
        json.writeString(text.of(value));
      }
    }
  }

  /** Reads a path, keeping a relative path relative. */
  private static final class PathReader extends StdDeserializer<Path> {

    PathReader() {
      super(Path.class);
    }

    @Override
    public Path deserialize(JsonParser parser, DeserializationContext context) {
      String text = parser.getValueAsString();
      return text.matches("\\w+:/.*") ? Path.of(URI.create(text)) : Path.of(text);
    }
  }

  /**
   * Reads a primitive record component as zero if its field is missing from the JSON. The field is
   * missing if the component was added to the record after the JSON was written. Some Jackson
   * versions would otherwise supply null, which is an error for a primitive.
   */
  private static final class MissingPrimitives extends ValueDeserializerModifier {

    private static final long serialVersionUID = 1;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config,
        BeanDescription.Supplier type,
        ValueDeserializer<?> deserializer) {
      return type.getBeanClass().isPrimitive()
          ? new Primitive(deserializer, type.getBeanClass())
          : deserializer;
    }
  }

  private static final class Primitive extends DelegatingDeserializer {

    private final Class<?> type;

    Primitive(ValueDeserializer<?> delegate, Class<?> type) {
      super(delegate);
      this.type = type;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
      return new Primitive(delegate, type);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return Array.get(Array.newInstance(type, 1), 0);
    }
  }

  /**
   * Reads a format that earlier releases used for three kinds of value: enum constants with class
   * bodies, time zones, and IP addresses. Such a value was written as an array that held the class
   * name and the value's text.
   */
  private static final class LegacyTypeIds extends DeserializationProblemHandler {

    @Override
    public @Nullable Object handleUnexpectedToken(
        DeserializationContext context,
        JavaType type,
        JsonToken token,
        JsonParser parser,
        String failure) {
      boolean hasLegacyFormat =
          type.isEnumType()
              || type.hasRawClass(ZoneId.class)
              || InetAddress.class.isAssignableFrom(type.getRawClass());
      if (!hasLegacyFormat
          || token != JsonToken.START_ARRAY
          || parser.nextToken() != JsonToken.VALUE_STRING
          || !isClassName(parser.getString(), type.getRawClass())) {
        return NOT_HANDLED;
      }
      parser.nextToken();
      Object value = context.readValue(parser, type);
      return parser.nextToken() == JsonToken.END_ARRAY ? value : NOT_HANDLED;
    }

    /** Distinguishes that format from a list of two values, which a changed class has stored. */
    private static boolean isClassName(String text, Class<?> type) {
      if (!type.isEnum()) {
        return text.startsWith(type == ZoneId.class ? "Zone" : "Inet");
      }
      return (type.isSealed() || text.contains(type.getSimpleName()))
          && Stream.of(type.getEnumConstants()).map(Object::toString).noneMatch(text::equals);
    }

    /**
     * Resolves a {@code kind} field that an earlier release wrote. In the JSON of a sealed
     * interface, this field identifies the implementing record. Earlier releases always stored the
     * record's simple name, even if several records of the interface had that name.
     */
    @Override
    public @Nullable JavaType handleUnknownTypeId(
        DeserializationContext context,
        JavaType base,
        String kind,
        TypeIdResolver resolver,
        String failure) {
      return PlainTypes.concreteTypes(base.getRawClass())
          .filter(candidate -> candidate.getSimpleName().equals(kind))
          .reduce((_, last) -> last)
          .map(candidate -> context.constructSpecializedType(base, candidate))
          .orElse(null);
    }
  }
}
