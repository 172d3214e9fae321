package dev.trimaran.client.codec;

import java.io.IOException;
import java.io.OutputStream;

/** Discards its bytes, and fails as soon as there are too many. */
final class SizeLimit extends OutputStream {
  private final long maxBytes;
  private long writtenBytes;

  SizeLimit(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[1], 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    writtenBytes += length;
    if (writtenBytes > maxBytes) {
      throw new IOException("the output exceeds " + maxBytes + " bytes");
    }
  }
}
