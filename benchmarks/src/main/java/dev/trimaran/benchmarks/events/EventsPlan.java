package dev.trimaran.benchmarks.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The settings of the event store benchmark.
 *
 * @param rounds the number of rounds. Each round runs every workload once on every system
 * @param seconds the duration of each measurement
 * @param settleSeconds how long each workload runs as an initial warm-up, before all measurements
 * @param warmUpSeconds the duration of the warm-up before each measurement
 * @param only the names of the workloads to run, as shown in the result table, or empty for all
 *     workloads
 * @param writers the client counts for the workload that appends one event at a time
 * @param dataBytes the size of each event's data
 * @param logEvents the number of events written to the log before reads are measured
 */
public record EventsPlan(
    int rounds,
    double seconds,
    double settleSeconds,
    double warmUpSeconds,
    Set<String> only,
    List<Integer> writers,
    int dataBytes,
    int logEvents) {

  /** The number of events in each stream that is read. */
  public static final int STREAM_EVENTS = 100;

  static final int BATCH_EVENTS = 100;
  private static final int MAX_CLIENTS = 256;

  public EventsPlan {
    only = Set.copyOf(only);
    writers = List.copyOf(writers);
    if (rounds < 1 || seconds <= 0 || settleSeconds < 0 || warmUpSeconds < 0 || dataBytes < 1) {
      throw new IllegalArgumentException(
          "--rounds, --seconds and --data must be positive, and --settle and --warm-up must not be"
              + " negative");
    }
    if (logEvents < STREAM_EVENTS) {
      throw new IllegalArgumentException("--log must be at least " + STREAM_EVENTS + " events");
    }
    for (int count : writers) {
      if (count < 1 || count > MAX_CLIENTS) {
        throw new IllegalArgumentException("--writers must be from 1 to 256, not " + count);
      }
    }
    Set<String> names =
        allRows(writers, logEvents).stream().map(EventRow::name).collect(Collectors.toSet());
    for (String name : only) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "unknown row " + name + "; choose from " + String.join(", ", new TreeSet<>(names)));
      }
    }
  }

  /**
   * Returns a placeholder plan. A system uses it until {@link EventSystem#fill} supplies the real
   * plan.
   */
  static EventsPlan none() {
    return new EventsPlan(1, 1, 0, 0, Set.of(), List.of(), 1, STREAM_EVENTS);
  }

  List<EventRow> rows() {
    return allRows(writers, logEvents).stream()
        .filter(row -> only.isEmpty() || only.contains(row.name()))
        .toList();
  }

  private static List<EventRow> allRows(List<Integer> writers, int logEvents) {
    List<EventRow> rows = new ArrayList<>();
    writers.forEach(count -> rows.add(new EventRow(EventRow.Kind.APPEND, count, 1)));
    rows.add(new EventRow(EventRow.Kind.APPEND, 1, BATCH_EVENTS));
    rows.add(new EventRow(EventRow.Kind.APPEND, 16, BATCH_EVENTS));
    rows.add(new EventRow(EventRow.Kind.READ, 1, STREAM_EVENTS));
    rows.add(new EventRow(EventRow.Kind.READ, 16, STREAM_EVENTS));
    rows.add(new EventRow(EventRow.Kind.CATCH_UP, 1, logEvents));
    return rows;
  }

  /**
   * Returns the number of streams that are written before reads are measured. Each stream has
   * {@link #STREAM_EVENTS} events.
   */
  int filledStreams() {
    return logEvents / STREAM_EVENTS;
  }
}
