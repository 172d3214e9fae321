package dev.trimaran.operations.model;

/**
 * Receives the progress of a long operation. An operation may call its listener for every batch and
 * from several threads, so the listener must be thread-safe and return quickly.
 */
public interface ProgressListener {

  /** Ignores all progress. */
  ProgressListener NONE = new ProgressListener() {};

  /** The total of a phase whose size is not known in advance. */
  long UNKNOWN = -1;

  /** The unit in which a phase counts its progress. */
  enum Unit {
    BYTES,
    KEYS,
    EVENTS,
    ENTRIES,
    REVISIONS
  }

  /** Reports what the operation is doing now. The next status or count supersedes the text. */
  default void status(String text) {}

  /**
   * Reports how far a phase, such as "copying the cache", has advanced.
   *
   * @param total an exact number, an estimate, or {@link #UNKNOWN}
   */
  default void count(String phase, long done, long total, Unit unit) {}

  /** Reports a routine step, such as the start of a node, to a user who is watching. */
  default void step(String text) {}

  /** Reports a fact that belongs in a log, such as a warning or a reconnection. */
  default void note(String text) {}

  /** Reports a routine fact that belongs in a log, but not in machine-readable output. */
  default void info(String text) {}
}
