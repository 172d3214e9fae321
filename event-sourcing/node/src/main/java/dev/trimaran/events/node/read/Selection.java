package dev.trimaran.events.node.read;

import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.stream.ScavengedEvents;
import dev.trimaran.events.node.model.Heads;
import java.io.IOException;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The events that scavenges have selected, for one read by position. Each node removes them from
 * its files at another time, so a read must not depend on the files alone. Only the events in log
 * segments that the latest scavenge has not processed cost a lookup.
 */
final class Selection {

  private final Heads heads;
  private final long pointPosition;
  private final long lastCleanedEntry;

  /** The selection of the latest stream, because consecutive events often share their stream. */
  private @Nullable ScavengedEvents selected;

  private String stream = "";

  /** Create the selection before reading the log, because a segment may be replaced meanwhile. */
  Selection(Heads heads, ToLongFunction<ScavengePoint> lastCleanedEntry) {
    ScavengePoint point = heads.latestScavenge();
    this.heads = heads;
    this.pointPosition = point.position();
    this.lastCleanedEntry = lastCleanedEntry.applyAsLong(point);
  }

  /** Returns whether a scavenge has selected an event whose data is still in its log entry. */
  boolean contains(RecordedEvent event, long entry) throws IOException {
    if (event.position() > pointPosition || entry <= lastCleanedEntry) {
      return false;
    }
    if (selected == null || !event.stream().equals(stream)) {
      selected = heads.scavenged(event.stream());
      stream = event.stream();
    }
    return selected.contains(event.revision(), event.created());
  }
}
