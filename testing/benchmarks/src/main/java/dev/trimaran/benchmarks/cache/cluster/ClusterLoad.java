package dev.trimaran.benchmarks.cache.cluster;

import static dev.trimaran.chaos.process.resp.RespClient.request;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.benchmarks.cache.throughput.Shape;
import dev.trimaran.benchmarks.cache.throughput.ThroughputRow;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * A single-threaded load generator that acts like a Redis Cluster client. Each connection goes to
 * one primary and requests only that primary's keys. A connection repeatedly sends a pipeline of
 * requests and reads all of the replies. Unlike redis-benchmark, this generator can end each
 * pipeline with {@code WAIT}, and it verifies every reply.
 */
final class ClusterLoad {

  private static final byte[] WAIT = request("WAIT", "1", "0");
  private static final int TIMEOUT_MILLIS = 30_000;

  /** The address of a primary and the encoded requests to send to it, one per key. */
  private record Target(InetSocketAddress address, List<byte[]> requests) {}

  private final List<Target> targets = new ArrayList<>();
  private final int pipeline;
  private final int longestRequest;
  private final boolean sendsWait;
  private final byte[] replies;
  private final SplittableRandom random = new SplittableRandom(1);

  /**
   * Prepares the requests.
   *
   * @param shape the workload, whose command must be SET or GET; for GET, the keys must already be
   *     set
   * @param sendsWait whether a pipeline of writes ends with {@code WAIT 1 0}, which waits for one
   *     replica to acknowledge the writes
   */
  ClusterLoad(Map<InetSocketAddress, List<String>> keys, Shape shape, boolean sendsWait) {
    boolean writes = shape.row() == ThroughputRow.SET;
    String value = "v".repeat(shape.valueBytes());
    Function<String, byte[]> request =
        key -> writes ? request("SET", key, value) : request("GET", key);
    keys.forEach((at, primaryKeys) ->
        targets.add(new Target(at, primaryKeys.stream().map(request).toList())));
    this.pipeline = shape.pipeline();
    this.longestRequest =
        targets.stream()
            .flatMap(target -> target.requests().stream())
            .mapToInt(bytes -> bytes.length)
            .max()
            .orElseThrow();
    this.sendsWait = sendsWait && writes;
    String reply = writes ? "+OK\r\n" : "$" + value.length() + "\r\n" + value + "\r\n";
    this.replies = (reply.repeat(pipeline) + (this.sendsWait ? ":1\r\n" : "")).getBytes(US_ASCII);
  }

  /** Sends each request once, so that all keys exist. */
  void sendAll() throws IOException {
    for (Target target : targets) {
      try (var client = new RespClient(target.address())) {
        for (int first = 0; first < target.requests().size(); first += 1_000) {
          int end = Math.min(target.requests().size(), first + 1_000);
          for (byte[] request : target.requests().subList(first, end)) {
            client.send(request);
          }
          for (int i = first; i < end; i++) {
            client.reply();
          }
        }
      }
    }
  }

  /**
   * Runs for the given time and then waits for the outstanding replies. The result counts whole
   * pipelines.
   */
  LoadResult run(int connections, Duration duration) throws IOException {
    var micros = new Histogram(3);
    List<SocketChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < connections; i++) {
        Target target = targets.get(i % targets.size());
        SocketChannel channel = SocketChannel.open(target.address());
        channels.add(channel);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        channel.register(selector, SelectionKey.OP_WRITE, new Connection(channel, target));
      }
      long startNanos = System.nanoTime();
      long end = startNanos + duration.toNanos();
      for (int active = connections; active > 0; selector.selectedKeys().clear()) {
        if (selector.select(TIMEOUT_MILLIS) == 0) {
          throw new IOException("no reply for " + TIMEOUT_MILLIS / 1_000 + " s");
        }
        for (SelectionKey key : selector.selectedKeys()) {
          active -= ((Connection) key.attachment()).step(key, end, micros) ? 0 : 1;
        }
      }
      return new LoadResult(System.nanoTime() - startNanos, 0, "", micros);
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
  }

  private final class Connection {
    private final SocketChannel channel;
    private final Target target;
    private final ByteBuffer out =
        ByteBuffer.allocateDirect(pipeline * longestRequest + WAIT.length);
    private final ByteBuffer in = ByteBuffer.allocate(replies.length);
    private boolean isInFlight;
    private long sentNanos;

    Connection(SocketChannel channel, Target target) {
      this.channel = channel;
      this.target = target;
    }

    /**
     * Reads from and writes to the socket when the selector reports it as ready. Returns false once
     * the last pipeline has completed.
     */
    boolean step(SelectionKey key, long endNanos, Histogram micros) throws IOException {
      if (isInFlight && key.isReadable() && read()) {
        long now = System.nanoTime();
        micros.recordValue((now - sentNanos) / 1_000);
        isInFlight = false;
        if (now - endNanos >= 0) {
          key.cancel();
          return false;
        }
      }
      if (!isInFlight) {
        preparePipeline();
      }
      if (out.hasRemaining()) {
        channel.write(out);
      }
      key.interestOps(SelectionKey.OP_READ | (out.hasRemaining() ? SelectionKey.OP_WRITE : 0));
      return true;
    }

    private void preparePipeline() {
      out.clear();
      for (int i = 0; i < pipeline; i++) {
        out.put(target.requests().get(random.nextInt(target.requests().size())));
      }
      if (sendsWait) {
        out.put(WAIT);
      }
      out.flip();
      in.clear();
      isInFlight = true;
      sentNanos = System.nanoTime();
    }

    /** Reads and verifies replies, and returns whether the pipeline is complete. */
    private boolean read() throws IOException {
      int from = in.position();
      if (channel.read(in) < 0) {
        throw new EOFException("a server has closed its connection");
      }
      int wrong = Arrays.mismatch(in.array(), from, in.position(), replies, from, in.position());
      if (wrong >= 0) {
        String rest = new String(in.array(), from + wrong, in.position() - from - wrong, US_ASCII);
        throw new IOException("unexpected reply: " + rest.strip().lines().findFirst().orElse(""));
      }
      return !in.hasRemaining();
    }
  }
}
