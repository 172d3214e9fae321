package dev.trimaran.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.exc.InvalidDefinitionException;

/** Converts the values of one declared type to JSON and back. This class is thread-safe. */
public final class JsonCodec {

  /**
   * How many values of a closed type are read back. Reflection does not show whether a record has a
   * constructor or accessors that change its values.
   */
  private static final int CHECKED_VALUES = 16;

  private final Type type;
  private final Mappers mappers;
  private final List<Form> forms;
  private final ObjectWriter firstWriter;
  private final ObjectReader reader;
  private final RoundTrip roundTrip;
  private final boolean isKotlin;
  private final boolean isClosed;
  private final boolean hasMutableParts;

  /**
   * Reads {@link Form#BEAN} without the Kotlin module, or is null. Kotlin classes have that form
   * only if an application without the module can read it too.
   */
  private final @Nullable ObjectReader beanReader;

  /** Whether the module could replace a null that {@code JsonInclude} omitted with a default. */
  private final boolean omitsNulls;

  /** How many more values are read back before the type is trusted. */
  private final AtomicInteger remainingChecks = new AtomicInteger(CHECKED_VALUES);

  JsonCodec(Type type, Mappers mappers, boolean isKotlin) {
    this.type = type;
    this.mappers = mappers;
    this.forms = mappers.forms();
    this.firstWriter = newWriter(forms.getFirst());
    this.reader = mappers.reader().readerFor(mappers.reader().constructType(type));
    this.isKotlin = isKotlin;
    this.isClosed = ClosedTypes.isClosed(type);
    this.hasMutableParts = ClosedTypes.hasMutableParts(type);
    this.roundTrip = new RoundTrip(mappers, mappers.isForStates && hasMutableClass(type));
    this.beanReader =
        isKotlin && forms.contains(Form.BEAN)
            ? mappers.base.readerFor(reader.getValueType())
            : null;
    this.omitsNulls = beanReader != null && omitsValues(type);
  }

  private static boolean hasMutableClass(Type type) {
    return ClassFields.reachableFrom(type).stream()
        .anyMatch(
            each -> StoredFields.isPlainClass(each) && !each.isInterface() && !each.isArray());
  }

  private static boolean omitsValues(Type type) {
    return ClassFields.reachableFrom(type).stream()
        .flatMap(JacksonChoices::allOf)
        .anyMatch(JsonInclude.class::isInstance);
  }

  /** Returns the class of the values, or its wrapper class. */
  public Class<?> valueClass() {
    return ClassFields.boxed(reader.getValueType().getRawClass());
  }

  /** Returns whether the type has Kotlin classes, and Jackson's Kotlin module handles them. */
  public boolean usesKotlinModule() {
    return isKotlin;
  }

  private ObjectWriter newWriter(Form form) {
    return mappers.writer(form).writerFor(mappers.base.constructType(type));
  }

  /**
   * Writes a value in the first form that is read back equal.
   *
   * @throws ValueException if there is no such form
   */
  public byte[] encode(Object value) {
    ValueException failure = null;
    for (Form form : forms) {
      try {
        byte[] json = write(form, value);
        if (form == Form.BEAN && beanReader != null && difference(value, readBean(json)) != null) {
          continue;
        }
        if (form != forms.getFirst() || !isTrusted(value)) {
          check(value, json);
        }
        return json;
      } catch (ValueException e) {
        // A difference says more than a failure of Jackson, and a later form has fewer causes.
        boolean isBetter = failure == null || failure.getCause() != null || e.getCause() == null;
        failure = isBetter ? e : failure;
      }
    }
    throw Objects.requireNonNull(failure);
  }

  private byte[] write(Form form, Object value) {
    try {
      ObjectWriter writer = form == forms.getFirst() ? firstWriter : newWriter(form);
      return call(() -> writer.writeValueAsBytes(value));
    } catch (RuntimeException e) {
      throw new ValueException(
          "%s cannot be written as JSON: %s"
              .formatted(type.getTypeName(), ValueException.describe(valueClass(), e)),
          "mark that field transient or its getter @JsonIgnore if it need not be stored, and replace"
              + " a cycle with an ID"
              + KotlinModule.advice(type),
          e);
    }
  }

