package dev.trimaran.benchmarks.cache.latency;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.trimaran.benchmarks.latency.LatencyRun;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.Work;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;

/**
 * One run of a client that behaves like Lettuce or ioredis. It has one connection to each node,
 * sends a request to the primary of its slot without waiting for earlier replies, follows {@code
 * MOVED}, and repeats a request that a cluster asks it to try again. If a connection fails, it asks
 * another node. The latency includes all attempts. While the client runs, only the generator's
 * event loop accesses its state.
 */
final class CacheLoad {

  /** The requests of each millisecond are due together, so that the generator wakes up rarely. */
  private static final long TICK_NANOS = 1_000_000;

  private static final int PIPELINE = 1_000;
  private static final long RETRY_DELAY_MS = 10;
  private static final long RETRY_TIMEOUT_NANOS = 10_000_000_000L;
  private static final Set<String> TEMPORARY_ERRORS =
      Set.of("MOVED", "TRYAGAIN", "CLUSTERDOWN", "LOADING");

  private final LoadGenerator generator;
  private final InetSocketAddress[] primaries;
  private final LongFunction<Request> requests;
  private final Map<InetSocketAddress, Connection> connections = new HashMap<>();
  private final ByteBuf encoded = Unpooled.buffer();
  private final Histogram micros = new Histogram(LatencyRun.TIMEOUT.toNanos() / 1_000, 3);
  private final CountDownLatch drained = new CountDownLatch(1);
  private final AtomicLong completed = new AtomicLong();

  /** The rate of an open loop, or 0 for a closed loop. */
  private int requestsPerTick;

  private long nextDueNanos;
  private long unsent = Long.MAX_VALUE;
  private int inFlight;
  private long errors;
  private String firstError = "";

  /**
   * Creates a client.
   *
   * @param primaries the node for each slot, which the client updates
   * @param requests creates the next request from the time at which it is due
   */
  CacheLoad(
      LoadGenerator generator, InetSocketAddress[] primaries, LongFunction<Request> requests) {
    this.generator = generator;
    this.primaries = primaries;
    this.requests = requests;
  }

  /** Sends requests on a fixed schedule until the work has ended. */
  LoadResult runOpenLoop(int perSecond, Work work) throws IOException, InterruptedException {
    requestsPerTick = perSecond / 1_000;
    return run(work);
  }

  /** Sends a fixed number of requests as fast as the nodes answer them. */
  LoadResult runRequests(long count) throws IOException, InterruptedException {
    unsent = count;
    return run(this::awaitReplies);
  }

  /** Keeps a deep pipeline full until the work has ended. */
  LoadResult saturate(Work work) throws IOException, InterruptedException {
    return run(work);
  }

  private LoadResult run(Work work) throws IOException, InterruptedException {
    long from = System.nanoTime();
    nextDueNanos = from;
    Future<?> ticks =
        generator.loop().scheduleAtFixedRate(this::sendMore, 0, TICK_NANOS, NANOSECONDS);
    try {
      work.run();
      generator.loop().execute(this::stop);
      awaitReplies();
    } finally {
      ticks.cancel(false);
      generator.loop().submit(this::disconnect).sync();
    }
    return new LoadResult(System.nanoTime() - from, errors, firstError, micros);
  }

  /** Returns the number of requests that have succeeded so far. Any thread may call it. */
  long completed() {
    return completed.get();
  }

  private void awaitReplies() throws IOException, InterruptedException {
    if (!drained.await(LatencyRun.TIMEOUT.toMillis(), MILLISECONDS)) {
      throw new IOException("the cache did not answer all requests within " + LatencyRun.TIMEOUT);
    }
  }

  private void stop() {
    sendMore();
    unsent = 0;
  }

  private void disconnect() {
    unsent = 0;
    List.copyOf(connections.values()).forEach(connection -> connection.channel.close());
  }

  private void sendMore() {
    long now = System.nanoTime();
    if (requestsPerTick > 0) {
      for (; nextDueNanos - now <= 0; nextDueNanos += TICK_NANOS) {
        send(requestsPerTick, nextDueNanos);
      }
    } else {
      send(PIPELINE - inFlight, now);
    }
    for (Connection connection : connections.values()) {
      connection.flush();
    }
    if (unsent == 0 && inFlight == 0) {
      drained.countDown();
    }
  }

