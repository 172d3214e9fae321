package dev.trimaran.benchmarks.load;

import dev.trimaran.base.codec.Address;
import dev.trimaran.base.tls.Tls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs workloads on a single Netty event loop. The load is closed-loop: each client sends its next
 * request as soon as it receives a response. {@link OpenLoop} follows a schedule instead.
 */
public final class LoadGenerator implements AutoCloseable {

  static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(60);

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  private final EventLoop loop = group.next();

  /** A listener that is notified when the measurement starts and ends. */
  public interface Probe {
    void opened();

    void closed();
  }

  /**
   * Runs the load for the duration {@code ramp} as a warm-up, and then measures it for the duration
   * {@code window}.
   *
   * @throws IllegalStateException if a connection fails or calls do not complete
   */
  public LoadResult run(
      Workload workload, LoadShape shape, Duration ramp, Duration window, Probe probe)
      throws InterruptedException {
    LoadRun run = new LoadRun(shape.connections(), Long.MAX_VALUE);
    start(run, workload, shape);
    TimeUnit.NANOSECONDS.sleep(ramp.toNanos());
    probe.opened();
    long from = setRecording(run, true);
    TimeUnit.NANOSECONDS.sleep(window.toNanos());
    long to = setRecording(run, false);
    probe.closed();
    loop.execute(run::stop);
    await(run, DRAIN_TIMEOUT);
    return run.result(to - from);
  }

  /** Makes a fixed number of calls and measures the total time, including connection setup. */
  public LoadResult runCalls(Workload workload, LoadShape shape, long calls, Duration limit)
      throws InterruptedException {
    // Every client starts its first call without checking how many calls remain. Subtract those
    // first calls, so that the total does not exceed the requested number.
    LoadRun run = new LoadRun(shape.connections(), Math.max(1, calls - shape.clients() + 1));
    run.setRecording(true);
    long from = System.nanoTime();
    start(run, workload, shape);
    await(run, limit);
    return run.result(System.nanoTime() - from);
  }

  void start(LoadRun run, Workload workload, LoadShape shape) throws InterruptedException {
    int first = 0;
    for (int i = 0; i < shape.connections(); i++) {
      var clients = new Http2Connection.Clients(first, shape.inFlight(i));
      first += clients.count();
      String endpoint = shape.endpoints().get(i % shape.endpoints().size());
      Address server = Address.parse(endpoint);
      var address = new InetSocketAddress(server.host(), server.port());
      var connection = new Http2Connection(run, workload, clients, endpoint);
      ChannelFuture connected =
          bootstrap(connection, address, shape.tls()).connect(address).await();
      if (!connected.isSuccess()) {
        throw new IllegalStateException("cannot connect to " + endpoint, connected.cause());
      }
    }
  }

  /** Returns the event loop, for a client of another protocol. */
  public EventLoop loop() {
    return loop;
  }

  /** Starts to open a clear-text connection on the event loop, for a client of another protocol. */
  public ChannelFuture connect(InetSocketAddress address, ChannelHandler handler) {
    return bootstrap(handler, address, null).connect(address);
  }

  private Bootstrap bootstrap(
      ChannelHandler connection, InetSocketAddress address, @Nullable Tls tls) {
    return new Bootstrap()
        .group(group)
        .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .handler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel channel) {
                if (tls != null) {
                  channel
                      .pipeline()
                      .addLast(
                          new SslHandler(
                              tls.clientEngine(address.getHostString(), address.getPort(), "h2")));
                }
                channel.pipeline().addLast(connection);
              }
            });
  }

  private long setRecording(LoadRun run, boolean recording) throws InterruptedException {
    return loop.submit(
            () -> {
              run.setRecording(recording);
              return System.nanoTime();
            })
        .sync()
        .getNow();
  }

  static void await(LoadRun run, Duration limit) throws InterruptedException {
    try {
      run.drained().get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      throw new IllegalStateException("calls did not complete within " + limit, e);
    }
  }

  @Override
  public void close() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
