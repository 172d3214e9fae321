package dev.trimaran.events.toolkit.worker.core;

/**
 * The amount that a cursor has read. The difference between two amounts bounds both the memory of
 * the queued events and the calls that a crash repeats.
 */
record ReadAhead(long pages, long events, long bytes) {
  static final ReadAhead NONE = new ReadAhead(0, 0, 0);
  static final int MAX_EVENTS = 16_384;
  static final long MAX_BYTES = 32 << 20;

  ReadAhead plus(Result.Fetched page) {
    return new ReadAhead(pages + 1, events + page.events(), bytes + page.bytes());
  }

  boolean isTooFarFrom(ReadAhead earlier) {
    return events - earlier.events >= MAX_EVENTS || bytes - earlier.bytes >= MAX_BYTES;
  }
}