  /**
   * Writes a value in the first form, without a check.
   *
   * @throws RuntimeException as soon as the JSON exceeds the size, or if Jackson fails
   */
  public byte[] writeWithin(Object value, long maxBytes) {
    var out = new LimitedOutput(maxBytes);
    firstWriter.writeValue(out, value);
    return out.toByteArray();
  }

  private boolean isTrusted(Object value) {
    return remainingChecks.get() == 0 && isOrdinary(value);
  }

  private boolean isOrdinary(Object value) {
    return !hasMutableParts || Parts.of(value, Comparison.Rules.DEFAULT).isOrdinary();
  }

  /** Throws a {@link ValueException} unless JSON is read back as the given value. */
  private void check(Object value, byte[] json) {
    ValueException difference;
    try {
      Object copy = read(json);
      // The application's mapper may mask the values of its events on purpose.
      boolean isConverted =
          isClosed && mappers.isCustom() && !mappers.isForStates && isOrdinary(value);
      difference = isConverted ? null : difference(value, copy);
    } catch (RuntimeException e) {
      throw new ValueException(
          "%s can be written as JSON but not read back: %s"
              .formatted(type.getTypeName(), ValueException.describe(valueClass(), e)),
          adviceFor(e),
          e);
    }
    if (difference != null) {
      throw difference;
    }
    if (isClosed && !mappers.isForStates) {
      remainingChecks.updateAndGet(count -> Math.max(0, count - 1));
    }
  }

  /**
   * Throws a {@link ValueException} unless JSON is read back with the content of a value. The JSON
   * may repeat shared parts, because it is only a view of a value that is stored in another way.
   */
  public void checkView(Object value, byte[] json) {
    if (roundTrip.differenceInContent(value, decode(json)) instanceof ValueException difference) {
      throw difference;
    }
  }

  /** Returns how a copy differs from a value, or null if it does not. */
  public @Nullable ValueException difference(Object value, @Nullable Object copy) {
    return roundTrip.difference(value, copy);
  }

  private String adviceFor(RuntimeException cause) {
    boolean isKey =
        cause instanceof InvalidDefinitionException invalid
            && invalid.getType() != null
            && isKeyClass(invalid.getType().getRawClass());
    return (isKey
            ? "the key of a Map must be a string, a number, an enum or a record"
            : "declare a record, a sealed interface, or a class that Jackson can create")
        + KotlinModule.advice(type);
  }

  private boolean isKeyClass(Class<?> candidate) {
    return ClassFields.reachableFrom(type).stream()
        .flatMap(each -> ClassFields.of(each).all().stream())
        .map(field -> mappers.base.constructType(field.getGenericType()).getKeyType())
        .anyMatch(key -> key != null && key.hasRawClass(candidate));
  }

  /**
   * Reads a value, which another version of its class may have written.
   *
   * @throws ValueException if the result would differ from what was written
   */
  public Object decode(byte[] json) {
    return decoded(() -> read(json));
  }

  /** Like {@link #decode(byte[])}, for a tree that {@link ExactTree} has parsed. */
  public Object decode(JsonNode json) {
    return decoded(() -> call(() -> reader.readValue(json)));
  }

  private Object decoded(Supplier<Object> reading) {
    try {
      return reading.get();
    } catch (JacksonException | IllegalArgumentException e) {
      throw new ValueException(ValueException.describe(valueClass(), e), "", e);
    }
  }

  private Object read(byte[] json) {
    Object value = call(() -> reader.readValue(json));
    if (!omitsNulls || writes(value, json)) {
      return value;
    }
    Object bean = readBean(json);
    return bean != null && writes(bean, json) ? bean : value;
  }

  private @Nullable Object readBean(byte[] json) {
    try {
      return Objects.requireNonNull(beanReader).readValue(json);
    } catch (JacksonException e) {
      return null;
    }
  }

  /** Returns whether JSON is exactly one of the forms of a value. */
  public boolean writes(Object value, byte[] json) {
    return formsOf(value).anyMatch(each -> Arrays.equals(each, json));
  }

  /** Lazily writes a value in each form in which it can be written, without a check. */
  public Stream<byte[]> formsOf(Object value) {
    return forms.stream()
        .flatMap(form -> {
          try {
            return Stream.of(write(form, value));
          } catch (ValueException e) {
            return Stream.empty();
          }
        });
  }

  private <T> T call(Supplier<T> step) {
    return isKotlin ? KotlinModule.call(step) : step.get();
  }
}
