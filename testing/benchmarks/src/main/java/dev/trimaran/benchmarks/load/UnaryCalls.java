package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/**
 * A workload for a method that reports every failure in its gRPC status.
 *
 * @param request writes the fields of the next request
 */
public record UnaryCalls(String path, Consumer<ByteBuf> request) implements Workload {

  @Override
  public void write(ByteBuf out, int client) {
    int message = GrpcMessage.begin(out);
    request.accept(out);
    GrpcMessage.end(out, message);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return bytes >= GrpcMessage.PREFIX_BYTES;
  }
}
