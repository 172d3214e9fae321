package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.Protobuf;
import dev.trimaran.benchmarks.load.Workload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A workload that reads previously written events. Each read covers either one whole stream or the
 * log from its start.
 */
final class Reads implements Workload {

  private final int streams;
  private final int events;
  private final int dataBytes;
  private final SplittableRandom random = new SplittableRandom(45);
  private final ByteBuf options = Unpooled.buffer();
  private final ByteBuf inner = Unpooled.buffer();

  private final EventParser[] parsers;

  /**
   * Creates the workload.
   *
   * @param streams the number of streams to choose from, or 0 to read the log
   * @param events the number of events per read
   */
  Reads(int streams, int events, int dataBytes, int clients) {
    this.streams = streams;
    this.events = events;
    this.dataBytes = dataBytes;
    this.parsers = new EventParser[clients];
    Arrays.setAll(parsers, _ -> new EventParser());
  }

  @Override
  public String path() {
    return RequestFields.SERVICE + "Read";
  }

  @Override
  public void received(ByteBuf piece, int client) {
    parsers[client].add(piece);
  }

  @Override
  public void write(ByteBuf out, int client) {
    parsers[client].reset();
    options.clear();
    inner.clear();
    if (streams == 0) {
      Protobuf.bytes(inner, 2, new byte[0]);
      Protobuf.bytes(options, 2, inner);
    } else {
      inner.writeBytes(
          RequestFields.identifier(RequestFields.stream("filled", random.nextInt(streams))));
      Protobuf.bytes(inner, 3, new byte[0]);
      Protobuf.bytes(options, 1, inner);
    }
    Protobuf.number(options, 5, events);
    Protobuf.bytes(options, 8, new byte[0]);
    inner.clear();
    Protobuf.bytes(inner, 1, new byte[0]);
    Protobuf.bytes(options, 9, inner);
    RequestFields.field(out, 1, options);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    EventParser parser = parsers[client];
    return parser.events() == events && parser.dataBytes() == (long) events * dataBytes;
  }
}
