package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.GrpcMessage;
import dev.trimaran.benchmarks.load.Protobuf;
import io.netty.buffer.ByteBuf;

/** Sends each append as a separate gRPC call, as KurrentDB's Java client does. */
final class AppendCalls extends Appends {

  private static final int SUCCESS_TAG = Protobuf.tag(1);

  AppendCalls(String prefix, int clients, int events, int dataBytes) {
    super(prefix, clients, events, dataBytes);
  }

  @Override
  public String path() {
    return RequestFields.SERVICE + "Append";
  }

  @Override
  void write(ByteBuf out, ByteBuf options, int events) {
    RequestFields.field(out, 1, options);
    for (int i = 0; i < events; i++) {
      int messageStart = GrpcMessage.begin(out);
      event.writeTo(out, 2);
      GrpcMessage.end(out, messageStart);
    }
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return capturedByte == SUCCESS_TAG;
  }
}
