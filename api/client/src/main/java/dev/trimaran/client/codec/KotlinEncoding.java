package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * JSON of a type that contains Kotlin classes. Jackson's Kotlin module changes the names and the
 * order of properties, and release 0.5.0 does not use it. The module therefore writes no keys, and
 * only the values that would be rejected without it.
 */
final class KotlinEncoding extends Encoding {
  private final JsonEncoding plain;
  private final JsonEncoding kotlin;
  private final boolean hasLazyParts;
  private final @Nullable String wrappedProperty;

  private KotlinEncoding(JsonEncoding plain, JsonMapper mapper) {
    super(plain.type);
    this.plain = plain;
    this.kotlin = new JsonEncoding(type, mapper);
    this.hasLazyParts = KotlinClasses.hasLazyParts(type);
    this.wrappedProperty = KotlinClasses.wrappedProperty(plain.valueClass());
  }

  /** Returns the plain encoding if the module cannot inspect the type. */
  static Encoding create(JsonEncoding plain, JsonMapper mapper) {
    return KotlinEncoding.<Encoding>attempt(() -> new KotlinEncoding(plain, mapper)).orElse(plain);
  }

  @Override
  Class<?> valueClass() {
    return plain.valueClass();
  }

  @Override
  byte[] write(Object value) {
    return plain.write(value);
  }

  @Override
  byte[] writeValue(Object value) {
    return attempt(() -> plain.encode(value))
        .orElseGet(() -> withModule(() -> kotlin.write(value)));
  }

  @Override
  public byte[] writeWithin(Object value, long maxBytes) {
    plain.writeWithin(value, maxBytes); // The choice of the format would hide this failure.
    return writeValue(value);
  }

  /**
   * Returns the first reading that reproduces the bytes, or else the first that succeeds, as after
   * a change of the class. The module comes first, because it applies defaults and preserves
   * singletons. Its reading fails the test if a default replaces a value that {@code JsonInclude}
   * has omitted.
   */
  @Override
  Object read(byte[] bytes) {
    byte[] json = JsonEncoding.json(bytes);
    List<Supplier<Object>> readings = List.of(() -> kotlin.read(json), () -> readPlain(json));
    for (Supplier<Object> reading : readings) {
      Object value = attempt(reading).orElse(null);
      if (value != null && (writes(plain, value, json) || writes(kotlin, value, json))) {
        // Writing has computed the lazy properties, which would miss the caller's changes.
        return hasLazyParts ? reading.get() : value;
      }
    }
    try {
      return withModule(readings.getFirst());
    } catch (RuntimeException e) {
      return attempt(readings.getLast()).orElseThrow(() -> e);
    }
  }

  /** A key of a value class is written as an object, but only the module can construct it. */
  private Object readPlain(byte[] json) {
    if (wrappedProperty == null) {
      return plain.read(json);
    }
    String content = StoredJson.parts(new String(json, UTF_8)).get(wrappedProperty);
    return content == null ? plain.read(json) : kotlin.read(content.getBytes(UTF_8));
  }

  private static boolean writes(Encoding encoding, Object value, byte[] json) {
    return attempt(() -> Arrays.equals(encoding.write(value), json)).orElse(false);
  }

  @Override
  public void checkValue(Object value, byte[] bytes) {
    checkCopy(value, bytes, LazyValues.RULES);
  }

  @Override
  void checkKey(Object key, byte[] bytes) {
    plain.checkKey(key, bytes);
  }

  @Override
  byte[] keepUnknown(byte[] stored, byte[] next) {
    return UnknownFields.keep(this, stored, next);
  }

  private static <T> Optional<T> attempt(Supplier<T> step) {
    try {
      return Optional.ofNullable(withModule(step));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  /** The module throws errors and undeclared exceptions for classes that it cannot inspect. */
  private static <T> T withModule(Supplier<T> step) {
    try {
      return step.get();
    } catch (RuntimeException | VirtualMachineError e) {
      throw e;
    } catch (Exception | Error e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Compares a lazy property by its value, and only if the written object has computed it. */
  private static final class LazyValues implements Comparison.Rules {
    static final LazyValues RULES = new LazyValues();

    private final Class<?> lazy;

    private LazyValues() {
      try {
        lazy = Class.forName("kotlin.Lazy");
      } catch (ClassNotFoundException e) {
        throw new IllegalStateException("Jackson's Kotlin module needs kotlin-stdlib", e);
      }
    }

    @Override
    public boolean ignores(Object owner, Field field) {
      return JacksonChoices.RULES.ignores(owner, field)
          || (KotlinClasses.isLazy(field)
              && Boolean.FALSE.equals(call("isInitialized", ClassFields.get(field, owner))));
    }

    @Override
    public Object unwrap(Object value) {
      return lazy.isInstance(value) ? Optional.ofNullable(call("getValue", value)) : value;
    }

    @Override
    public Comparison.Verdict judge(@Nullable Object written, @Nullable Object read) {
      return JacksonChoices.RULES.judge(written, read);
    }

    private @Nullable Object call(String method, @Nullable Object target) {
      try {
        return lazy.getMethod(method).invoke(target);
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException("a lazy property failed: " + e.getCause(), e);
      }
    }
  }
}
