package dev.trimaran.events.node.scavenge;

import dev.trimaran.events.core.index.Matches;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.util.List;

/**
 * The entries between the last full log segment and the scavenge point.
 *
 * <p>A quiet store can take years to fill a segment, which is too long for personal data. A client
 * that hides such data therefore writes an event with the tag {@code trimaran:erasure}, and the
 * next scavenge seals the segment early.
 */
record ActiveSegment(long firstEntry, long lastEntry) {
  private static final EventQuery ERASURES =
      new EventQuery(List.of(new EventQuery.Item(List.of(), List.of("trimaran:erasure"))));
  private static final int PAGE_ENTRIES = 1000;
  private static final int PAGE_BYTES = 1 << 20;

  /** Returns whether an event from the first entry on has the tag. Reads only the index. */
  boolean hasErasure(IndexView view) throws IOException {
    long position = view.next() - 1;
    while (position >= 0 && includes(view, position)) {
      Segment<IOException> segment = view.segmentAt(position);
      long match = new Matches<>(segment, ERASURES, Direction.BACKWARDS).next(position);
      if (match != Matches.NONE) {
        return includes(view, match);
      }
      position = segment.first() - 1;
    }
    return false;
  }

  private boolean includes(IndexView view, long position) throws IOException {
    return view.segmentAt(position).locations(position, 1).entry(position) >= firstEntry;
  }

  /** A sealed segment keeps its preallocated size unless the scavenge removes one of its events. */
  boolean hasRemovedEvent(LogReader log, SegmentCleaner cleaner) throws IOException {
    long next = firstEntry;
    while (next <= lastEntry && !cleaner.changed()) {
      List<Entry> page = log.read(next, PAGE_ENTRIES, PAGE_BYTES);
      if (page.isEmpty()) {
        throw new IOException("log entry " + next + " cannot be read yet");
      }
      for (Entry entry : page) {
        next = cleaner.apply(entry).index() + 1;
      }
    }
    return cleaner.changed();
  }
}
