package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.index.OpenSegment;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.model.IndexSink;
import java.util.List;
import java.util.function.Consumer;

/**
 * Rebuilds one index segment while the log is replayed, ignoring the events of all other segments.
 * This class is not thread-safe.
 */
public final class SegmentRefill implements IndexSink {

  /** Creates the index's record of an event. */
  interface EventIndexer {
    IndexedEvent of(long entry, int number, RecordedEvent event);
  }

  private final OpenSegment segment;
  private final MemorySegment filled;
  private final EventIndexer indexer;
  private final Consumer<MemorySegment> onComplete;

  SegmentRefill(OpenSegment segment, EventIndexer indexer, Consumer<MemorySegment> onComplete) {
    this.segment = segment;
    this.filled = new MemorySegment(segment);
    this.indexer = indexer;
    this.onComplete = onComplete;
  }

  /** Returns whether the segment is complete. */
  public boolean isFull() {
    return segment.isFull();
  }

  /** Writes the segment to a file, which then replaces the corrupt file. */
  public void finish() {
    Checks.that(segment.isFull(), "the log must contain all events of the segment");
    onComplete.accept(filled);
  }

  @Override
  public void recorded(long entry, int number, RecordedEvent event) {
    if (event.position() >= segment.first()) {
      int _ = filled.add(List.of(indexer.of(entry, number, event)), 0, OpenSegment::isFull);
    }
  }
}
