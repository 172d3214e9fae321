package dev.trimaran.io.net;

import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.reflect.NettyVersion;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.io.tls.TlsSession;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Network} that uses one TCP connection for each pair of nodes.
 *
 * <p>A frame is dropped if its recipient is not connected or the recipient's send queue is full. A
 * connection is closed if it is refused, is reset, stalls or violates the protocol. This node's
 * {@code Receiver} is then notified that the peer is unreachable.
 */
public final class TcpNetwork implements Network, Closeable {

  private static final Logger LOG = LoggerFactory.getLogger(TcpNetwork.class);

  /**
   * The maximum number of connected nodes for which this node has no address. The limit exceeds any
   * real cluster size and prevents unknown nodes from exhausting memory.
   */
  static final int MAX_UNKNOWN_PEERS = 128;

  /**
   * The maximum number of inbound connections that have not completed their handshakes. One more
   * closes the oldest, so that idle connections cannot lock the real peers out.
   */
  static final int MAX_PENDING_HANDSHAKES = 256;

  /** How often to call {@link Tls#reloadIfDue}, which has its own interval. */
  private static final long RELOAD_CHECK_MS = 1_000;

  /** The number of distinct rejections that are remembered so that each is logged only once. */
  private static final int MAX_LOGGED_REJECTIONS = 32;

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:https?://)?(?:\\[(?<v6>[^\\]\\s]+)]|(?<host>[^:/\\s]+)):(?<port>\\d{1,5})/?");

  private final NodeId self;
  private final long clusterId;
  private final NetworkLimits limits;
  private final Randomness randomness;
  private final @Nullable Tls tls;
  private final Transport transport;
  private final EventLoop loop;
  private PeerNames names = new PeerNames(InetAddress::getByName);
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
  private final Set<NodeId> removed = ConcurrentHashMap.newKeySet();

  /** All open connections. Accessed only on the event loop. */
  private final Set<Channel> connections = new HashSet<>();

  /** The inbound connections that are not established, oldest first. Only for the event loop. */
  private final SequencedSet<Channel> pending = new LinkedHashSet<>();

  private volatile AtomicInteger clearTextConnections = new AtomicInteger();
  private volatile Consumer<String> warnings;
  private @Nullable Channel server;
  private volatile @Nullable Receiver receiver;
  private volatile boolean closed;
  private volatile Runnable onPeerAdded = () -> {};
  private volatile @Nullable Function<String, ByteBuffer> inquiries;
  private final SequencedSet<String> loggedRejections = new LinkedHashSet<>();

  private TcpNetwork(
      NodeId self, long clusterId, NetworkLimits limits, Randomness randomness, @Nullable Tls tls) {
    NettyVersion.check();
    this.tls = tls;
    this.warnings = text -> LOG.warn("node {}: {}", self, text);
    this.self = self;
    this.clusterId = clusterId;
    this.limits = limits;
    this.randomness = randomness;
    this.transport = Transport.start(self + "-net");
    this.loop = transport.group().next();
  }

  /**
   * Binds the listen address for clear text. Connections are not accepted until {@link #open} is
   * called.
   *
   * @param randomness the source of jitter for reconnect attempts
   * @throws IOException if the address cannot be bound
   */
  public static TcpNetwork bind(
      NodeId self,
      long clusterId,
      InetSocketAddress listen,
      NetworkLimits limits,
      Randomness randomness)
      throws IOException {
    return bind(new Endpoint(self, clusterId, listen), limits, randomness, null);
  }

  /** A node's IDs, and the address on which it accepts connections from peers. */
  public record Endpoint(NodeId self, long clusterId, InetSocketAddress listen) {}

