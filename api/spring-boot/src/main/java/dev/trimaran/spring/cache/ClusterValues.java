package dev.trimaran.spring.cache;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimaran.client.api.Codec;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.support.NullValue;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * Encodes the values of one distributed Spring cache. Null is the single byte 0xFF, which never
 * occurs in UTF-8. A binary value that starts with that byte gets another 0xFF in front.
 */
final class ClusterValues implements Codec<Object> {
  /**
   * Stands for an entry that cannot be decoded, typically after a deployment has changed the type.
   */
  enum Unreadable {
    ENTRY
  }

  private static final Logger LOG = LoggerFactory.getLogger(ClusterValues.class);
  private static final byte ESCAPE = (byte) 0xFF;
  private static final Set<Class<?>> ABSTRACT_JSON_TYPES =
      Set.of(
          Iterable.class,
          CharSequence.class,
          ZoneId.class,
          TimeZone.class,
          Calendar.class,
          Charset.class,
          Path.class,
          Map.Entry.class);

  private final String cache;
  private final CacheTypes types;
  private final BeanFactory beans;
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private volatile @Nullable Codec<Object> codec;

  ClusterValues(String cache, CacheTypes types, BeanFactory beans) {
    this.cache = cache;
    this.types = types;
    this.beans = beans;
  }

  /**
   * Finds the codec on first use, because an application that only evicts entries needs no type.
   */
  Codec<Object> codec() {
    Codec<Object> found = codec;
    if (found == null) {
      CacheTypes.Declared declared = types.of(cache);
      found =
          beans
              .<Codec<Object>>getBeanProvider(
                  ResolvableType.forClassWithGenerics(Codec.class, declared.type()))
              .getIfAvailable(() -> defaultCodec(declared));
      codec = found;
    }
    return found;
  }

  private Codec<Object> defaultCodec(CacheTypes.Declared declared) {
    if (!isConcrete(declared.type())) {
      throw unsupported(declared, "the type does not say which class to create from JSON");
    }
    Class<?> raw = declared.type().toClass();
    boolean allowsSubclasses = raw.isEnum() || raw.getName().startsWith("java.") || isMapped(raw);
    Codec<Object> json = Codec.of(declared.type().getType());
    return Codec.of(
        value -> {
          if (!raw.isInstance(value) || (!allowsSubclasses && value.getClass() != raw)) {
            throw unsupported(
                declared,
                "the value is a "
                    + value.getClass().getName()
                    + ", and would be read back as another class");
          }
          return json.encode(value);
        },
        json::decode);
  }

  private static boolean isConcrete(ResolvableType type) {
    if (type.isArray()) {
      return isConcrete(type.getComponentType());
    }
    Class<?> raw = type.toClass();
    boolean isKnown =
        !Modifier.isAbstract(raw.getModifiers())
            || raw.isPrimitive()
            || raw.isEnum()
            || isMapped(raw);
    return raw != Object.class
        && isKnown
        && Stream.of(type.getGenerics()).allMatch(ClusterValues::isConcrete);
  }

  /** Returns whether Jackson chooses the implementation of a type. */
  private static boolean isMapped(Class<?> type) {
    return ABSTRACT_JSON_TYPES.contains(type)
        || Stream.of(Collection.class, Map.class, JsonNode.class)
            .anyMatch(base -> base.isAssignableFrom(type))
        || AnnotatedElementUtils.hasAnnotation(type, JsonTypeInfo.class)
        || AnnotatedElementUtils.hasAnnotation(type, JsonDeserialize.class);
  }

  private IllegalStateException unsupported(CacheTypes.Declared declared, String reason) {
    return new IllegalStateException(
        "the cache '%s' cannot store the %s of %s, because %s: "
                .formatted(cache, declared.type(), declared.origin(), reason)
            + "use a concrete type, add @JsonTypeInfo(use = NAME), or define a bean of type Codec<"
            + declared.type()
            + ">");
  }

  @Override
  public byte[] encode(Object value) {
    if (value instanceof NullValue) {
      return new byte[] {ESCAPE};
    }
    byte[] bytes = codec().encode(value);
    return isEscaped(bytes)
        ? ByteBuffer.allocate(bytes.length + 1).put(ESCAPE).put(bytes).array()
        : bytes;
  }

  @Override
  public Object decode(byte[] bytes) {
    if (bytes.length == 1 && isEscaped(bytes)) {
      return NullValue.INSTANCE;
    }
    Codec<Object> decoder = codec();
    try {
      return decoder.decode(isEscaped(bytes) ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
    } catch (RuntimeException e) {
      if (!hasWarned.getAndSet(true)) {
        LOG.warn(
            "the cache '{}' has entries that cannot be decoded; they are loaded again", cache, e);
      }
      return Unreadable.ENTRY;
    }
  }

  private static boolean isEscaped(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == ESCAPE;
  }
}
