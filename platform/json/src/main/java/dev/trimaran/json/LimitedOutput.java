package dev.trimaran.json;

import java.io.ByteArrayOutputStream;

/** Collects bytes, and fails as soon as there would be too many. */
final class LimitedOutput extends ByteArrayOutputStream {
  private final long maxBytes;

  LimitedOutput(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Override
  public synchronized void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (length > maxBytes - size()) {
      throw new IllegalArgumentException("the output exceeds " + maxBytes + " bytes");
    }
    super.write(bytes, offset, length);
  }
}
