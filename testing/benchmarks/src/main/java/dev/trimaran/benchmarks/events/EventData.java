package dev.trimaran.benchmarks.events;

/**
 * The events that the benchmark writes.
 *
 * @param dataBytes the size of each event's data
 * @param logEvents the number of events that are written before reads are measured
 */
record EventData(int dataBytes, int logEvents) {

  /** The number of events in each stream that is read. */
  static final int STREAM_EVENTS = 100;

  /** Returns the number of streams that are written before reads are measured. */
  int filledStreams() {
    return logEvents / STREAM_EVENTS;
  }
}
