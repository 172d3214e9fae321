package dev.trimaran.raft.typed;

import dev.trimaran.raft.typed.encoding.ValueCodec;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;

/**
 * An encoded state, which is written once and can then be read by any thread. It consists of small
 * arrays, because a single array would need up to three times its size while it grows.
 */
final class Checkpoint extends OutputStream {

  private final List<byte[]> chunks = new ArrayList<>();
  private long size;

  static Checkpoint of(byte[] encoded) {
    var checkpoint = new Checkpoint();
    checkpoint.write(encoded, 0, encoded.length);
    return checkpoint;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    if (length > 0) {
      chunks.add(Arrays.copyOfRange(bytes, offset, offset + length));
      size += length;
    }
  }

  long size() {
    return size;
  }

  boolean isCurrent() {
    return size > 0 && chunks.getFirst()[0] == ValueCodec.VERSION;
  }

  boolean isMarked() {
    return size > 0 && MachineType.isMarked(chunks.getLast());
  }

  /** Returns a stream of the bytes, which keeps only its unread part in memory. */
  InputStream read() {
    return stream(new ArrayDeque<>(chunks));
  }

  private static InputStream stream(ArrayDeque<byte[]> unread) {
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          @Override
          public boolean hasMoreElements() {
            return !unread.isEmpty();
          }

          @Override
          public InputStream nextElement() {
            return new ByteArrayInputStream(unread.remove());
          }
        });
  }
}
