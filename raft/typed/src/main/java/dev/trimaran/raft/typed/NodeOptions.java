package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link TypedNode}. Instances are immutable: each {@code with} method returns a
 * copy.
 */
public final class NodeOptions {

  private record Port(@Nullable String listen, @Nullable Tls tls, boolean insecure) {}

  private final Path directory;
  private final Founders founders;
  private final RaftNodeConfig raft;
  private final Port port;
  private final KnownIds.Limits ids;

  private NodeOptions(
      Path directory, Founders founders, RaftNodeConfig raft, Port port, KnownIds.Limits ids) {
    this.directory = directory;
    this.founders = founders;
    this.raft = raft;
    this.port = port;
    this.ids = ids;
  }

  /**
   * Returns the default settings for one node of a cluster.
   *
   * @param id this node's position in {@code founders}, counted from 1, or the ID with which it was
   *     added later
   * @param founders the {@code host:port} addresses of the cluster's first members. This list
   *     identifies the cluster, so it must be the same on every node and at every start, even after
   *     the members have changed. For a restored cluster, pass the result of {@link
   *     TypedNode#restore}.
   * @param directory this node's data directory, which is created if necessary
   */
  public static NodeOptions of(long id, List<String> founders, Path directory) {
    Checks.argument(id != 0, "the node ID must not be 0; the first founder has the ID 1");
    var first = new Founders(founders);
    return new NodeOptions(
        requireNonNull(directory, "directory"),
        first,
        RaftNodeConfig.of(new NodeId(id), first.clusterId(), first.memberList().voters()),
        new Port(first.contains(id) ? first.address(id) : null, null, false),
        KnownIds.Limits.DEFAULT);
  }

  /**
   * Sets the {@code host:port} to listen on. A founder's default is its address in the list; other
   * nodes have no default.
   */
  public NodeOptions withListenAddress(String address) {
    Founders.parse(address);
    return new NodeOptions(
        directory, founders, raft, new Port(address, port.tls(), port.insecure()), ids);
  }

  /** Makes the nodes authenticate each other and encrypt their traffic with mutual TLS. */
  public NodeOptions withTls(Tls mutualTls) {
    return new NodeOptions(
        directory,
        founders,
        raft,
        new Port(port.listen(), requireNonNull(mutualTls, "mutualTls"), port.insecure()),
        ids);
  }

  /**
   * Allows listening on an address other than loopback without TLS. Anyone who can reach that
   * address can then act as a node.
   */
  public NodeOptions withInsecureNetwork() {
    return new NodeOptions(
        directory, founders, raft, new Port(port.listen(), port.tls(), true), ids);
  }

  /** Sets how long a command or query waits for the cluster. The default is 5 seconds. */
  public NodeOptions withTimeout(Duration timeout) {
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
    NodeLimits old = raft.limits();
    return withRaft(config ->
        config.withLimits(
            new NodeLimits(
                old.maxCommandBytes(),
                old.maxInFlight(),
                old.maxReads(),
                old.inboxCapacity(),
                old.maxApplyLag(),
                old.maxAskBytes(),
                timeout,
                old.closeTimeout())));
  }

  /**
   * Sets for how long the IDs of this node's commands are certainly known, and the memory for all
   * IDs and their results. The defaults are one minute and 32 MiB, which holds about 200,000 IDs
   * with small results. While the memory suffices, an ID is known for at least an hour. Use the
   * same values on all nodes, because each command discards older IDs according to its own.
   *
   * @see TypedNode#execute(String, Object)
   */
  public NodeOptions withIdRetention(Duration retention, long maxBytes) {
    Checks.argument(retention.toMillis() > 0, "the retention must be at least a millisecond");
    Checks.argument(
        maxBytes > 0 && maxBytes <= 1L << 30,
        "the memory for IDs must be between 1 byte and 1 GiB");
    return new NodeOptions(
        directory, founders, raft, port, new KnownIds.Limits(retention.toMillis(), maxBytes));
  }

  KnownIds.Limits ids() {
    return ids;
  }

  /** Changes other Raft settings, such as the snapshot policy or {@link RaftNodeConfig#rejoin}. */
  public NodeOptions withRaft(UnaryOperator<RaftNodeConfig> change) {
    RaftNodeConfig changed = change.apply(raft);
    Checks.argument(
        changed.self().equals(raft.self()) && changed.voters().equals(raft.voters()),
        "withRaft cannot change the node ID or the voters; pass them to NodeOptions.of");
    return new NodeOptions(directory, founders, changed, port, ids);
  }

  /** Returns the Raft settings. */
  public RaftNodeConfig raft() {
    return raft;
  }

  MembershipConfig membership() {
    return MembershipConfig.of(raft, founders.memberList());
  }

  Founders founders() {
    return founders;
  }

  Path directory() {
    return directory;
  }

  @Nullable Tls tls() {
    return port.tls();
  }

  RealWorld openWorld() throws IOException {
    String listen = port.listen();
    if (listen == null) {
      throw new IllegalArgumentException(
          "node %s is not one of the %s founders; correct its ID, or call withListenAddress"
              .formatted(raft.self().value(), founders.entries().size()));
    }
    InetSocketAddress parsed = Founders.parse(listen);
    var address = new InetSocketAddress(parsed.getHostString(), parsed.getPort());
    if (address.isUnresolved()) {
      throw new IOException("cannot listen on " + listen + ": unknown host; check the name");
    }
    Checks.argument(
        port.tls() != null || port.insecure() || address.getAddress().isLoopbackAddress(),
        "anyone who can reach "
            + listen
            + " could act as a node; call withTls, or withInsecureNetwork on a private network");
    return RealWorld.open(
        new RealWorldConfig(raft.self(), raft.clusterId(), directory, address, Map.of()),
        port.tls());
  }
}
