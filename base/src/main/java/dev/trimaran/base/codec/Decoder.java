package dev.trimaran.base.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;

/**
 * Reads an untrusted frame. It checks every length against the remaining bytes before it allocates
 * anything. Any error is a {@link DecodeException}.
 */
public final class Decoder {

  private final ByteBuffer frame;

  /**
   * @param frame read from its position to its limit; the buffer itself is left as it was
   */
  public Decoder(ByteBuffer frame) {
    this.frame = frame.slice().order(ByteOrder.BIG_ENDIAN);
  }

  /** Bytes not read yet. */
  public int remaining() {
    return frame.remaining();
  }

  /** One byte, 0 to 255. */
  public int u8() throws DecodeException {
    need(1, "a byte");
    return frame.get() & 0xff;
  }

  /** Four bytes, big-endian. */
  public int i32() throws DecodeException {
    need(Integer.BYTES, "an i32");
    return frame.getInt();
  }

  /** Eight bytes, big-endian. */
  public long i64() throws DecodeException {
    need(Long.BYTES, "an i64");
    return frame.getLong();
  }

  /** A varint of up to 64 bits. */
  public long varint() throws DecodeException {
    long result = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = u8();
      if (shift == 63 && next > 1) {
        break;
      }
      result |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return result;
      }
    }
    throw new DecodeException("varint is longer than 64 bits", frame.position());
  }

  /**
   * A number of items that follow.
   *
   * @param minBytesEach the fewest bytes of one item, so that a count cannot exceed the remaining
   *     bytes
   */
  public int count(int minBytesEach) throws DecodeException {
    Checks.argument(minBytesEach > 0, "minBytesEach must be positive");
    long count = varint();
    if (count < 0 || count > frame.remaining() / minBytesEach) {
      throw new DecodeException(
          Long.toUnsignedString(count) + " items cannot fit in " + frame.remaining() + " bytes",
          frame.position());
    }
    return (int) count;
  }

  /** Counted bytes, as a view of the frame. */
  public ByteBuffer bytes() throws DecodeException {
    int length = count(1);
    ByteBuffer view = frame.slice(frame.position(), length);
    frame.position(frame.position() + length);
    return view;
  }

  /** A text of counted UTF-8. */
  public String string() throws DecodeException {
    int offset = frame.position();
    ByteBuffer text = bytes();
    byte[] copy = new byte[text.remaining()];
    text.get(text.position(), copy);
    if (isAscii(copy)) {
      return new String(copy, ISO_8859_1); // copies bytes; UTF-8 would check each again
    }
    try {
      return UTF_8.newDecoder().decode(text).toString();
    } catch (CharacterCodingException e) {
      throw new DecodeException("string is not valid UTF-8", offset);
    }
  }

  private static boolean isAscii(byte[] text) {
    byte all = 0;
    for (byte one : text) {
      all |= one;
    }
    return all >= 0;
  }

  /** Fails unless the whole frame was read. */
  public void end() throws DecodeException {
    if (frame.hasRemaining()) {
      throw new DecodeException(frame.remaining() + " unexpected trailing bytes", frame.position());
    }
  }

  private void need(int length, String what) throws DecodeException {
    if (frame.remaining() < length) {
      throw new DecodeException(
          "the frame ends inside " + what + ": " + frame.remaining() + " bytes left",
          frame.position());
    }
  }
}
