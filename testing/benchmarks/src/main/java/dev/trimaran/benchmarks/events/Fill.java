package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.Workload;
import io.netty.buffer.ByteBuf;

/**
 * A workload that creates the streams for the read benchmarks. Each stream is written with a single
 * append.
 */
final class Fill implements Workload {

  private final Appends appends;
  private long next;

  Fill(int dataBytes) {
    this(dataBytes, 0);
  }

  Fill(int dataBytes, int firstStream) {
    this.next = firstStream;
    this.appends = new AppendCalls("filled", 1, EventData.STREAM_EVENTS, dataBytes);
  }

  @Override
  public String path() {
    return appends.path();
  }

  @Override
  public void write(ByteBuf out, int client) {
    appends.writeTo(out, RequestFields.identifier(RequestFields.stream("filled", next++)), 0);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return appends.isCorrect(client, capturedByte, bytes);
  }
}
