package dev.trimaran.cli.migration.events;

import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.RecordedEvent;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the logs of the source and the target again, side by side, and compares every event. The
 * markers pair the events, so events that other clients wrote to the target are ignored.
 */
final class EventComparison {

  private final StoreClient targetStore;
  private final LogCursor source;
  private final LogCursor target;
  private final BiConsumer<String, String> onDifference;

  /** How many more source events of the current batch may be missing because they were skipped. */
  private int skipped;

  EventComparison(StoreClient source, StoreClient target, BiConsumer<String, String> onDifference) {
    this.targetStore = target;
    this.source = new LogCursor(source, LogPosition.START);
    this.target = new LogCursor(target, LogPosition.START);
    this.onDifference = onDifference;
  }

  /**
   * Compares all events.
   *
   * @param onProgress receives the number of events that have been compared
   */
  void run(LongConsumer onProgress) {
    List<LogEvent> markers =
        targetStore.readForwards(ProgressMarker.STREAM, 0, StoreClient.PAGE_EVENTS);
    while (!markers.isEmpty()) {
      for (LogEvent stored : markers) {
        ProgressMarker marker = ProgressMarker.of(stored);
        compareBatch(marker, stored);
        onProgress.accept(marker.total());
      }
      markers =
          targetStore.readForwards(
              ProgressMarker.STREAM, markers.getLast().revision() + 1, StoreClient.PAGE_EVENTS);
    }
    for (LogEvent event = source.peek(); event != null; event = source.peek()) {
      if (SystemStreams.isCopied(event.stream())) {
        onDifference.accept(event.name(), "it was written to the source after the copy ended");
        return;
      }
      source.advance();
    }
  }

  private void compareBatch(ProgressMarker marker, LogEvent stored) {
    skipped = marker.skipped();
    for (int i = 0; i < marker.positions().size(); i++) {
      LogPosition position = marker.positions().get(i);
      passSource(position.previous());
      compare(
          take(source, position), take(target, LogPosition.of(marker.targetPosition(i, stored))));
    }
    passSource(marker.end());
  }

  /** Moves past the source events up to a position, none of which were imported. */
  private void passSource(LogPosition last) {
    for (LogEvent event = source.peek();
        event != null && !event.position().isAfter(last);
        event = source.peek()) {
      if (SystemStreams.isCopied(event.stream()) && skipped-- <= 0) {
        compare(event, null);
      }
      source.advance();
    }
  }

  /** Moves a cursor past a position, and returns the event at that position if there is one. */
  private static @Nullable LogEvent take(LogCursor cursor, LogPosition position) {
    for (LogEvent event = cursor.peek();
        event != null && !event.position().isAfter(position);
        event = cursor.peek()) {
      cursor.advance();
      if (event.position().equals(position)) {
        return event;
      }
    }
    return null;
  }

  private void compare(@Nullable LogEvent original, @Nullable LogEvent copy) {
    if (original == null) {
      if (copy != null) {
        onDifference.accept(
            copy.name(), "it is only in the target; the source may have been scavenged");
      }
    } else if (copy == null) {
      onDifference.accept(original.name(), "it is missing from the target");
    } else if (!original.content().equals(copy.content())) {
      onDifference.accept(
          original.name(),
          "it differs in its " + differingField(original.content(), copy.content()));
    }
  }

  private static String differingField(RecordedEvent original, RecordedEvent copy) {
    ProposedEvent left = original.getEvent();
    ProposedEvent right = copy.getEvent();
    if (left.equals(right)) {
      return original.getCreated() == copy.getCreated() ? "stream or revision" : "creation time";
    }
    if (!left.getId().equals(right.getId())) {
      return "id";
    }
    if (!left.getData().equals(right.getData())) {
      return "data";
    }
    return left.getMetadata().equals(right.getMetadata()) ? "type or content type" : "metadata";
  }
}
