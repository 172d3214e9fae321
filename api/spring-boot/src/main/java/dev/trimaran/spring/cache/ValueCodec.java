package dev.trimaran.spring.cache;

import dev.trimaran.base.value.Codec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.serializer.DefaultDeserializer;

/**
 * Serializes values with {@link ValueOutput}. Callers get copies, so they cannot modify a cached
 * value.
 */
final class ValueCodec implements Codec<Object> {

  private final DefaultDeserializer reader;

  /**
   * Creates the codec.
   *
   * @param classes the application's class loader, or null to use the default
   */
  ValueCodec(@Nullable ClassLoader classes) {
    reader = new DefaultDeserializer(classes);
  }

  @Override
  public byte[] encode(Object value) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ValueOutput(bytes)) {
      out.writeObject(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  @Override
  public Object decode(byte[] bytes) {
    try {
      return reader.deserialize(new ByteArrayInputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException("a cached value cannot be read", e);
    }
  }
}
