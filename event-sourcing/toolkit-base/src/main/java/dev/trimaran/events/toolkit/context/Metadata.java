package dev.trimaran.events.toolkit.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The application's own metadata, such as the user or the tenant. New events store the current
 * metadata, and code that reacts to an event runs with that event's metadata. Instances are
 * immutable.
 *
 * <pre>{@code
 * Metadata.current().with("tenant", "acme").call(() -> store.handle(stream, account, command));
 *
 * // In a handler, a process manager or a projection:
 * String tenant = Metadata.current().get("tenant").orElseThrow();
 * }</pre>
 *
 * <p>An erasure does not remove metadata, so store opaque IDs instead of personal data.
 *
 * <p>The limits are 32 keys and 2,048 bytes, and keys that start with {@code $} are reserved. A
 * process's commands, rejections and deadlines have the metadata of the input that caused them,
 * also after a restart. In a subscription, use {@code Metadata.of(event)}. To continue on another
 * thread, pass it {@link #current}, and use {@code call} there.
 *
 * <p>Metadata that other clients write is passed on only if it has the toolkit's format. An outbox
 * effect has no metadata, so put the entries that its receiver needs in the payload.
 */
public final class Metadata implements ContextScope {

  /** The metadata without entries. */
  public static final Metadata NONE = new Metadata(new TreeMap<>());

  private static final int MAX_ENTRIES = 32;
  private static final int MAX_BYTES = 2_048;
  private static final Pattern KEY = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,63}");

  /** Readers search the text of an event's metadata for the toolkit's fields, at any depth. */
  private static final Set<String> RESERVED = Set.of("javaClass", "schemaVersion", "traceparent");

  private final Map<String, String> entries;

  /** Takes ownership of the map, and rejects entries that are invalid or exceed the limits. */
  Metadata(TreeMap<String, String> entries) {
    long bytes = 0;
    for (var entry : entries.entrySet()) {
      check(entry.getKey(), entry.getValue());
      bytes += entry.getKey().length() + entry.getValue().getBytes(UTF_8).length;
    }
    if (entries.size() > MAX_ENTRIES || bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "the metadata with the keys "
              + entries.keySet()
              + " has "
              + bytes
              + " bytes, but the limits are "
              + MAX_ENTRIES
              + " keys and "
              + MAX_BYTES
              + " bytes, because each resulting event copies it: put larger data in the event");
    }
    this.entries = Collections.unmodifiableMap(entries);
  }

  private static void check(String key, String value) {
    if (key.startsWith("$") || RESERVED.contains(key)) {
      throw new IllegalArgumentException(
          "the metadata key \""
              + key
              + "\" is reserved: choose another key, or use EventContext for a correlation ID or trace");
    }
    if (!KEY.matcher(key).matches()) {
      throw new IllegalArgumentException(
          "the metadata key \""
              + key
              + "\" is invalid: use an ASCII letter, followed by up to 63 letters, digits, '_', '.' or '-'");
    }
    if (value.indexOf(0) >= 0 || !Utf8.isWellFormed(value)) {
      throw new IllegalArgumentException(
          "the value of the metadata key \""
              + key
              + "\" contains NUL or an unpaired surrogate, which not every log can store: encode the value");
    }
  }

  /** Returns the current thread's metadata, or {@link #NONE}. */
  public static Metadata current() {
    return CurrentContext.METADATA.get();
  }

  /**
   * Returns the metadata that was stored with an event. The other fields of the event's metadata
   * are omitted. The result is {@link #NONE} if another client has stored entries that {@link
   * #with} rejects.
   */
  public static Metadata of(RecordedEvent event) {
    return MetadataField.read(event.event().metadata());
  }

  /**
   * Returns a copy in which a key has the given value.
   *
   * @param key an ASCII letter, followed by up to 63 letters, digits, {@code _}, {@code .} or
   *     {@code -}. The keys {@code javaClass}, {@code schemaVersion} and {@code traceparent} are
   *     reserved
   * @throws IllegalArgumentException if the key is invalid or reserved, if the value contains NUL
   *     or an unpaired surrogate, or if the copy would exceed 32 keys or 2,048 bytes of keys and
   *     values in UTF-8
   */
  public Metadata with(String key, String value) {
    Objects.requireNonNull(key, "a metadata key must not be null");
    Objects.requireNonNull(
        value, () -> "the value of the metadata key \"" + key + "\" is null: omit the key");
    var copy = new TreeMap<>(entries);
    copy.put(key, value);
    return new Metadata(copy);
  }

  /** Returns the value of a key. */
  public Optional<String> get(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  /** Returns an unmodifiable map of all entries, ordered by key. */
  public Map<String, String> asMap() {
    return entries;
  }

  /**
   * Returns a copy of an event with these entries, which replace any entries with the same keys.
   * Only code that appends directly to an event log needs this method.
   *
   * @throws IllegalArgumentException if the event has metadata that is not a JSON object, or if the
   *     combined entries exceed the limits
   */
  public ProposedEvent addTo(ProposedEvent event) {
    return entries.isEmpty() ? event : MetadataField.write(event, this);
  }

  /** Runs an operation with this metadata instead of the current metadata. */
  @Override
  public <R, X extends Throwable> R call(Operation<? extends R, X> work) throws X {
    return equals(current()) ? work.call() : CurrentContext.METADATA.call(this, work);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Metadata metadata && entries.equals(metadata.entries);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  @Override
  public String toString() {
    return "Metadata" + entries;
  }
}
