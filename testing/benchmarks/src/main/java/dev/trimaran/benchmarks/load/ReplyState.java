package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;

/**
 * Tracks the bytes received for one gRPC response, which consists of one or more messages. The
 * object is reused for the next response.
 */
final class ReplyState {

  private final int checkedByte;
  private int bytes;
  private int capturedByte;

  /**
   * The size of the first message. It is computed by reading the whole five-byte gRPC prefix as one
   * number, which works because the first byte (the compression flag) is 0.
   */
  private long size;

  /**
   * Creates a tracker that saves one byte of the response, so that the workload can check it later.
   *
   * @param checkedByte the offset of that byte in the response's first message
   */
  ReplyState(int checkedByte) {
    this.checkedByte = GrpcMessage.PREFIX_BYTES + checkedByte;
  }

  void reset() {
    bytes = 0;
    size = 0;
    capturedByte = -1;
  }

  void add(ByteBuf chunk) {
    int from = chunk.readerIndex();
    int length = chunk.readableBytes();
    for (int i = 0; i < length && bytes + i < GrpcMessage.PREFIX_BYTES; i++) {
      size = size << Byte.SIZE | chunk.getUnsignedByte(from + i);
    }
    int at = checkedByte - bytes;
    if (at >= 0 && at < length) {
      capturedByte = chunk.getUnsignedByte(from + at);
    }
    bytes += length;
  }

  /** Returns whether the first message has been received completely. */
  boolean hasMessage() {
    return bytes >= GrpcMessage.PREFIX_BYTES && bytes >= GrpcMessage.PREFIX_BYTES + size;
  }

  /** Returns the total size of all messages, including their prefixes. */
  int bytes() {
    return bytes;
  }

  /** Returns the captured byte, or -1 if it has not been received. */
  int capturedByte() {
    return capturedByte;
  }
}
