package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;

/**
 * Generates the requests of a benchmark and verifies the responses. All methods are called from one
 * thread.
 */
public interface Workload {

  /** Returns the gRPC path, such as {@code /etcdserverpb.KV/Put}. */
  String path();

  /**
   * Writes the messages of the next request, each enclosed in {@link GrpcMessage#begin} and {@link
   * GrpcMessage#end}.
   *
   * @param client the number of the client, starting at 0; each client has one request in flight
   */
  void write(ByteBuf out, int client);

  /**
   * Returns whether each client sends all of its requests through one streaming call, with one
   * response message per request. Otherwise, each request is a separate call.
   */
  default boolean usesStreamingCall() {
    return false;
  }

  /**
   * Returns the offset of the byte that {@link #isCorrect} needs in order to check a response. The
   * load generator does not decode responses. It only saves this byte of the first response
   * message.
   */
  default int checkedByteOffset() {
    return 0;
  }

  /**
   * Receives a chunk of a client's response. The chunks contain the gRPC messages including their
   * prefixes, and a message can be split across chunks at any byte.
   */
  default void received(ByteBuf chunk, int client) {}

  /**
   * Returns whether a response is correct.
   *
   * @param client the number of the client
   * @param capturedByte the byte at offset {@link #checkedByteOffset} in the first message, which
   *     is often a protobuf field tag; -1 if the message has no such byte
   * @param bytes the total size of all response messages, including their prefixes
   */
  boolean isCorrect(int client, int capturedByte, int bytes);
}
