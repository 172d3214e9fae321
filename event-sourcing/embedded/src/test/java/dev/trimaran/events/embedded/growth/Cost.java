package dev.trimaran.events.embedded.growth;

/**
 * The work that an operation asked of a log. Bytes are those of the events' data and metadata.
 *
 * @param events the events that reads returned
 * @param bytes the bytes that reads returned
 * @param requests the reads, including empty ones
 * @param writtenBytes the bytes in appends, including rejected ones
 */
record Cost(long events, long bytes, long requests, long writtenBytes) {
  static final Cost ZERO = new Cost(0, 0, 0, 0);

  Cost plus(Cost other) {
    return new Cost(
        events + other.events,
        bytes + other.bytes,
        requests + other.requests,
        writtenBytes + other.writtenBytes);
  }

  @Override
  public String toString() {
    return "%s events, %s bytes, %s reads, %s bytes written"
        .formatted(events, bytes, requests, writtenBytes);
  }
}
