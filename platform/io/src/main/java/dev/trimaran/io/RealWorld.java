package dev.trimaran.io;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.io.loop.ThreadLoops;
import dev.trimaran.io.net.TcpNetwork;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The production environment of one node: the system clock, files, TCP and threads.
 *
 * <pre>{@code
 * try (var real = RealWorld.open(config)) {
 *   var node = start(real.world());
 * }
 * }</pre>
 *
 * <p>Close it even if the node fails to start. At most 256 inbound connections can wait for their
 * handshake; one more closes the oldest.
 */
public final class RealWorld implements Closeable {

  private final FileDisk disk;
  private final TcpNetwork network;
  private final ThreadLoops loops;
  private final World world;

  private RealWorld(NodeId self, FileDisk disk, TcpNetwork network, SystemRandomness randomness) {
    this.disk = disk;
    this.network = network;
    this.loops = new ThreadLoops(self.toString());
    this.world = new World(new SystemClock(), randomness, disk, network, loops);
  }

  /**
   * Locks the data directory and binds the listen address. On failure, all resources acquired so
   * far are released, including threads.
   *
   * @throws IOException if the directory is in use by another process or cannot be created, or if
   *     the address cannot be bound
   */
  public static RealWorld open(RealWorldConfig config) throws IOException {
    return open(config, null);
  }

  /**
   * Like {@link #open(RealWorldConfig)}, but the nodes authenticate each other and encrypt their
   * traffic with mutual TLS. A node's certificate must allow both server and client authentication,
   * and must name the host that its peers dial.
   *
   * @param tls this node's certificate and the CAs of its peers, or null for clear text. If it was
   *     built with {@code autoReload}, replaced files take effect without a restart.
   * @throws IllegalArgumentException if {@code tls} lacks a certificate or the CAs
   */
  public static RealWorld open(RealWorldConfig config, @Nullable Tls tls) throws IOException {
    FileDisk disk = FileDisk.open(config.directory(), config.self().toString());
    TcpNetwork network = null;
    try {
      SystemRandomness randomness = new SystemRandomness();
      var endpoint = new TcpNetwork.Endpoint(config.self(), config.clusterId(), config.listen());
      network = TcpNetwork.bind(endpoint, config.limits(), randomness, tls);
      // A node sends no heartbeats until it has a peer, so until then its event loop may block.
      disk.runLogInline(true);
      network.onPeerAdded(() -> disk.runLogInline(false));
      config.peers().forEach(network::peer);
      return new RealWorld(config.self(), disk, network, randomness);
    } catch (IOException | RuntimeException e) {
      if (network != null) {
        network.close();
      }
      disk.close();
      throw e;
    }
  }

  /** Returns the environment to pass to a node. */
  public World world() {
    return world;
  }

  /** Returns the address on which this node accepts connections from peers. */
  public InetSocketAddress address() {
    return network.address();
  }

  /** Adds a peer or changes its address. */
  public void peer(NodeId id, InetSocketAddress address) {
    network.peer(id, address);
  }

  /**
   * Answers the questions of processes that are not yet members of the cluster, which they send to
   * this node's peer address with {@link dev.trimaran.io.net.Inquiry#ask}.
   *
   * @param answers maps a question to its answer; it runs on a network thread and must not block
   */
  public void answerInquiries(Function<String, ByteBuffer> answers) {
    network.answerInquiries(answers);
  }

  /**
   * Adds this node's open clear-text connections to {@code gauge} while its TLS is optional. When
   * the gauges of all nodes are zero, the nodes can require TLS. Call this before starting a node.
   *
   * <p>To switch a running cluster to TLS, restart one node at a time with {@code
   * TlsMode.OPTIONAL}. When all gauges are zero, restart the nodes again without that mode.
   */
  public void countClearTextConnections(AtomicInteger gauge) {
    network.countClearTextConnections(gauge);
  }

  /** Removes a peer that has left the cluster and closes its connection. */
  public void forget(NodeId id) {
    network.removePeer(id);
  }

  /**
   * Closes the network, and then closes the disk once its submitted operations have completed. The
   * caller must stop all event loops first.
   */
  @Override
  public void close() {
    network.close();
    disk.close();
  }
}
