package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Encodes a large command into an array of the exact size. An ordinary encoder needs spare
 * capacity, and therefore a copy at the end.
 */
final class ExactEncoder extends Encoder {

  private final boolean isMeasuring;

  /** While measuring, the number of bytes that have been discarded. */
  private int discarded;

  private ExactEncoder(int capacity, boolean isMeasuring) {
    super(capacity);
    this.isMeasuring = isMeasuring;
  }

  /** Calls {@code writer} twice: first to measure the result, and then to produce it. */
  static byte[] encode(Consumer<Encoder> writer) {
    var measure = new ExactEncoder(64, true);
    writer.accept(measure);
    var out = new ExactEncoder(Math.addExact(measure.discarded, measure.size), false);
    writer.accept(out);
    return out.size == out.bytes.length ? out.bytes : out.copy();
  }

  @Override
  public Encoder bytes(ByteBuffer data) {
    if (!isMeasuring) {
      return super.bytes(data);
    }
    varint(data.remaining());
    discarded = Math.addExact(discarded, size + data.remaining());
    size = 0;
    return this;
  }
}
