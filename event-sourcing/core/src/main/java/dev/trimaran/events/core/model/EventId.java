package dev.trimaran.events.core.model;

import dev.trimaran.base.port.Randomness;

/**
 * The UUID that a writer assigned to an event. The store uses event ids to detect retried appends.
 *
 * @param high the most significant 64 bits
 * @param low the least significant 64 bits
 */
public record EventId(long high, long low) {

  /** Returns a random version 4 UUID (RFC 9562). */
  public static EventId random(Randomness randomness) {
    return ofBits(randomness.nextLong(), randomness.nextLong());
  }

  /**
   * Creates a version 4 UUID from the given bits. Six of the bits are overwritten with the UUID
   * version and variant, because some clients reject ids without them.
   */
  public static EventId ofBits(long high, long low) {
    return new EventId(
        high & 0xffffffffffff0fffL | 0x4000L, low & 0x3fffffffffffffffL | 0x8000000000000000L);
  }
}