  /**
   * Binds the listen address for mutual TLS. Connections are not accepted until {@link #open} is
   * called.
   *
   * @param tls this node's certificate and the CAs of its peers, or null for clear text
   * @throws IOException if the address cannot be bound
   */
  public static TcpNetwork bind(
      Endpoint endpoint, NetworkLimits limits, Randomness randomness, @Nullable Tls tls)
      throws IOException {
    Checks.argument(
        tls == null
            || (!tls.certificates().isEmpty() && !(tls.verifies() && tls.authorities().isEmpty())),
        "TLS between nodes is mutual, so it needs a certificate, its key and the peers' CA");
    InetSocketAddress listen = endpoint.listen();
    if (listen.isUnresolved()) {
      throw new UnknownHostException(
          "cannot listen for peers on %s: the host name is not resolved".formatted(listen));
    }
    TcpNetwork network =
        new TcpNetwork(endpoint.self(), endpoint.clusterId(), limits, randomness, tls);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(network.transport.group())
            .channel(network.transport.server())
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(network.initializer(network::accepted))
            .bind(listen)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      network.close();
      var failure =
          new BindException(
              "cannot listen for peers on " + listen + ": " + bound.cause().getMessage());
      failure.initCause(bound.cause());
      throw failure;
    }
    network.server = bound.channel();
    return network;
  }

  /** Returns the address on which this node accepts connections from peers. */
  public InetSocketAddress address() {
    Channel bound = Objects.requireNonNull(server, "the network is not bound");
    return (InetSocketAddress) bound.localAddress();
  }

  /** Replaces the host name resolver. Must be called before the first peer is added. */
  void names(PeerNames newNames) {
    names = newNames;
  }

  /**
   * Adds a peer or changes its address.
   *
   * @param address the peer's address; an unresolved host name is looked up for each connection
   */
  public void peer(NodeId id, InetSocketAddress address) {
    Checks.argument(
        !id.equals(self), "a node is not its own peer: leave " + self + " out of the peers");
    setAddresses(id, List.of(address));
  }

  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removedNodes) {
    Map<NodeId, List<InetSocketAddress>> parsed = new HashMap<>();
    addresses.forEach((id, candidates) -> {
      if (!id.equals(self) && !removedNodes.contains(id)) {
        parsed.put(id, candidates.stream().map(TcpNetwork::parse).distinct().toList());
      }
    });
    for (NodeId id : removedNodes) {
      if (!id.equals(self) && removed.add(id)) {
        removePeer(id);
      }
    }
    parsed.forEach(this::setAddresses);
  }

  private static InetSocketAddress parse(String address) {
    Matcher parts = ADDRESS.matcher(address);
    Checks.argument(
        parts.matches() && Integer.parseInt(parts.group("port")) <= 65_535,
        "'" + address + "' is not a peer address; expected host:port, with a port up to 65535");
    String host = parts.group("v6") != null ? parts.group("v6") : parts.group("host");
    return InetSocketAddress.createUnresolved(host, Integer.parseInt(parts.group("port")));
  }

  private void setAddresses(NodeId id, List<InetSocketAddress> candidates) {
    onPeerAdded.run();
    execute(() -> {
      if (!removed.contains(id)) {
        getOrCreatePeer(id).addresses(candidates);
      }
    });
  }

  /** Sets a callback that runs, on the caller's thread, whenever a peer is given addresses. */
  public void onPeerAdded(Runnable callback) {
    onPeerAdded = callback;
  }

  /**
   * Answers each {@link Inquiry} from now on.
   *
   * @param answers maps a question to its answer; it runs on the event loop and must not block
   */
  public void answerInquiries(Function<String, ByteBuffer> answers) {
    inquiries = answers;
  }

  /**
   * Counts the open clear-text connections of a network whose TLS is optional. Must be called
   * before {@link #open}.
   */
  public void countClearTextConnections(AtomicInteger gauge) {
    clearTextConnections = gauge;
  }

  /** Removes a peer and closes its connection. */
  public void removePeer(NodeId id) {
    Peer current = peers.remove(id);
    execute(() -> {
      // The event loop may have added the peer again in the meantime.
      Stream.of(current, peers.remove(id)).filter(Objects::nonNull).forEach(Peer::remove);
    });
  }

  @Override
  public void open(Receiver newReceiver) {
    Checks.argument(receiver == null && !closed, "a network can be opened only once");
    receiver = newReceiver;
    Channel bound = server;
    if (bound != null) {
      bound.config().setAutoRead(true);
    }
    loop.execute(() -> peers.values().forEach(Peer::connect));
    if (tls != null) {
      Runnable reload = tls::reloadIfDue; // It reads files, which the event loop must not do.
      loop.scheduleWithFixedDelay(
          () -> Thread.startVirtualThread(reload), 0, RELOAD_CHECK_MS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public boolean send(NodeId target, ByteBuffer... parts) {
    int length = 0;
    for (ByteBuffer part : parts) {
      length = Math.addExact(length, part.remaining());
    }
    Checks.argument(length <= limits.maxFrameBytes(), "the frame is larger than maxFrameBytes");
    Peer peer = peers.get(target);
    return peer != null && !closed && peer.outbox.add(length, parts);
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    Channel bound = server;
    if (bound != null) {
      bound.close();
    }
    loop.execute(() -> List.copyOf(connections).forEach(Channel::close));
    var ended = transport.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
    if (!loop.inEventLoop()) {
      ended.awaitUninterruptibly();
    }
  }

  // The following methods are called by Connection and Peer.

  ChannelFuture connect(Peer peer, InetSocketAddress address, boolean withTls) {
    int timeoutMillis =
        Math.clamp(Durations.nanos(limits.connectTimeout()) / 1_000_000, 1, Integer.MAX_VALUE);
    Function<Channel, Connection> handler =
        channel ->
            new Connection(
                this,
                peer,
                withTls && tls != null
                    ? TlsSession.dial(
                        tlsWarnings(), tls, channel, address, "node " + peer.id + " at ")
                    : null);
    return new Bootstrap()
        .group(loop)
        .channel(transport.client())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
        .resolver(names)
        .handler(initializer(handler))
        .connect(address);
  }

  private ChannelInitializer<Channel> initializer(Function<Channel, Connection> handler) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        connections.add(channel);
        channel.closeFuture().addListener(done -> connections.remove(channel));
        channel.pipeline().addLast(handler.apply(channel));
      }
    };
  }

  private Connection accepted(Channel channel) {
    pending.add(channel);
    channel.closeFuture().addListener(_ -> pending.remove(channel));
    if (pending.size() > MAX_PENDING_HANDSHAKES) {
      Channel oldest = pending.removeFirst();
      logRejection(
          "%s was disconnected: more than %s connections are waiting to complete a handshake"
              .formatted(oldest.remoteAddress(), MAX_PENDING_HANDSHAKES));
      oldest.close();
    }
    return new Connection(this, null, null);
  }

  /** Records that a connection has completed its handshake. */
  void established(Channel channel, boolean hasTls) {
    pending.remove(channel);
    if (tls != null && !hasTls) {
      AtomicInteger clearText = clearTextConnections;
      clearText.incrementAndGet();
      channel.closeFuture().addListener(_ -> clearText.decrementAndGet());
    }
  }

  @Nullable Tls tls() {
    return tls;
  }

  boolean allowsClearText() {
    return tls == null || tls.mode() == TlsMode.OPTIONAL;
  }

  TlsSession.Warnings tlsWarnings() {
    return new TlsSession.Warnings("connection", "TLS handshake", allowsClearText(), this::warn);
  }

  /** A TLS handshake gets more time, because the first one in a JVM can take seconds under load. */
  Duration handshakeTimeout() {
    Duration clearText = limits.connectTimeout();
    return tls == null ? clearText : Collections.max(List.of(clearText, limits.stallTimeout()));
  }

  /** Redirects the warnings about rejected connections, which otherwise go to the log. */
  void warnTo(Consumer<String> target) {
    warnings = target;
  }

  /** Logs a warning. May be called on any thread. */
  void warn(String text) {
    warnings.accept(text);
  }

  /**
   * Creates the handshake message for a peer.
   *
   * @param refusal the reason to reject the connection, or empty to accept it
   */
  Hello hello(NodeId target, String refusal) {
    return new Hello(Hello.VERSION, clusterId, self, target, refusal);
  }

  void received(NodeId from, ByteBuffer frame) {
    Receiver target = receiver;
    if (target != null && !closed) {
      target.received(from, frame);
    }
  }

  void unreachable(NodeId peer) {
    Receiver target = receiver;
    if (target != null && !closed) {
      target.unreachable(peer);
    }
  }

  /** Logs a rejected connection. Repeats of the same reason are logged at debug level. */
  void logRejection(String reason) {
    String reasonWithoutAddress = reason.substring(reason.indexOf(' ') + 1);
    if (!loggedRejections.add(reasonWithoutAddress)) {
      LOG.debug("node {}: {}", self, reason);
      return;
    }
    warn(reason);
    if (loggedRejections.size() > MAX_LOGGED_REJECTIONS) {
      loggedRejections.removeFirst();
    }
  }

  void reportRemoval(NodeId reporter) {
    Receiver target = receiver;
    if (target != null && !closed) {
      target.removed(reporter);
    }
  }

  /** Returns the answer to an inquiry, or null if this node does not answer inquiries. */
  @Nullable ByteBuffer answer(String question) {
    Function<String, ByteBuffer> answers = inquiries;
    return answers == null ? null : answers.apply(question);
  }

  boolean isRemoved(NodeId node) {
    return removed.contains(node);
  }

  /** Returns the reason to reject a connection from a node of this cluster, or an empty string. */
  String refusalOf(NodeId from) {
    Peer peer = peers.get(from);
    if (peer != null) {
      return peer.accepts(false) ? "" : Hello.ALREADY_CONNECTED;
    }
    return peers.values().stream().filter(Peer::isUnknown).count() < MAX_UNKNOWN_PEERS
        ? ""
        : "too many unknown nodes are connected; the limit is " + MAX_UNKNOWN_PEERS;
  }

  /** Frees the place of an unknown node that has disconnected. */
  void forget(Peer peer) {
    peers.remove(peer.id, peer);
  }

  /** Runs a task on the event loop, unless the network has been closed. */
  void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      // A closed network has no connections left to maintain.
    }
  }

  Peer getOrCreatePeer(NodeId from) {
    return peers.computeIfAbsent(from, key -> new Peer(key, this));
  }

  boolean open() {
    return receiver != null && !closed;
  }

  NodeId self() {
    return self;
  }

  long clusterId() {
    return clusterId;
  }

  NetworkLimits limits() {
    return limits;
  }

  Randomness randomness() {
    return randomness;
  }

  EventLoop loop() {
    return loop;
  }

  Logger log() {
    return LOG;
  }
}
