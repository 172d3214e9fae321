package dev.trimaran.benchmarks.events;

import java.util.Locale;

/**
 * A workload of the event store benchmark. Each workload is one row of the result table.
 *
 * @param kind the operation
 * @param clients the number of clients, each with one call in progress at a time
 * @param events the number of events appended or read per call; for {@link Kind#CATCH_UP}, the
 *     number of events written to the log before the benchmark starts
 */
public record EventRow(Kind kind, int clients, int events) {

  /** The operation that each client performs. */
  public enum Kind {
    /** Appends to the client's own stream, specifying the expected revision. */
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
