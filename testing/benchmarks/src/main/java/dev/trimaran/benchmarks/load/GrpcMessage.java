package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;

/**
 * Writes the framing of a gRPC message: a compression flag of 0 and the size, followed by the
 * payload.
 */
public final class GrpcMessage {

  public static final int PREFIX_BYTES = 5;

  private GrpcMessage() {}

  /** Reserves space for the prefix and returns the offset at which the payload starts. */
  public static int begin(ByteBuf out) {
    out.writeZero(PREFIX_BYTES);
    return out.writerIndex();
  }

  /**
   * Fills in the size after the payload has been written.
   *
   * @param payloadStart the offset returned by {@link #begin}
   */
  public static void end(ByteBuf out, int payloadStart) {
    out.setInt(payloadStart - Integer.BYTES, out.writerIndex() - payloadStart);
  }
}
