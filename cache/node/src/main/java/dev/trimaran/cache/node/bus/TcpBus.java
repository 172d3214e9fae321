package dev.trimaran.cache.node.bus;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Address;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.io.tls.TlsSession;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives one node's frames over TCP. Unless a method says otherwise, it must be called
 * on the bus's event loop.
 */
public final class TcpBus implements Bus {

  /**
   * A connection is closed if its handshake, its queued frames or its sent frames make no progress
   * for this long.
   */
  static final int STALL_TIMEOUT_MS = 5000;

  /**
   * The maximum number of inbound connections that have not authenticated. One more closes the
   * oldest, so that idle connections cannot lock the real nodes out. After a restart, each other
   * node opens one connection for each channel.
   */
  static final int MAX_PENDING_HANDSHAKES = 1024;

  private static final Logger LOG = LoggerFactory.getLogger(TcpBus.class);
  private static final int CONNECT_TIMEOUT_MS = 1000;
  private static final long WARNING_INTERVAL_MS = 10_000;
  private static final WriteBufferWaterMark WATER_MARKS =
      new WriteBufferWaterMark(256 << 10, 1 << 20);
  private static final WriteBufferWaterMark SMALL_WATER_MARKS =
      new WriteBufferWaterMark(16 << 10, 64 << 10);

  /**
   * Receives the events of a bus. It is called on the event loop, possibly during a socket read.
   */
  public interface Receiver {

    void received(String from, byte[] frame);

    /** Called when a connection to the address is refused, or its host is unknown. */
    void unreachable(String address);
  }

  /**
   * What a node presents in the handshake. The secret is left out of {@link #toString}.
   *
   * @param address the {@code host:port} at which other nodes reach this bus
   * @param tls this node's certificate and the CAs of the other nodes, or null for clear text. The
   *     bus always requires a client certificate.
   */
  public record Identity(String address, String secret, @Nullable ListenerTls tls) {

    /** Creates an identity for clear text. */
    public Identity(String address, String secret) {
      this(address, secret, null);
    }

    @Override
    public String toString() {
      return address;
    }
  }

  /** Each kind of warning is rate-limited separately, so that one cannot hide another. */
  enum Warning {
    PEER_REJECTED,
    REJECTED_BY_PEER,
    OTHER_PROTOCOL,
    NOT_A_NODE,
    TLS_MISMATCH,
    TOO_MANY_HANDSHAKES,
    BAD_FRAME
  }

  final Identity identity;
  final @Nullable Tls tls;
  final Receiver receiver;
  private final EventLoop loop;
  private final Transport transport;
  private LinkFaults faults = LinkFaults.NONE;
  private final Map<String, Dialer[]> dialers = new HashMap<>();
  private final List<Dialer> unflushed = new ArrayList<>();
  private final ChannelGroup channels;
  private final Map<Warning, Long> warnedMs = new EnumMap<>(Warning.class);
  private long handshakeTimeoutMs = STALL_TIMEOUT_MS;
  private long stallTimeoutMs = STALL_TIMEOUT_MS;
  private int maxPendingHandshakes = MAX_PENDING_HANDSHAKES;

  /** The inbound connections that have not authenticated, oldest first. */
  private final SequencedSet<io.netty.channel.Channel> pending = new LinkedHashSet<>();

  private volatile Consumer<String> warnings = text -> LOG.warn("{}", text);
  private boolean open = true;
  private @Nullable Reservation socketBuffers;
  private @Nullable Reservation queues;

  /**
   * Creates a bus.
   *
   * @param loop an event loop that was created by {@code transport}
   */
  public TcpBus(EventLoop loop, Transport transport, Identity identity, Receiver receiver) {
    this.loop = loop;
    this.transport = transport;
    this.identity = identity;
    this.tls = identity.tls() == null ? null : identity.tls().tls();
    this.receiver = receiver;
    channels = new DefaultChannelGroup(loop, true);
  }

