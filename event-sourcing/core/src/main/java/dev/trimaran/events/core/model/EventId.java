package dev.trimaran.events.core.model;

import dev.trimaran.base.port.Randomness;

/**
 * The UUID that a writer assigned to an event. The store uses event ids to detect retried appends.
 *
 * @param max the most significant 64 bits
 * @param min the least significant 64 bits
 */
public record EventId(long max, long min) {

  /** Returns a random version 4 UUID (RFC 9562). */
  public static EventId random(Randomness randomness) {
    return ofBits(randomness.nextLong(), randomness.nextLong());
  }

  /**
   * Creates an id from 122 of the given bits. The remaining bits mark the id as a version 4 UUID,
   * because some clients reject ids without that marker.
   */
  public static EventId ofBits(long max, long min) {
    return new EventId(
        max & 0xffffffffffff0fffL | 0x4000L, min & 0x3fffffffffffffffL | 0x8000000000000000L);
  }
}
