package dev.trimaran.cache.node.bus;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.node.listener.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The bus of one node. All methods belong to its loop. */
public final class TcpBus implements Bus {

  /** A connection that makes no progress for so long is closed. */
  static final int PATIENCE_MS = 5000;

  private static final Logger LOG = LoggerFactory.getLogger(TcpBus.class);
  private static final int CONNECT_MS = 1000;
  private static final long WARN_EVERY_MS = 10_000;
  private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(256 << 10, 1 << 20);

  /** Called on the loop, also while it reads its sockets. */
  public interface Receiver {

    void received(String from, byte[] frame);

    /** Nobody listens at that address. */
    void unreachable(String address);
  }

  /**
   * @param address at which others reach this bus, {@code host:port}
   */
  public record Identity(String address, String secret) {

    @Override
    public String toString() {
      return address;
    }
  }

  final Identity identity;
  final Receiver receiver;
  private final EventLoop loop;
  private final Transport transport;
  private LinkFaults faults = LinkFaults.NONE;
  private final Map<String, Dialer[]> dialers = new HashMap<>();
  private final List<Dialer> unflushed = new ArrayList<>();
  private final ChannelGroup channels;
  private long warnedMs = Long.MIN_VALUE / 2;
  private boolean open = true;

  /**
   * @param loop made by {@code transport}
   */
  public TcpBus(EventLoop loop, Transport transport, Identity identity, Receiver receiver) {
    this.loop = loop;
    this.transport = transport;
    this.identity = identity;
    this.receiver = receiver;
    channels = new DefaultChannelGroup(loop, true);
  }

  /** Starts to accept other nodes. Blocks; not to be called on the loop. */
  public void listen(InetSocketAddress at) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(transport.serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(
                new ChannelInitializer<io.netty.channel.Channel>() {
                  @Override
                  protected void initChannel(io.netty.channel.Channel accepted) {
                    channels.add(accepted);
                    accepted.pipeline().addLast(new Acceptor(TcpBus.this));
                  }
                })
            .bind(at)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen for other cache nodes on %s: %s; is another server running there?"
              .formatted(at, bound.cause().getMessage()),
          bound.cause());
    }
    channels.add(bound.channel());
  }

  /** Loses and delays frames as somebody asks; to be called before the first is sent. */
  public TcpBus with(LinkFaults next) {
    faults = next;
    return this;
  }

  /** Sends a frame at the next {@link #flush}. */
  @Override
  public void send(String address, Channel channel, byte[] frame) {
    long delayMs = faults.delayMs(address);
    if (delayMs == 0) {
      add(address, channel, frame);
    } else if (delayMs > 0) {
      Runnable late =
          () -> {
            add(address, channel, frame);
            flush();
          };
      loop.schedule(late, delayMs, TimeUnit.MILLISECONDS);
    }
  }

  private void add(String address, Channel channel, byte[] frame) {
    if (open) {
      Dialer dialer = dialers.computeIfAbsent(address, this::dialersOf)[channel.ordinal()];
      dialer.add(frame);
      unflushed.add(dialer);
    }
  }

  private Dialer[] dialersOf(String address) {
    return Arrays.stream(Channel.values())
        .map(_ -> new Dialer(this, address))
        .toArray(Dialer[]::new);
  }

  public void flush() {
    for (int i = 0; i < unflushed.size(); i++) {
      unflushed.get(i).flush();
    }
    unflushed.clear();
  }

  public void close() {
    flush();
    open = false;
    channels.close();
  }

  boolean isOpen() {
    return open;
  }

  long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  void later(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      Checks.that(
          loop.isShuttingDown(), "the event loop must not reject tasks unless it is stopping");
    }
  }

  /** Blocks; the result is unresolved where the host is unknown. */
  static InetSocketAddress resolve(String address) {
    int colon = address.lastIndexOf(':');
    return new InetSocketAddress(
        address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
  }

  ChannelFuture connect(InetSocketAddress to, ChannelHandler handler) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(transport.channel())
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
            .option(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS)
            .handler(handler);
    if (transport.channel() == EpollSocketChannel.class) {
      // After a long cut TCP would wait for minutes before it sends again.
      bootstrap.option(EpollChannelOption.TCP_USER_TIMEOUT, PATIENCE_MS);
    }
    ChannelFuture attempt = bootstrap.connect(to);
    channels.add(attempt.channel());
    return attempt;
  }

  void warn(String text) {
    if (nowMs() - warnedMs >= WARN_EVERY_MS) {
      warnedMs = nowMs();
      LOG.warn("{}", text);
    }
  }
}
