package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.value.Codec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the keys of the embedded cache as {@link KeyText}. An object that has no such text is
 * assigned a sequence number, and is encoded as that number, such as {@code #7}. A map remembers
 * the assignments, so equal objects get the same number.
 */
final class KeyCodec implements Codec<Object> {

  /**
   * The maximum number of objects whose sequence numbers are remembered. Beyond this limit, the
   * least recently used object is forgotten, and values that were cached under its number can no
   * longer be found.
   */
  static final int MAX_NUMBERED_KEYS = 10_000;

  /** Keeps the first hash code, because the map could never remove a key that has since changed. */
  private record Held(Object key, int hash) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Held held && hash == held.hash && Objects.equals(key, held.key);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private final Map<Held, Long> keyNumbers =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Held, Long> eldest) {
          return size() > MAX_NUMBERED_KEYS;
        }
      };

  private final KeyText text = new KeyText(part -> "#" + number(part) + " ");
  private long lastNumber;

  @Override
  public byte[] encode(Object key) {
    return textOf(key).getBytes(UTF_8);
  }

  String textOf(Object key) {
    return text.ofKey(key);
  }

  /**
   * Returns the encoded key as a string, because the original key cannot be recovered. The cache
   * decodes keys only to pass them to change listeners.
   */
  @Override
  public Object decode(byte[] bytes) {
    return new String(bytes, UTF_8);
  }

  private long number(Object key) {
    // The application's hashCode may be slow, or may itself call a cached method.
    var held = new Held(key, key.hashCode());
    synchronized (keyNumbers) {
      return keyNumbers.computeIfAbsent(held, _ -> ++lastNumber);
    }
  }
}
