package dev.trimaran.benchmarks.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What to run.
 *
 * @param rounds each round runs every row once for every rival
 * @param seconds window of measurement of each cell
 * @param settleSeconds of each row's load before the first row is measured: servers live long
 * @param warmUpSeconds of its own load before each cell
 * @param only names of the rows to run, as the table shows them; none means all
 * @param writers numbers of clients that append one event at a time
 * @param dataBytes of an event
 * @param logEvents in the log before it is read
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

  /** Of a stream that is read. */
  public static final int STREAM_EVENTS = 100;

  static final int BATCH = 100;
  private static final int MOST_CLIENTS = 256;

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
      if (count < 1 || count > MOST_CLIENTS) {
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

  /** What a rival is told that has not been asked for anything yet. */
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
    rows.add(new EventRow(EventRow.Kind.APPEND, 1, BATCH));
    rows.add(new EventRow(EventRow.Kind.APPEND, 16, BATCH));
    rows.add(new EventRow(EventRow.Kind.READ, 1, STREAM_EVENTS));
    rows.add(new EventRow(EventRow.Kind.READ, 16, STREAM_EVENTS));
    rows.add(new EventRow(EventRow.Kind.CATCH_UP, 1, logEvents));
    return rows;
  }

  /** Streams of {@link #STREAM_EVENTS} events that the log is filled with. */
  int filledStreams() {
    return logEvents / STREAM_EVENTS;
  }
}
