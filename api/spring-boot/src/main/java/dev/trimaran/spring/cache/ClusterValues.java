package dev.trimaran.spring.cache;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.codec.Utf8;
import dev.trimaran.base.reflect.Difference;
import dev.trimaran.base.value.Codec;
import dev.trimaran.spring.graph.GraphCodec;
import dev.trimaran.spring.graph.UncacheableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.support.NullValue;
import org.springframework.core.ResolvableType;

/**
 * Encodes the values of one distributed Spring cache, as {@code FORMATS.md} describes.
 *
 * <p>If the cache has one type, and that is a string, a number, {@code byte[]} or has a codec bean,
 * a value is <em>plain</em>: it has only the bytes of that codec. Any other value is
 * <em>typed</em>. It lists the writer's declared types to which it can belong, and a reader that
 * lacks one of them treats it as a miss, because the reader's method may return something else
 * under this key.
 */
final class ClusterValues implements Codec<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterValues.class);

  /** Alone, this byte is null. A plain value that starts with it gets another in front. */
  private static final byte ESCAPE = (byte) 0xFF;

  /**
   * Follows the escape in a typed value. Release 0.4.0 sees a miss, because this is never UTF-8.
   */
  private static final byte TYPED = (byte) 0xC0;

  /**
   * Like {@link #TYPED}, with a copy in JSON first, which the Java API reads from the same cache.
   */
  private static final byte TYPED_WITH_JSON = (byte) 0xC1;

  private static final String FIELDS = "";
  private static final String ALL_TYPES = Object.class.getName();
  private static final Set<Class<?>> PLAIN_TYPES =
      Set.of(
          String.class,
          byte[].class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class);

  /**
   * The cache's types and codecs.
   *
   * @param classes the class of each declared type, by the type's name
   * @param codecs the codec beans, by the name of their type
   * @param withBeans the declared types that have their own codec, by name and in their order
   * @param plain the codec of plain values, or null if the cache has none
   */
  private record Setup(
      List<CacheTypes.Declared> source,
      Map<String, Class<?>> classes,
      Map<String, Codec<Object>> codecs,
      Map<String, ResolvableType> withBeans,
      @Nullable Codec<Object> plain) {

    List<String> candidatesFor(Object value) {
      List<String> names = new ArrayList<>(1);
      for (Map.Entry<String, Class<?>> type : classes.entrySet()) {
        if (type.getValue().isInstance(value)) {
          names.add(type.getKey());
        }
      }
      return names;
    }

    String codecNameFor(Object value) {
      for (Map.Entry<String, ResolvableType> type : withBeans.entrySet()) {
        if (isOfType(value, type.getValue())) {
          return type.getKey();
        }
      }
      return codecs.containsKey(ALL_TYPES) ? ALL_TYPES : FIELDS;
    }
  }

  private final String cache;
  private final CacheTypes types;
  private final ConfigurableListableBeanFactory beans;
  private final @Nullable JsonCopies jsonCopies;
  private final AtomicBoolean hasLogged = new AtomicBoolean();
  private volatile @Nullable Setup setup;

  ClusterValues(String cache, CachePolicy policy, ConfigurableListableBeanFactory beans) {
    this.cache = cache;
    types = policy.types();
    jsonCopies = policy.properties().jsonCopy() ? new JsonCopies(types.graphs) : null;
    this.beans = beans;
  }

  /** Finds the codecs, so that an ambiguous bean fails the startup and not a call. */
  void prepare() {
    setup();
  }

  private Setup setup() {
    List<CacheTypes.Declared> declared = types.of(cache);
    Setup current = setup;
    if (current == null || !current.source.equals(declared)) {
      current = createSetup(declared);
      setup = current;
    }
    return current;
  }

  private Setup createSetup(List<CacheTypes.Declared> declared) {
    Map<String, Class<?>> classes = new TreeMap<>();
    Map<String, Codec<Object>> codecs = new HashMap<>();
    codecs.computeIfAbsent(ALL_TYPES, _ -> bean(ResolvableType.forClass(Object.class)));
    Map<String, ResolvableType> withBeans = new LinkedHashMap<>();
    for (CacheTypes.Declared each : declared) {
      ResolvableType type = each.type();
      classes.put(type.toString(), type.toClass());
      Codec<Object> codec = codecs.computeIfAbsent(type.toString(), _ -> bean(type));
      if (codec != null && type.toClass() != Object.class) {
        withBeans.putIfAbsent(type.toString(), type);
      }
    }
    Codec<Object> plain = null;
    if (classes.size() == 1) {
      ResolvableType only = declared.getFirst().type();
      plain = codecs.get(only.toString());
      if (plain == null && !codecs.containsKey(ALL_TYPES) && PLAIN_TYPES.contains(only.toClass())) {
        plain = dev.trimaran.client.api.Codec.of(only.getType());
      }
    }
    return new Setup(declared, classes, codecs, withBeans, plain);
  }

  private @Nullable Codec<Object> bean(ResolvableType type) {
    return CodecBeans.find(beans, dev.trimaran.client.api.Codec.class, type);
  }

  @Override
  public byte[] encode(Object value) {
    if (value instanceof NullValue) {
      return new byte[] {ESCAPE};
    }
    Setup current = setup();
    List<String> candidates = current.candidatesFor(value);
    if (current.plain != null
        && !candidates.isEmpty()
        && !(value instanceof String text
            && !Utf8.isWellFormed(text)
            && current.codecs.isEmpty())) {
      byte[] bytes = current.plain.encode(value);
      return isEscaped(bytes)
          ? ByteBuffer.allocate(bytes.length + 1).put(ESCAPE).put(bytes).array()
          : bytes;
    }
    String codecName = current.codecNameFor(value);
    if (codecName.equals(FIELDS)) {
      GraphCodec.Encoded graph = types.graphs.write(value);
      byte[] json =
          jsonCopies != null && current.classes.size() == 1
              ? jsonCopies.of(current.source.getFirst().type().getType(), value, graph)
              : null;
      return typed(candidates, FIELDS, graph.bytes(), json);
    }
    Codec<Object> codec = requireNonNull(current.codecs.get(codecName));
    byte[] bytes = codec.encode(value);
    checkClasses(value, codec, bytes);
    return typed(candidates, codecName, bytes, null);
  }

  private static byte[] typed(
      List<String> candidates, String codecName, byte[] bytes, byte @Nullable [] json) {
    var out = new Encoder(bytes.length + (json == null ? 0 : json.length) + 128).u8(ESCAPE);
    if (json == null) {
      out.u8(TYPED);
    } else {
      out.u8(TYPED_WITH_JSON).bytes32(json);
    }
    out.varint(candidates.size());
    candidates.forEach(out::string);
    return out.string(codecName).bytes32(bytes).copy();
  }

  /** Distinguishes types such as two kinds of list by a first element. */
  private static boolean isOfType(Object value, ResolvableType type) {
    return type.toClass().isInstance(value)
        && !(value instanceof Collection<?> elements
            && elements.stream()
                .filter(Objects::nonNull)
                .limit(1)
                .anyMatch(first -> !isOfType(first, type.asCollection().getGeneric())));
  }

  /** The application's codec may omit fields, but another class would fail the caller's cast. */
  private static void checkClasses(Object value, Codec<Object> codec, byte[] bytes) {
    Difference found;
    try {
      found = GraphCodec.difference(value, codec.decode(bytes.clone()));
    } catch (RuntimeException e) {
      throw new UncacheableException("its Codec bean cannot read it back: " + e, e);
    }
    if (found != null
        && found.written() != null
        && found.read() != null
        && found.written().getClass() != found.read().getClass()) {
      throw new UncacheableException("with its Codec bean, " + found, null);
    }
  }

  @Override
  public Object decode(byte[] bytes) {
    if (bytes.length == 1 && isEscaped(bytes)) {
      return NullValue.INSTANCE;
    }
    Setup current = setup();
    try {
      if (isEscaped(bytes) && (bytes[1] == TYPED || bytes[1] == TYPED_WITH_JSON)) {
        var in = new Decoder(ByteBuffer.wrap(bytes, 2, bytes.length - 2));
        if (bytes[1] == TYPED_WITH_JSON) {
          in.view32();
        }
        return decodeTyped(current, in);
      }
      if (current.plain == null || (isEscaped(bytes) && bytes[1] != ESCAPE)) {
        return unreadable("the entry has another release's format");
      }
      return current.plain.decode(
          isEscaped(bytes) ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
    } catch (DecodeException | RuntimeException e) {
      return unreadable(String.valueOf(e.getMessage()));
    }
  }

  private Object decodeTyped(Setup current, Decoder in) throws DecodeException {
    for (int remaining = in.count(1); remaining > 0; remaining--) {
      String type = in.string();
      if (!current.classes.isEmpty() && !current.classes.containsKey(type)) {
        return unreadable("no method of this instance returns " + type);
      }
    }
    String codecName = in.string();
    if (codecName.equals(FIELDS)) {
      return types.graphs.decode(in.view32());
    }
    Codec<Object> codec = current.codecs.get(codecName);
    return codec == null ? unreadable("the entry needs a Codec bean") : codec.decode(in.bytes32());
  }

  private Object unreadable(String reason) {
    if (!hasLogged.getAndSet(true)) {
      LOG.info(
          "Some entries of the cache '{}' count as misses, as is usual after a deployment: {}",
          cache,
          reason);
    }
    return CacheAdapter.UNREADABLE;
  }

  private static boolean isEscaped(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == ESCAPE;
  }
}
