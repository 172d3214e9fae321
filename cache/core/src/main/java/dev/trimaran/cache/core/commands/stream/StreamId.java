package dev.trimaran.cache.core.commands.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.protocol.text.Numbers;

/**
 * The ID of a stream entry. It consists of a time in milliseconds and a sequence number, both
 * unsigned, and is written as in {@code 1700000000000-0}.
 */
public record StreamId(long ms, long sequence) implements Comparable<StreamId> {

  /** The lowest ID, which no entry can have. */
  static final StreamId MIN = new StreamId(0, 0);

  static final StreamId MAX = new StreamId(-1, -1);

  /** Returns the next higher ID. Must not be called on {@link #MAX}. */
  StreamId next() {
    Checks.that(!equals(MAX), "the maximum ID has no successor");
    return new StreamId(sequence == -1 ? ms + 1 : ms, sequence + 1);
  }

  /** Returns the next lower ID. Must not be called on {@link #MIN}. */
  StreamId previous() {
    Checks.that(!equals(MIN), "the minimum ID has no predecessor");
    return new StreamId(sequence == 0 ? ms - 1 : ms, sequence - 1);
  }

  boolean isAfter(StreamId other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(StreamId other) {
    return compareTo(other.ms, other.sequence);
  }

  int compareTo(long otherMs, long otherSequence) {
    return ms == otherMs
        ? Long.compareUnsigned(sequence, otherSequence)
        : Long.compareUnsigned(ms, otherMs);
  }

  /** Returns the ID in its ASCII text form. */
  byte[] text() {
    if (ms < 0 || sequence < 0) {
      return toString().getBytes(US_ASCII);
    }
    byte[] text = new byte[Numbers.digits(ms) + 1 + Numbers.digits(sequence)];
    int dash = Numbers.write(ms, text, 0);
    text[dash] = '-';
    Numbers.write(sequence, text, dash + 1);
    return text;
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(ms) + "-" + Long.toUnsignedString(sequence);
  }
}