  private void send(int count, long dueNanos) {
    for (int i = 0; i < count && unsent > 0; i++) {
      unsent--;
      inFlight++;
      route(requests.apply(dueNanos));
    }
  }

  private void route(Request request) {
    InetSocketAddress primary = primaries[request.encode(encoded)];
    Connection connection = connections.get(primary);
    if (connection == null) {
      connection = new Connection(primary);
      connections.put(primary, connection);
    }
    connection.awaited.add(request);
    connection.unflushed.writeBytes(encoded);
  }

  private void succeeded(Request request) {
    inFlight--;
    completed.incrementAndGet();
    long took = (System.nanoTime() - request.dueNanos()) / 1_000;
    micros.recordValue(Math.min(took, micros.getHighestTrackableValue()));
  }

  private void rejected(Request request, String error) {
    List<String> words = List.of(error.split("[ :]", -1));
    boolean isMoved = words.getFirst().equals("MOVED");
    if (isMoved) {
      primaries[Integer.parseInt(words.get(1))] =
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(), Integer.parseInt(words.getLast()));
    }
    if (isMoved && !request.isRetry()) {
      route(request.retry());
    } else if (TEMPORARY_ERRORS.contains(words.getFirst())
        && System.nanoTime() - request.dueNanos() < RETRY_TIMEOUT_NANOS) {
      var _ = generator.loop().schedule(() -> route(request.retry()), RETRY_DELAY_MS, MILLISECONDS);
    } else {
      inFlight--;
      errors++;
      firstError = firstError.isEmpty() ? error : firstError;
    }
  }

  /** Returns the index after the reply that starts at an index, or -1 if it is incomplete. */
  private static int endOfReply(ByteBuf in, int start) {
    int end = in.indexOf(start, in.writerIndex(), (byte) '\n') + 1;
    if (end == 0) {
      return -1;
    }
    byte type = in.getByte(start);
    if ((type != '$' && type != '*') || in.getByte(start + 1) == '-') {
      return end;
    }
    int length = 0;
    for (int i = start + 1; i < end - 2; i++) {
      length = 10 * length + in.getByte(i) - '0';
    }
    if (type == '$') {
      return end + length + 2 <= in.writerIndex() ? end + length + 2 : -1;
    }
    for (int i = 0; i < length && end >= 0; i++) {
      end = endOfReply(in, end);
    }
    return end;
  }

  private final class Connection extends ByteToMessageDecoder {
    final Queue<Request> awaited = new ArrayDeque<>();
    final ByteBuf unflushed = Unpooled.buffer();
    final InetSocketAddress address;
    final Channel channel;

    Connection(InetSocketAddress address) {
      this.address = address;
      this.channel = generator.connect(address, this).channel();
    }

    void flush() {
      if (unflushed.isReadable() && channel.isActive()) {
        ByteBuf out = channel.alloc().directBuffer(unflushed.readableBytes());
        channel.writeAndFlush(out.writeBytes(unflushed), channel.voidPromise());
        unflushed.clear();
      }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
      int start = in.readerIndex();
      int end = endOfReply(in, start);
      if (end < 0) {
        return;
      }
      if (in.getByte(start) == '-') {
        rejected(awaited.remove(), in.toString(start + 1, end - start - 3, US_ASCII));
      } else {
        succeeded(awaited.remove());
      }
      in.readerIndex(end);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
      super.channelReadComplete(ctx);
      sendMore();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ctx.close();
    }

    /** Also called if the connection could not be opened. The next request opens another one. */
    @Override
    public void channelUnregistered(ChannelHandlerContext ctx) {
      connections.remove(address);
      Optional<InetSocketAddress> other =
          Arrays.stream(primaries).filter(each -> !address.equals(each)).findFirst();
      if (other.isPresent() && !awaited.isEmpty()) {
        Arrays.setAll(primaries, i -> address.equals(primaries[i]) ? other.get() : primaries[i]);
      }
      String error = (other.isPresent() ? "TRYAGAIN " : "") + "no connection to " + address;
      awaited.forEach(request -> rejected(request, error));
    }
  }
}
