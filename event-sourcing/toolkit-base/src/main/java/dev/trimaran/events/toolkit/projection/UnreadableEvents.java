package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.worker.FailureText;
import java.util.function.Supplier;

/**
 * Distinguishes events that could not be read from events whose handlers failed. In every release,
 * a quarantine entry begins with {@code TYPE, event REVISION of STREAM: EXCEPTION_CLASS}. That
 * header is part of the stored format, so the distinction needs no column, and therefore no DDL.
 */
final class UnreadableEvents {

  private UnreadableEvents() {}

  /** Reads an event, and reports every failure, also of an upcaster, with one exception class. */
  static <T> T read(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (SerializationException e) {
      throw e;
    } catch (RuntimeException | LinkageError | AssertionError e) {
      throw new SerializationException(
          "the event cannot be read: " + FailureText.of(e, Quarantine.MAX_FAILURE_LENGTH), e);
    }
  }

  /**
   * Returns false if the entry records a failure of the handler, which only an operator retries. An
   * entry has no complete header if a retry was interrupted, or if a long name was cut off.
   */
  static boolean mayBeRetried(Quarantined entry) {
    int header = Quarantine.headerLength(entry);
    if (header == 0) {
      return true;
    }
    String failure = entry.error().substring(header);
    String unreadable = SerializationException.class.getName();
    return failure.startsWith(unreadable) || unreadable.startsWith(failure);
  }
}
