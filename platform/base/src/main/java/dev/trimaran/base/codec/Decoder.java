package dev.trimaran.base.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;

/**
 * Decodes a frame from an untrusted source. Every length is checked against the remaining bytes
 * before any memory is allocated. Malformed input causes a {@link DecodeException}.
 */
public final class Decoder {

  private final ByteBuffer frame;

  /**
   * Creates a decoder for the bytes between the buffer's position and its limit. The buffer is not
   * modified.
   */
  public Decoder(ByteBuffer frame) {
    this.frame = frame.slice().order(ByteOrder.BIG_ENDIAN);
  }

  /** Returns the number of unread bytes. */
  public int remaining() {
    return frame.remaining();
  }

  /** Reads an unsigned byte (0 to 255). */
  public int u8() throws DecodeException {
    requireBytes(1, "a byte");
    return frame.get() & 0xff;
  }

  /** Reads a byte that must be 0 (false) or 1 (true). */
  public boolean flag() throws DecodeException {
    int value = u8();
    if (value > 1) {
      throw new DecodeException("invalid flag value " + value, frame.position() - 1);
    }
    return value == 1;
  }

  /** Reads an unsigned big-endian 16-bit integer. */
  public int u16() throws DecodeException {
    return u8() << 8 | u8();
  }

  /** Reads a big-endian 32-bit integer. */
  public int i32() throws DecodeException {
    requireBytes(Integer.BYTES, "an i32");
    return frame.getInt();
  }

  /** Reads a big-endian 64-bit integer. */
  public long i64() throws DecodeException {
    requireBytes(Long.BYTES, "an i64");
    return frame.getLong();
  }

  /** Reads a varint of up to 64 bits. */
  public long varint() throws DecodeException {
    return Varints.read(frame);
  }

  /**
   * Reads the length of a list, and checks that the list can fit into the remaining bytes.
   *
   * @param minBytesEach the minimum encoded size of one item
   */
  public int count(int minBytesEach) throws DecodeException {
    return checkedCount(varint(), minBytesEach);
  }

  /** Like {@link #count}, for a length that is a 32-bit integer. */
  public int count32(int minBytesEach) throws DecodeException {
    return checkedCount(Integer.toUnsignedLong(i32()), minBytesEach);
  }

  private int checkedCount(long count, int minBytesEach) throws DecodeException {
    Checks.argument(minBytesEach > 0, "minBytesEach must be positive");
    if (count < 0 || count > frame.remaining() / minBytesEach) {
      throw new DecodeException(
          Long.toUnsignedString(count) + " items cannot fit in " + frame.remaining() + " bytes",
          frame.position());
    }
    return (int) count;
  }

  /** Reads length-prefixed bytes and returns them as a view of the frame, without copying. */
  public ByteBuffer bytes() throws DecodeException {
    return view(count(1));
  }

  /** Reads a 32-bit length and returns a copy of that many bytes. */
  public byte[] bytes32() throws DecodeException {
    byte[] copy = new byte[count32(1)];
    frame.get(copy);
    return copy;
  }

  /** Like {@link #bytes32}, but returns a view of the frame. */
  public ByteBuffer view32() throws DecodeException {
    return view(count32(1));
  }

  private ByteBuffer view(int length) {
    ByteBuffer view = frame.slice(frame.position(), length);
    frame.position(frame.position() + length);
    return view;
  }

  /** Reads a length-prefixed UTF-8 string. */
  public String string() throws DecodeException {
    int offset = frame.position();
    int length = count(1);
    if (length == 0) {
      return "";
    }
    byte[] copy = new byte[length];
    frame.get(copy);
    if (isAscii(copy)) {
      return new String(copy, ISO_8859_1); // ASCII is always valid UTF-8, so skip validation
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(copy)).toString();
    } catch (CharacterCodingException e) {
      throw new DecodeException("string is not valid UTF-8", offset);
    }
  }

  private static boolean isAscii(byte[] text) {
    byte combinedBits = 0;
    for (byte value : text) {
      combinedBits |= value;
    }
    return combinedBits >= 0;
  }

  /** Checks that the whole frame has been read. */
  public void end() throws DecodeException {
    if (frame.hasRemaining()) {
      throw new DecodeException(frame.remaining() + " unexpected trailing bytes", frame.position());
    }
  }

  private void requireBytes(int length, String description) throws DecodeException {
    if (frame.remaining() < length) {
      throw new DecodeException(
          "the frame is too short to contain "
              + description
              + ": "
              + frame.remaining()
              + " bytes left",
          frame.position());
    }
  }
}
