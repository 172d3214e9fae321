package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.Workload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.SplittableRandom;

/** Appends one event to a random existing stream, without an expected revision. */
final class RandomAppends implements Workload {

  private final int streams;
  private final Appends appends;
  private final ByteBuf options = Unpooled.buffer();
  private final SplittableRandom random = new SplittableRandom(46);

  RandomAppends(int streams, int dataBytes) {
    this.streams = streams;
    this.appends = new AppendCalls("filled", 1, 1, dataBytes);
  }

  @Override
  public String path() {
    return appends.path();
  }

  @Override
  public void write(ByteBuf out, int client) {
    RequestFields.anyRevision(options, RequestFields.stream("filled", random.nextInt(streams)));
    appends.write(out, options, 1);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return appends.isCorrect(client, capturedByte, bytes);
  }
}
