package dev.trimaran.benchmarks.machine;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** The fsyncs and network round trips that any server needs, in sequence, to answer a request. */
public record Floor(int fsyncs, int roundTrips) {
  private static final int MESSAGE_BYTES = 256;
  private static final int FSYNC_SAMPLES = 200;
  private static final int ROUND_TRIP_SAMPLES = 5_000;

  private interface Operation {
    void run() throws IOException;
  }

  /** Measures the floor in milliseconds, with a temporary file in the given directory. */
  public double measureMs(Path directory) throws IOException {
    return (fsyncs == 0 ? 0 : fsyncs * fsyncMs(directory)) + roundTrips * roundTripMs();
  }

  /** Overwrites allocated blocks, as a write-ahead log does, so that no metadata is synced. */
  private static double fsyncMs(Path directory) throws IOException {
    Path file = Files.write(directory.resolve("floor"), new byte[FSYNC_SAMPLES * MESSAGE_BYTES]);
    ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE_BYTES);
    try (var log = FileChannel.open(file, StandardOpenOption.WRITE)) {
      log.force(true);
      return medianMs(
          FSYNC_SAMPLES,
          () -> {
            log.write(message.clear());
            log.force(false);
          });
    } finally {
      Files.delete(file);
    }
  }

  /** One thread serves both ends, because a server that polls does not pay for a wake-up. */
  private static double roundTripMs() throws IOException {
    ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE_BYTES);
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var listener = ServerSocketChannel.open().bind(address);
        var client = SocketChannel.open(listener.getLocalAddress());
        var server = listener.accept()) {
      client.setOption(StandardSocketOptions.TCP_NODELAY, true);
      server.setOption(StandardSocketOptions.TCP_NODELAY, true);
      return medianMs(
          ROUND_TRIP_SAMPLES,
          () -> {
            transfer(message, client, server);
            transfer(message, server, client);
          });
    }
  }

  private static void transfer(ByteBuffer message, SocketChannel from, SocketChannel to)
      throws IOException {
    from.write(message.clear());
    message.clear();
    while (message.hasRemaining()) {
      if (to.read(message) < 0) {
        throw new EOFException("the loopback connection closed while the floor was measured");
      }
    }
  }

  private static double medianMs(int samples, Operation operation) throws IOException {
    long[] nanos = new long[samples];
    for (int i = 0; i < samples; i++) {
      long start = System.nanoTime();
      operation.run();
      nanos[i] = System.nanoTime() - start;
    }
    Arrays.sort(nanos);
    return nanos[samples / 2] / 1e6;
  }
}
