package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.GrpcMessage;
import dev.trimaran.benchmarks.load.Protobuf;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Sends all appends of a client through one streaming call, as KurrentDB's Node.js and .NET clients
 * do.
 */
final class BatchAppends extends Appends {

  private static final int SUCCESS_TAG = Protobuf.tag(3);

  /**
   * The correlation ID, which matches a response to its request. It can be constant, because each
   * append completes before the next one starts.
   */
  private final ByteBuf correlation = Unpooled.buffer();

  private final ByteBuf deadline = Unpooled.buffer();

  BatchAppends(String prefix, int clients, int events, int dataBytes) {
    super(prefix, clients, events, dataBytes);
    ByteBuf id = Unpooled.buffer();
    ProposedEvent.id(id, -1, -1);
    Protobuf.bytes(correlation, 1, id);
    Protobuf.number(deadline, 1, 10);
  }

  @Override
  public String path() {
    return RequestFields.SERVICE + "BatchAppend";
  }

  @Override
  public boolean usesStreamingCall() {
    return true;
  }

  /**
   * Returns the offset of the protobuf tag that follows the correlation ID in a response. This tag
   * shows whether the append succeeded.
   */
  @Override
  public int checkedByteOffset() {
    return correlation.readableBytes();
  }

  @Override
  void write(ByteBuf out, ByteBuf options, int events) {
    int messageStart = GrpcMessage.begin(out);
    out.writeBytes(correlation, 0, correlation.writerIndex());
    Protobuf.bytes(options, 7, deadline);
    Protobuf.bytes(out, 2, options);
    for (int i = 0; i < events; i++) {
      event.writeTo(out, 3);
    }
    Protobuf.number(out, 4, 1);
    GrpcMessage.end(out, messageStart);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return capturedByte == SUCCESS_TAG;
  }
}
