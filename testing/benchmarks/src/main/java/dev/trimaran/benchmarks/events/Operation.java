package dev.trimaran.benchmarks.events;

import java.util.List;
import java.util.random.RandomGenerator;

/** A workload of {@link EventOperationsCommand}. It has one call in progress at a time. */
sealed interface Operation {

  /** Returns the name of the row. */
  String name();

  /** A stream that is written before the measurements. Its category is also its event type. */
  enum History {
    LONG("long", 100_000, 256),
    /** Each event follows 100 events of {@link #LONG}. */
    SPARSE("sparse", 1_000, 256),
    /** The events follow the events of the other two streams. */
    LARGE("large", 20, 500_000);

    final String type;
    final String stream;
    final int events;
    final int dataBytes;

    History(String type, int events, int dataBytes) {
      this.type = type;
      this.stream = RequestFields.stream(type, 0);
      this.events = events;
      this.dataBytes = dataBytes;
    }
  }

  /** How a read selects its events. */
  enum Selection {
    STREAM,
    STREAM_BACKWARD,
    STREAM_END,
    ALL_BACKWARD,
    TYPE_PREFIX,
    TYPE_REGEX,
    CATEGORY
  }

  record Read(String name, Selection selection, History history, int events) implements Operation {

    /** Returns the revision or position at which a read starts. */
    long start(RandomGenerator random) {
      return switch (selection) {
        case STREAM, STREAM_BACKWARD, CATEGORY -> middle(history, random);
        case STREAM_END -> history.events - 1;
        case ALL_BACKWARD, TYPE_PREFIX, TYPE_REGEX -> middle(History.LONG, random);
      };
    }

    private static long middle(History history, RandomGenerator random) {
      return history.events / 4 + random.nextInt(history.events / 2);
    }

    boolean isCorrect(long start, long count, EventParser.Event last) {
      return count == events
          && last.data().length == history.dataBytes
          && switch (selection) {
            case STREAM -> last.revision() == start + events - 1;
            case STREAM_BACKWARD, STREAM_END -> last.revision() == start - events + 1;
            case ALL_BACKWARD -> last.revision() < start;
            case TYPE_PREFIX, TYPE_REGEX, CATEGORY -> last.type().equals(history.type);
          };
    }
  }

  /** A new subscriber receives the last events of {@link History#LONG}. */
  record CatchUp(String name, int events) implements Operation {}

  /** One transaction appends {@code events} events to each stream. */
  record Append(String name, int streams, int events, int dataBytes) implements Operation {}

  /**
   * Appends one event to the next stream, and waits until its subscribers have received the event.
   * The subscribers are divided evenly among the streams and among the connections.
   */
  record Deliver(String name, int subscribers, int streams, int connections) implements Operation {}

  List<Operation> ALL =
      List.of(
          new Read("read the last event of a stream", Selection.STREAM_END, History.LONG, 1),
          new Read("read 100 events in a long stream", Selection.STREAM, History.LONG, 100),
          new Read("read 100 events in a sparse stream", Selection.STREAM, History.SPARSE, 100),
          new Read(
              "read 1,000 events of a stream backward",
              Selection.STREAM_BACKWARD,
              History.LONG,
              1_000),
          new Read(
              "read 1,000 events of $all backward", Selection.ALL_BACKWARD, History.LONG, 1_000),
          new Read("read 1,000 events of a category", Selection.CATEGORY, History.LONG, 1_000),
          new Read(
              "read 100 of 10,000 events by type prefix",
              Selection.TYPE_PREFIX,
              History.SPARSE,
              100),
          new Read(
              "read 100 of 10,000 events by type regex", Selection.TYPE_REGEX, History.SPARSE, 100),
          new Read("read an event of 500 kB", Selection.STREAM, History.LARGE, 1),
          new CatchUp("catch up on 10,000 events", 10_000),
          new Append("append an event of 500 kB", 1, 1, History.LARGE.dataBytes),
          new Append("append 1,000 events", 1, 1_000, History.LONG.dataBytes),
          new Append("append to 10 streams", 10, 1, History.LONG.dataBytes),
          new Deliver("append for 50 subscribers", 50, 1, 50),
          new Deliver("append for 1 of 1,000 subscribers", 1_000, 1_000, 10));
}
