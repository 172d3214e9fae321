package dev.trimaran.io.net;

import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Randomness;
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

  /** The number of distinct rejections that are remembered so that each is logged only once. */
  private static final int MAX_LOGGED_REJECTIONS = 32;

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:http://)?(?:\\[(?<v6>[^\\]\\s]+)]|(?<host>[^:/\\s]+)):(?<port>\\d{1,5})/?");

  private final NodeId self;
  private final long clusterId;
  private final NetworkLimits limits;
  private final Randomness randomness;
  private final Transport transport;
  private final EventLoop loop;
  private PeerNames names = new PeerNames(InetAddress::getByName);
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
  private final Set<NodeId> removed = ConcurrentHashMap.newKeySet();

  /** All open connections. Accessed only on the event loop. */
  private final Set<Channel> connections = new HashSet<>();

  private @Nullable Channel server;
  private volatile @Nullable Receiver receiver;
  private volatile boolean closed;
  private volatile Runnable onPeerAdded = () -> {};
  private volatile @Nullable Function<String, ByteBuffer> inquiries;
  private final SequencedSet<String> loggedRejections = new LinkedHashSet<>();

  private TcpNetwork(NodeId self, long clusterId, NetworkLimits limits, Randomness randomness) {
    this.self = self;
    this.clusterId = clusterId;
    this.limits = limits;
    this.randomness = randomness;
    this.transport = Transport.start(self + "-net");
    this.loop = transport.group().next();
  }

  /**
   * Binds the listen address. Connections are not accepted until {@link #open} is called.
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
    if (listen.isUnresolved()) {
      throw new UnknownHostException(
          "cannot listen for peers on %s: the host name is not resolved".formatted(listen));
    }
    TcpNetwork network = new TcpNetwork(self, clusterId, limits, randomness);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(network.transport.group())
            .channel(network.transport.server())
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(network.initializer(null))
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

  ChannelFuture connect(Peer peer, InetSocketAddress address) {
    int timeoutMillis =
        Math.clamp(Durations.nanos(limits.connectTimeout()) / 1_000_000, 1, Integer.MAX_VALUE);
    return new Bootstrap()
        .group(loop)
        .channel(transport.client())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
        .resolver(names)
        .handler(initializer(peer))
        .connect(address);
  }

  private ChannelInitializer<Channel> initializer(@Nullable Peer dialed) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        connections.add(channel);
        channel.closeFuture().addListener(done -> connections.remove(channel));
        // To add TLS, put an SslHandler first in this pipeline.
        channel.pipeline().addLast(new Connection(TcpNetwork.this, dialed));
      }
    };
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
    LOG.warn("node {}: {}", self, reason);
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
    } catch (RejectedExecutionException _) {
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