  /**
   * Starts accepting connections. This method blocks, so it must not be called on the event loop.
   */
  public void listen(InetSocketAddress at) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(transport.serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<io.netty.channel.Channel>() {
                  @Override
                  protected void initChannel(io.netty.channel.Channel accepted) {
                    accept(accepted);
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

  private void accept(io.netty.channel.Channel accepted) {
    channels.add(accepted);
    accepted.pipeline().addLast(new Acceptor(this));
    pending.add(accepted);
    accepted.closeFuture().addListener(_ -> pending.remove(accepted));
    if (pending.size() > maxPendingHandshakes) {
      io.netty.channel.Channel oldest = pending.removeFirst();
      warn(
          Warning.TOO_MANY_HANDSHAKES,
          "closed the bus connection from %s: more than %s connections are waiting to authenticate"
              .formatted(oldest.remoteAddress(), maxPendingHandshakes));
      oldest.close();
    }
  }

  /** Records that a connection has authenticated. */
  void established(io.netty.channel.Channel connection, boolean hasTls) {
    pending.remove(connection);
    if (identity.tls() != null && !hasTls) {
      AtomicInteger clearText = identity.tls().clearConnections();
      clearText.incrementAndGet();
      connection.closeFuture().addListener(_ -> clearText.decrementAndGet());
    }
  }

  boolean allowsClearText() {
    return identity.tls() == null || identity.tls().acceptsClearText();
  }

  TlsSession.Warnings tlsWarnings() {
    return new TlsSession.Warnings(
        "bus connection", "TLS handshake on the bus", allowsClearText(), this::warnNow);
  }

  /** Counts and logs the rejection of a clear-text connection. */
  void reportClearText(io.netty.channel.Channel connection) {
    if (tls != null && tls.recordFailure(Tls.CLEAR_TEXT_RECEIVED)) {
      warnNow(
          "rejected the node at " + connection.remoteAddress() + ": " + Tls.CLEAR_TEXT_RECEIVED);
    }
  }

  /** Returns the deadline of a handshake, which is also the interval between trials of TLS. */
  long handshakeTimeoutMs() {
    return handshakeTimeoutMs;
  }

  /** Returns for how long sent bytes may lack a receipt. */
  long stallTimeoutMs() {
    return stallTimeoutMs;
  }

  /** Returns for how long an acceptor collects bytes for one receipt. */
  long receiptDelayMs() {
    return stallTimeoutMs * 2 / 5;
  }

  /** Replaces the timeout for receipts, for tests. */
  void limitStalls(long timeoutMs) {
    stallTimeoutMs = timeoutMs;
  }

  /** Replaces the limits of handshakes, for tests. */
  void limitHandshakes(long timeoutMs, int maxPending) {
    handshakeTimeoutMs = timeoutMs;
    maxPendingHandshakes = maxPending;
  }

  /** Sets the injected delay and loss. Must be called before the first frame is sent. */
  public TcpBus with(LinkFaults injected) {
    faults = injected;
    return this;
  }

  /** Queues a frame for the next {@link #flush}. */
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
      Dialer dialer = dialers.computeIfAbsent(address, this::newDialers)[channel.ordinal()];
      dialer.add(frame);
      unflushed.add(dialer);
    }
  }

  private Dialer[] newDialers(String address) {
    return Arrays.stream(Channel.values())
        .map(channel -> new Dialer(this, address, channel))
        .toArray(Dialer[]::new);
  }

  public void flush() {
    for (int i = 0; i < unflushed.size(); i++) {
      unflushed.get(i).flush();
    }
    unflushed.clear();
  }

  /** Counts the unsent frames, and keeps the socket buffers small while direct memory is short. */
  public void limitMemory(MemoryAccount account) {
    MemoryPool direct = account.pool(Purpose.PEER_BUFFERS);
    if (socketBuffers == null || queues == null) {
      socketBuffers = direct.newReservation();
      queues = account.pool(Purpose.CACHE_REPLICATION).newReservation();
    }
    // Two channels to each node carry large frames.
    boolean hasRoom = direct.allowanceBytes() >= 2L * dialers.size() * WATER_MARKS.high();
    long socketBytes = 0;
    long queuedBytes = 0;
    for (Dialer[] toNode : dialers.values()) {
      for (Dialer dialer : toNode) {
        dialer.limit(hasRoom ? WATER_MARKS : SMALL_WATER_MARKS);
        socketBytes += dialer.socketBytes();
        queuedBytes += dialer.ownBytes();
      }
    }
    socketBuffers.set(socketBytes);
    queues.set(queuedBytes);
  }

  public void close() {
    if (socketBuffers != null && queues != null) {
      socketBuffers.close();
      queues.close();
    }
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

  /** Resolves an address, and may block. The result is unresolved if the host is unknown. */
  static InetSocketAddress resolve(String address) {
    Address peer = Address.parse(address);
    return new InetSocketAddress(peer.host(), peer.port());
  }

  ChannelFuture connect(InetSocketAddress to, ChannelHandler handler) {
    ChannelFuture attempt =
        new Bootstrap()
            .group(loop)
            .channel(transport.channel())
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
            .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARKS)
            .handler(handler)
            .connect(to);
    channels.add(attempt.channel());
    return attempt;
  }

  /** Redirects the warnings, which otherwise go to the log. */
  void warnTo(Consumer<String> target) {
    warnings = target;
  }

  /** Logs a warning whose rate the caller limits. May be called on any thread. */
  void warnNow(String text) {
    warnings.accept(text);
  }

  /** Logs a warning, unless one of the same kind was logged recently. Dialers retry constantly. */
  void warn(Warning kind, String text) {
    Long lastMs = warnedMs.get(kind);
    if (lastMs == null || nowMs() - lastMs >= WARNING_INTERVAL_MS) {
      warnedMs.put(kind, nowMs());
      warnings.accept(text);
    }
  }
}
