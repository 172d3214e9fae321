package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.util.Locale;
import java.util.Map;

/**
 * A workload of the event store benchmark.
 *
 * @param clients the number of clients, each with one call in progress at a time
 * @param events the number of events appended or read per call
 */
record EventRow(Kind kind, int clients, int events) {

  /** The operation that each client performs. */
  enum Kind {
    /** Appends to the client's own stream, specifying the expected revision. */
    APPEND,
    /** Appends on the condition that no new event has a given tag. */
    CONDITION,
    /** Reads a whole stream. */
    READ,
    /** Reads the log from its start. */
    CATCH_UP
  }

  /** Returns the name that selects this workload in {@code --rows}. */
  String name() {
    return kind == Kind.APPEND ? "append " + events : kind.name().toLowerCase(Locale.ROOT);
  }

  Row row() {
    String operation =
        switch (kind) {
          case APPEND -> "append " + Row.count(events, "event");
          case CONDITION -> "append with a tag condition";
          case READ -> "read a stream of " + events;
          case CATCH_UP -> "read the whole log";
        };
    return Row.of(operation + ", " + Row.count(clients, "client"), Metric.PER_SECOND)
        .with(Map.of("row", name(), "clients", clients));
  }
}
