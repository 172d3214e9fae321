package dev.trimaran.cache.node.listener;

import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.tls.TlsAcceptor;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts Redis client connections and performs their I/O. All connections are served by one event
 * loop, which also runs the {@link RequestHandler}. The non-public methods of this class, and all
 * methods of {@link Connection}, must be called on that event loop.
 */
public final class CacheListener {

  private static final Logger LOG = LoggerFactory.getLogger(CacheListener.class);

  /** The heap that an idle connection uses for its channel, its buffers and its session. */
  private static final int CONNECTION_BYTES = 3 << 10;

  private static final int TLS_CONNECTION_BYTES = 16 << 10;
  private static final int BACKLOG = 511;

  private static final int SWEEP_SECONDS = 1;

  /** How long a graceful stop waits for replies. A cluster answers within this time by default. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(6);

  private static final TlsAcceptor.Protocol RESP =
      new TlsAcceptor.Protocol(
          List.of(),
          _ ->
              "-ERR this port requires TLS, but the request was sent in clear text; use rediss://"
                  + " or redis-cli --tls\r\n");

  private final EventLoop loop;
  private final Transport transport;
  private final RequestHandler commands;
  private final Consumer<Throwable> onFailure;
  private final List<Channel> serverChannels = new ArrayList<>();
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final ArrayDeque<Connection> resumeQueue = new ArrayDeque<>();
  private final ArrayDeque<Connection> postponed = new ArrayDeque<>();
  private final ArrayDeque<Connection> delayed = new ArrayDeque<>();
  private boolean catchingUp;
  private boolean catchingUpSoon;
  private final Traffic traffic = new Traffic();
  private final HeapShare heap;
  private final InputPool inputs;
  private final UnsentReplies.Total unsent = new UnsentReplies.Total();
  private ClientLimits limits;

  /** Not null while {@link #drainConnections} waits. */
  private @Nullable Runnable onDrained;

  private long rejected;
  private long rejectedForMemory;
  private long accepted;

  /**
   * Creates a listener.
   *
   * @param loop an event loop created by {@code transport}
   * @param heap the share of the heap that all clients draw from
   * @param onFailure called with an exception that indicates a bug and must stop the node
   */
  public CacheListener(
      EventLoop loop,
      Transport transport,
      HeapShare heap,
      RequestHandler commands,
      Consumer<Throwable> onFailure) {
    this.heap = heap;
    inputs = new InputPool(heap);
    this.loop = loop;
    this.transport = transport;
    this.commands = commands;
    this.onFailure = onFailure;
    limits = ClientLimits.DEFAULT.within(heap);
    loop.execute(this::sweepLater);
  }

  /**
   * Starts accepting connections on an address. Port 0 selects a free port. This method blocks, so
   * it must not be called on the event loop.
   *
   * @param tls the TLS settings, or null for clear text
   * @return the bound address
   */
  public InetSocketAddress open(InetSocketAddress address, @Nullable ListenerTls tls) {
    Channel serverChannel =
        bootstrap(channel -> accept(channel, tls)).bind(address).syncUninterruptibly().channel();
    synchronized (serverChannels) {
      serverChannels.add(serverChannel);
    }
    return (InetSocketAddress) serverChannel.localAddress();
  }

  /**
   * Opens a clear-text connection from this process to the cache, whatever TLS the cache's ports
   * require. The connection uses a temporary loopback port, which serves only the returned socket.
   * This method blocks, so it must not be called on the event loop.
   *
   * @throws IOException if the event loop has not accepted the connection within the timeout
   */
  public Socket connectLocally(Duration timeout) throws IOException {
    var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Socket socket = new Socket(Proxy.NO_PROXY);
    ChannelFuture bound = null;
    try {
      socket.bind(anyPort);
      SocketAddress own = socket.getLocalSocketAddress();
      var accepted = new CountDownLatch(1);
      Consumer<Channel> onlyOwn =
          channel -> {
            if (own.equals(channel.remoteAddress())) {
              accept(channel, null);
              accepted.countDown();
            } else {
              channel.close();
            }
          };
      bound = bootstrap(onlyOwn).bind(anyPort);
      if (bound.await(timeout.toMillis()) && bound.isSuccess()) {
        socket.connect(bound.channel().localAddress(), (int) timeout.toMillis());
        if (accepted.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
          return socket;
        }
      }
      throw new IOException("the cache has stopped, or is too busy to accept a connection");
    } catch (IOException e) {
      socket.close();
      throw e;
    } catch (InterruptedException e) {
      socket.close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      if (bound != null && !loop.isShuttingDown()) {
        bound.addListener(ChannelFutureListener.CLOSE);
      }
    }
  }

