package dev.trimaran.events.node.storage;

import dev.trimaran.events.core.index.Candidates;
import dev.trimaran.events.core.index.EventLocations;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.OpenSegment;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.CheckpointPiece;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * An in-memory index segment that several threads can read while one thread adds events. Each read
 * and each batch of additions synchronizes on this object.
 */
final class MemorySegment implements Segment<IOException> {

  private final OpenSegment segment;

  MemorySegment(OpenSegment segment) {
    this.segment = segment;
  }

  OpenSegment openSegment() {
    return segment;
  }

  /**
   * Adds events from the batch, starting at index {@code from}, until the segment is full. Returns
   * the index of the first event that was not added.
   */
  synchronized int add(List<IndexedEvent> batch, int from, Predicate<OpenSegment> isFull) {
    int next = from;
    while (next < batch.size() && !isFull.test(segment)) {
      IndexedEvent event = batch.get(next++);
      segment.add(event.location(), event.created(), event.streamHash(), event.terms());
    }
    return next;
  }

  synchronized long termBytes() {
    return segment.termBytes();
  }

  synchronized long heapBytes() {
    return segment.heapBytes();
  }

  @Override
  public synchronized int countCreatedBefore(long millis) {
    return segment.countCreatedBefore(millis);
  }

  synchronized CheckpointPiece journal() {
    return segment.journal();
  }

  @Override
  public long first() {
    return segment.first();
  }

  @Override
  public synchronized int size() {
    return segment.size();
  }

  @Override
  public synchronized long latestCreated() {
    return segment.latestCreated();
  }

  @Override
  public synchronized void find(long streamHash, Candidates into) {
    segment.find(streamHash, into);
  }

  @Override
  public synchronized EventLocations locations(long from, int max) {
    return segment.locations(from, max);
  }

  @Override
  public synchronized int count(IndexTerm term) {
    return segment.count(term);
  }

  @Override
  public synchronized long[] positions(IndexTerm term, int skip, int max) {
    return segment.positions(term, skip, max);
  }

  @Override
  public synchronized int rank(IndexTerm term, long position) {
    return segment.rank(term, position);
  }
}
