package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;

/**
 * Writes protobuf fields. Only the field types that the benchmark's requests need are supported.
 */
public final class Protobuf {

  private Protobuf() {}

  /** Returns the tag of a length-delimited field. The field number must be from 1 to 15. */
  public static int tag(int field) {
    return field << 3 | 2;
  }

  /** Writes an unsigned varint. */
  public static void writeVarint(ByteBuf out, long value) {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      out.writeByte((int) rest & 0x7F | 0x80);
      rest >>>= 7;
    }
    out.writeByte((int) rest);
  }

  /** Writes a varint field. The field number must be from 1 to 15. */
  public static void number(ByteBuf out, int field, long value) {
    out.writeByte(field << 3);
    writeVarint(out, value);
  }

  /** Writes a length-delimited field. */
  public static void bytes(ByteBuf out, int field, byte[] value) {
    out.writeByte(tag(field));
    writeVarint(out, value.length);
    out.writeBytes(value);
  }

  /** Writes a length-delimited field with the readable bytes of a buffer. */
  public static void bytes(ByteBuf out, int field, ByteBuf value) {
    out.writeByte(tag(field));
    writeVarint(out, value.readableBytes());
    out.writeBytes(value, value.readerIndex(), value.readableBytes());
  }
}
