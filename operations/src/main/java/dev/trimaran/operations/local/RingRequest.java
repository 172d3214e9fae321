package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.layout.Layout;
import org.jspecify.annotations.Nullable;

/**
 * The requested cache cluster. A null value keeps the setting of an existing cluster, or selects
 * the default.
 *
 * @param shards the number of shards, 1 or 256
 * @param clusterPort the port of node 1 for Redis Cluster clients
 */
public record RingRequest(@Nullable Integer shards, @Nullable Integer clusterPort) {

  public static final RingRequest DEFAULT = new RingRequest(null, null);

  private static final int UNSHARDED = 1;
  static final int SHARDED = 256;

  /** Rejects invalid options. These checks do not depend on whether a cluster already exists. */
  void check(ServerFlags serverFlags) {
    if (shards != null && shards != UNSHARDED && shards != SHARDED) {
      throw TrimaranException.usage(
          "--cache-shards is " + shards + ", but must be 1 or 256",
          "use --cache-shards 256 to shard the keys across all nodes");
    }
    if (serverFlags.value("--cache-shards").isPresent()
        || serverFlags.value("--cache-vnodes").isPresent()) {
      throw TrimaranException.usage(
          "--cache-shards cannot follow --, because it must be saved in the cluster directory",
          "put it before --: trimaran up --cache-shards 256");
    }
  }

  /**
   * Returns the layout with the requested cache cluster (ring). If an existing cluster has a
   * standalone cache on node 1, that cache is converted to a cache cluster the next time that all
   * nodes start together.
   *
   * @param isDown whether all nodes are stopped
   * @param size the number of nodes that the cluster is going to have
   */
  Layout applyTo(Layout layout, boolean isDown, int size) {
    Layout.Ring ring = layout.ring();
    if (layout.hasRing() && shards != null && shards > ring.shards()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          "this cluster was created with --cache-shards 1, and the flag applies only to a new cluster",
          "omit the flag to start this cluster, and then convert it with trimaran ring shard");
    }
    boolean isRequested = shards != null || clusterPort != null;
    if (layout.cachePort() == 0 || (!layout.hasRing() && size == 1 && shards == null)) {
      if (isRequested) {
        throw layout.cachePort() == 0
            ? TrimaranException.usage(
                "this cluster has no cache", "create a cluster without --no-cache in a new --dir")
            : TrimaranException.usage(
                "a single node has no cluster port", "add --cache-shards 1, or increase --nodes");
      }
      return layout;
    }
    int usualPort = layout.hasRing() ? ring.clusterPort() : Layout.clusterPort(layout.portBase());
    Layout next =
        layout.with(
            new Layout.Ring(
                Math.max(shards == null ? UNSHARDED : shards, ring.shards()),
                clusterPort == null ? usualPort : clusterPort,
                ring.added()));
    if (!isDown && isRequested && !next.equals(layout)) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          "the cache layout cannot be changed while nodes are running",
          "stop the nodes with trimaran down, then run this command again");
    }
    return isDown ? next : layout;
  }
}
