package dev.trimaran.benchmarks.kv;

import com.google.protobuf.MessageLite;
import dev.trimaran.benchmarks.load.GrpcMessage;
import dev.trimaran.benchmarks.load.Workload;
import io.grpc.MethodDescriptor;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * A workload for any method of etcd's API. Every call must succeed, but only a sample of the first
 * client's responses is decoded and checked, because decoding would cost as much as serving them.
 */
final class Calls<Q extends MessageLite, R> implements Workload {

  private static final int SAMPLE_INTERVAL = 16;

  private final MethodDescriptor<Q, R> method;
  private final IntFunction<Q> requestOfClient;
  private final Predicate<R> check;
  private final ByteBuf sample = Unpooled.buffer();
  private long firstClientCalls;

  Calls(MethodDescriptor<Q, R> method, IntFunction<Q> requestOfClient, Predicate<R> check) {
    this.method = method;
    this.requestOfClient = requestOfClient;
    this.check = check;
  }

  @Override
  public String path() {
    return "/" + method.getFullMethodName();
  }

  @Override
  public boolean usesStreamingCall() {
    return !method.getType().clientSendsOneMessage();
  }

  @Override
  public void write(ByteBuf out, int client) {
    if (client == 0) {
      firstClientCalls++;
      sample.clear();
    }
    int message = GrpcMessage.begin(out);
    out.writeBytes(requestOfClient.apply(client).toByteArray());
    GrpcMessage.end(out, message);
  }

  private boolean isSampled(int client) {
    return client == 0 && firstClientCalls % SAMPLE_INTERVAL == 1;
  }

  @Override
  public void received(ByteBuf chunk, int client) {
    if (isSampled(client)) {
      sample.writeBytes(chunk, chunk.readerIndex(), chunk.readableBytes());
    }
  }

  /** Throws for a wrong sample, because the generator counts no errors before the measurement. */
  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    if (isSampled(client)) {
      sample.skipBytes(GrpcMessage.PREFIX_BYTES);
      if (!check.test(method.parseResponse(new ByteBufInputStream(sample)))) {
        throw new IllegalStateException(path() + " returned a wrong response");
      }
    }
    return bytes > GrpcMessage.PREFIX_BYTES;
  }
}
