package dev.trimaran.events.core.model;

import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/**
 * A piece of a checkpoint that is encoded in small parts, so that it is never in memory as a whole.
 *
 * @param part encodes the part with the given number, with the same result at every call
 */
public record CheckpointPiece(int parts, IntFunction<ByteBuffer> part) {

  public static CheckpointPiece of(ByteBuffer bytes) {
    return new CheckpointPiece(1, _ -> bytes.duplicate());
  }

  public static CheckpointPiece ofVarint(long value) {
    return of(new Encoder(16).varint(value).toBuffer());
  }

  /** Returns this piece followed by another. */
  public CheckpointPiece then(CheckpointPiece next) {
    return new CheckpointPiece(
        parts + next.parts,
        number -> number < parts ? part.apply(number) : next.part.apply(number - parts));
  }

  /** Returns this piece preceded by its length, as {@link Encoder#bytes} writes it. */
  public CheckpointPiece withLength() {
    return new CheckpointPiece(1, _ -> new Encoder(16).varint(length()).toBuffer()).then(this);
  }

  /** Encodes all parts in order to measure them. */
  public int length() {
    int length = 0;
    for (int number = 0; number < parts; number++) {
      length = Math.addExact(length, part.apply(number).remaining());
    }
    return length;
  }

  public ByteBuffer toBuffer() {
    ByteBuffer whole = ByteBuffer.allocate(length());
    for (int number = 0; number < parts; number++) {
      whole.put(part.apply(number));
    }
    return whole.flip();
  }
}
