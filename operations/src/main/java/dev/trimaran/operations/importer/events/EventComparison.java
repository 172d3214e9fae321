package dev.trimaran.operations.importer.events;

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

  private static final String MISSING = "it is missing from the target";

  private final StoreClient sourceStore;
  private final StoreClient targetStore;
  private final LogCursor source;
  private final LogCursor target;
  private final BiConsumer<String, String> onDifference;
  private final Unsupported unsupported;
  private final LogPosition resumedAt;

  /** How many more source events of the current batch may be missing because they were skipped. */
  private int skipped;

  /**
   * Creates a comparison.
   *
   * @param resumedAt the last source position that earlier runs have read. The comparison lists the
   *     data that those runs skipped, so that the report covers the whole import
   */
  EventComparison(
      StoreClient source,
      StoreClient target,
      BiConsumer<String, String> onDifference,
      Unsupported unsupported,
      LogPosition resumedAt) {
    this.unsupported = unsupported;
    this.resumedAt = resumedAt;
    this.sourceStore = source;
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
      if (!SystemStreams.isCopied(event.stream())) {
        SystemStreams.user(event.stream()).ifPresent(unsupported::user);
        SystemStreams.lostDefinition(event)
            .ifPresent(name -> unsupported.list(name, Unsupported.NOT_AN_EVENT));
      } else if (skipped-- > 0) {
        listSkipped(event);
      } else {
        onDifference.accept(event.name(), MISSING);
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

  private void listSkipped(LogEvent event) {
    if (!event.position().isAfter(resumedAt)) {
      unsupported.list(event, "an earlier run skipped it");
    }
  }

  /** Compares an imported event. Either side may have scavenged it since it was copied. */
  private void compare(@Nullable LogEvent original, @Nullable LogEvent copy) {
    if (original == null) {
      if (copy != null && !isHidden(targetStore, copy)) {
        onDifference.accept(copy.name(), "it is only in the target");
      }
    } else if (copy == null) {
      if (!isHidden(sourceStore, original)) {
        onDifference.accept(original.name(), MISSING);
      }
    } else if (!original.content().equals(copy.content())) {
      if (original.placeholder().content().equals(copy.content())) {
        IgnoredMetadata.reason(original)
            .ifPresentOrElse(
                reason -> unsupported.list(original, reason), () -> listSkipped(original));
      } else {
        onDifference.accept(
            original.name(),
            "it differs in its " + differingField(original.content(), copy.content()));
      }
    } else {
      // Release 0.3.0 copied such metadata, and may have begun this import.
      IgnoredMetadata.reason(original)
          .filter(_ -> !IgnoredMetadata.isReplaced(sourceStore, original))
          .ifPresent(reason ->
              onDifference.accept(original.name(), reason + "; set valid metadata in the source"));
    }
  }

  /**
   * Returns whether a deletion or a retention limit hides an event, so that it awaits a scavenge.
   */
  private static boolean isHidden(StoreClient store, LogEvent event) {
    boolean isTombstone = event.revision() == Long.MAX_VALUE;
    return !isTombstone
        && store.readForwards(event.stream(), event.revision(), 1).stream()
            .noneMatch(read -> read.revision() == event.revision());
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
