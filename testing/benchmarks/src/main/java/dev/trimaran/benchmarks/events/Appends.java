package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.Protobuf;
import dev.trimaran.benchmarks.load.Workload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;

/**
 * A workload in which each client appends to its own stream. Each append specifies the revision
 * that the client expects the stream to have.
 */
abstract class Appends implements Workload {

  private final int events;
  private final byte[][] streams;
  private final long[] next;
  private final ByteBuf options = Unpooled.buffer();
  final ProposedEvent event;

  /**
   * Creates the workload.
   *
   * @param prefix the prefix of the stream names, which must be different for each run
   * @param events the number of events per append
   */
  Appends(String prefix, int clients, int events, int dataBytes) {
    this.events = events;
    this.next = new long[clients];
    this.streams = new byte[clients][];
    Arrays.setAll(
        streams, client -> RequestFields.identifier(RequestFields.stream(prefix, client)));
    this.event = new ProposedEvent(dataBytes);
  }

  @Override
  public void write(ByteBuf out, int client) {
    writeTo(out, streams[client], next[client]);
    next[client] += events;
  }

  final void writeTo(ByteBuf out, byte[] stream, long length) {
    options.clear().writeBytes(stream);
    if (length == 0) {
      Protobuf.bytes(options, 3, new byte[0]);
    } else {
      Protobuf.number(options, 2, length - 1);
    }
    write(out, options, events);
  }

  /** Writes the messages of one append. */
  abstract void write(ByteBuf out, ByteBuf options, int events);
}
