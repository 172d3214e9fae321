package dev.trimaran.benchmarks.events;

import java.util.Locale;

/**
 * A workload, which is one row of the table.
 *
 * @param kind the operation
 * @param clients the number of clients, each with one call in progress at a time
 * @param events the number of events appended or read per call; for {@link Kind#CATCH_UP}, the size
 *     of the prefilled log
 */
public record EventRow(Kind kind, int clients, int events) {

  /** The operation that each client performs. */
  public enum Kind {
    /** Appends to the client's own stream with the expected revision set. */
    APPEND,
    /** Reads a whole stream of {@link EventsPlan#STREAM_EVENTS} events. */
    READ,
    /** Reads the log from its start. */
    CATCH_UP
  }

  String name() {
    return kind == Kind.APPEND ? "append " + events : kind.name().toLowerCase(Locale.ROOT);
  }
}