  private ServerBootstrap bootstrap(Consumer<Channel> onAccept) {
    return new ServerBootstrap()
        .group(loop)
        .channel(transport.serverChannel())
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        // Keep the socket open after a half-close. Connection closes it later.
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                onAccept.accept(channel);
                Connection connection = channel.pipeline().get(Connection.class);
                if (connection != null) {
                  channel.config().setRecvByteBufAllocator(new ReadSizes(heap, connection));
                }
              }
            });
  }

  /**
   * Stops accepting clients and closes all connections. This method blocks, so it must not be
   * called on the event loop.
   */
  public void close() {
    closePorts();
    loop.submit(exclusive(this::closeConnections)).syncUninterruptibly();
  }

  /** Like {@link #close}, but first {@linkplain #drainConnections drains} the connections. */
  public void closeGracefully() {
    closePorts();
    var done = new CompletableFuture<Void>();
    loop.execute(exclusive(() -> drainConnections(() -> done.complete(null))));
    loop.terminationFuture().addListener(_ -> done.complete(null));
    done.join();
  }

  private void closePorts() {
    synchronized (serverChannels) {
      for (Channel serverChannel : serverChannels) {
        serverChannel.close().syncUninterruptibly();
      }
      serverChannels.clear();
    }
  }

  /**
   * Answers the requests that have arrived, closes all connections, and then runs {@code done}.
   * Waits for at most {@link #DRAIN_TIMEOUT}. Call this on the event loop.
   */
  public void drainConnections(Runnable done) {
    onDrained = done;
    loop.schedule(exclusive(this::endDrain), DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    List.copyOf(connections).forEach(Connection::drain);
    catchUpSoon();
    if (connections.isEmpty()) {
      endDrain();
    }
  }

  private void endDrain() {
    Runnable done = onDrained;
    if (done != null) {
      onDrained = null;
      closeConnections();
      done.run();
    }
  }

  private void closeConnections() {
    for (Connection connection : List.copyOf(connections)) {
      connection.kill();
    }
  }

  /**
   * Sets the limits for all clients. Call this on the event loop, or before the first client
   * connects.
   */
  public void limits(ClientLimits limits) {
    this.limits = limits.within(heap);
  }

  public ClientLimits limits() {
    return limits;
  }

  /** Returns the open connections, oldest first. */
  public Set<Connection> connections() {
    return connections;
  }

  /** Returns the number of connections accepted since startup. */
  public long accepted() {
    return accepted;
  }

  /** Returns the traffic counters of all connections since startup. */
  public Traffic traffic() {
    return traffic;
  }

  /** Returns the name of the transport: {@code epoll}, {@code io_uring} or {@code nio}. */
  public String transportName() {
    return transport.resolved().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the TCP port of the first open address, or 0 if none is open. */
  public int port() {
    synchronized (serverChannels) {
      return serverChannels.isEmpty()
          ? 0
          : ((InetSocketAddress) serverChannels.getFirst().localAddress()).getPort();
    }
  }

  /** Returns the number of connections rejected because of the {@code maxclients} limit. */
  public long rejected() {
    return rejected;
  }

  /**
   * Resumes the connections that have pending work. A connection has pending work if it has just
   * been unblocked, or if it has output to send, such as a Pub/Sub message. Call this method only
   * when no request is running.
   */
  public void catchUp() {
    if (catchingUp) {
      return;
    }
    catchingUp = true;
    for (Connection next = resumeQueue.poll(); next != null; next = resumeQueue.poll()) {
      next.catchUp();
    }
    catchingUp = false;
    endDelaysIfRoom();
  }

  /** Returns whether {@link #catchUp} would resume a connection. */
  public boolean hasPendingWork() {
    return !resumeQueue.isEmpty();
  }

  /** Returns whether output is queued because a socket is full. */
  public boolean hasBacklog() {
    return unsent.directBytes() > 0;
  }

  private Runnable exclusive(Runnable task) {
    return commands.isShared() ? () -> commands.exclusively(task) : task;
  }

  /** Pauses a connection whose request has added output while memory is tight. */
  void delay(Connection connection) {
    delayed.add(connection);
  }

  void endDelaysIfRoom() {
    if (!delayed.isEmpty() && !heap.isTight()) {
      endDelays();
    }
  }

  /** Lets every delayed connection continue. Call this periodically, to limit the delay. */
  public void endDelays() {
    while (!delayed.isEmpty()) {
      delayed.remove().endDelay();
    }
  }

  /** Returns the direct memory of the replies that sockets have not accepted yet. */
  public long directBytes() {
    return unsent.directBytes();
  }

  /**
   * Schedules {@link #catchUp} to run after the event loop has served all ready sockets. Replies to
   * many clients are then sent back to back, as in Redis. This improves throughput, because a
   * client program with many connections wakes up once for all of them and sends its next requests
   * together.
   */
  void catchUpSoon() {
    if (!catchingUpSoon) {
      catchingUpSoon = true;
      loop.execute(exclusive(this::catchUpNow));
    }
  }

  private void catchUpNow() {
    catchingUpSoon = false;
    for (Connection next = postponed.poll(); next != null; next = postponed.poll()) {
      next.scheduleResume();
    }
    try {
      catchUp();
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  void countRead(Connection from, int bytes) {
    traffic.read(bytes);
    if (loop instanceof SocketLoop sockets) {
      sockets.polling().countRead(from.hashCode());
    }
  }

  /** Returns whether the event loop is currently iterating over ready sockets. */
  boolean isReading() {
    return loop instanceof SocketLoop sockets && sockets.isReading();
  }

  /** Returns whether the event loop serves real sockets, and is currently running a task. */
  boolean isRunningTask() {
    return loop instanceof SocketLoop sockets && !sockets.isReading();
  }

  /** Resumes a connection after the event loop has read all ready sockets. */
  void postpone(Connection connection) {
    postponed.add(connection);
    catchUpSoon();
  }

  /**
   * Serves ready sockets and runs pending tasks. This method is called from within a {@linkplain
   * RequestHandler#mayTakeLong long-running} request, so that other clients still get replies. The
   * connection of that request must be {@linkplain Connection#freeze frozen} first.
   */
  public void serveOtherClients() {
    boolean wasCatchingUp = catchingUp;
    catchingUp = false;
    ((SocketLoop) loop).runNestedIteration();
    catchUp();
    catchingUp = wasCatchingUp;
  }

  /**
   * Serves a new connection. Call this on the event loop, before the channel becomes active.
   *
   * @param tls the TLS settings, or null for clear text
   */
  public void accept(Channel channel, @Nullable ListenerTls tls) {
    if (tls != null) {
      TlsAcceptor.install(channel, tls, RESP, Tls.HANDSHAKE_TIMEOUT);
    }
    if (commands.isShared()) {
      channel.pipeline().addLast(new ExclusiveEvents(commands));
    }
    channel
        .pipeline()
        .addLast(new Connection(this, tls == null ? CONNECTION_BYTES : TLS_CONNECTION_BYTES));
  }

  boolean admit(Connection connection) {
    if (connections.size() >= limits.clients()) {
      rejected++;
      return false;
    }
    if (!heap.mayConnect(connection.idleBytes())) {
      rejected++;
      rejectedForMemory++;
      return false;
    }
    heap.countConnection(connection.idleBytes());
    accepted++;
    connections.add(connection);
    commands.opened(connection);
    if (onDrained != null) {
      connection.drain();
      catchUpSoon();
    }
    return true;
  }

  void disconnected(Connection connection) {
    if (connections.remove(connection)) {
      heap.countConnection(-connection.idleBytes());
      commands.closed(connection);
      catchUp();
      if (connections.isEmpty()) {
        endDrain();
      }
    }
  }

  HeapShare heap() {
    return heap;
  }

  /** Creates the output tracker for a new connection. */
  UnsentReplies unsent(Channel channel, Runnable onProgress) {
    return new UnsentReplies(this, unsent, channel, onProgress);
  }

  RequestHandler commands() {
    return commands;
  }

  Logger log() {
    return LOG;
  }

  long nanoTime() {
    return loop.ticker().nanoTime();
  }

  void scheduleResume(Connection connection) {
    resumeQueue.add(connection);
  }

  void failed(Throwable cause) {
    onFailure.accept(cause);
  }

  /**
   * Returns the pool of input buffers. A connection holds a buffer only while it has unprocessed
   * input.
   */
  InputPool inputs() {
    return inputs;
  }

  /** This takes four system calls, which a connection that closes within a second does not need. */
  private void keepAlive(Channel channel) {
    int seconds = limits.keepAliveSeconds();
    if (seconds > 0 && channel.isActive()) {
      channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
      transport
          .keepAlive(seconds, Math.max(1, seconds / 3), 3)
          .forEach(channel.config()::setOption);
    }
  }

  private void sweepLater() {
    loop.schedule(exclusive(this::sweep), SWEEP_SECONDS, TimeUnit.SECONDS);
  }

  private void sweep() {
    long now = nanoTime();
    List<Connection> overdue = new ArrayList<>();
    for (Connection connection : connections) {
      if (connection.isOverdue(now)) {
        overdue.add(connection);
      }
      if (connection.times.isFirstSweep()) {
        keepAlive(connection.channel());
      }
      connection.trim();
    }
    overdue.forEach(Connection::kill);
    inputs.trim();
    if (rejectedForMemory > 0) {
      LOG.warn(
          "rejected {} cache clients because the heap has no room for more than {} connections;"
              + " give the node a larger heap",
          rejectedForMemory,
          connections.size());
      rejectedForMemory = 0;
    }
    catchUpSoon();
    sweepLater();
  }
}
