package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether {@code up} makes the caches of its nodes one cluster, and of which kind. */
final class RingOptions {

  private static final int WHOLE = 1;
  private static final int SPREAD = 256;

  @Option(
      names = "--cache-vnodes",
      paramLabel = "N",
      description = {
        "1: one node serves all keys of the cache, another has a copy; 256: keys are spread over",
        "all nodes (default: 1; a single node is alone)."
      })
  @Nullable Integer vnodes;

  @Option(
      names = "--cache-cluster-port",
      paramLabel = "P",
      description = {
        "Port for clients of Redis Cluster on node 1; the bus between nodes is P+1",
        "(default: --port-base + 4622, 7001)."
      })
  @Nullable Integer clusterPort;

  /** Fails on what makes no sense in any directory. */
  void check(List<String> serverFlags) {
    if (vnodes != null && vnodes != WHOLE && vnodes != SPREAD) {
      throw usage(
          "--cache-vnodes is " + vnodes + ", but a cache has 1 virtual node or 256",
          "--cache-vnodes 256 spreads the keys");
    }
    if (Spawner.value(serverFlags, "--cache-vnodes").isPresent()) {
      throw usage(
          "--cache-vnodes stands after --, where the directory would not remember it",
          "give it before: trimaran up --cache-vnodes 256");
    }
  }

  /**
   * The layout with the ring that it is to have. A cache on node 1 alone becomes a cluster once all
   * nodes start together.
   *
   * @param isDown whether no node runs
   */
  Layout applyTo(Layout layout, boolean isDown) {
    Layout.Ring ring = layout.ring();
    if (layout.hasRing() && vnodes != null && vnodes != ring.vnodes()) {
      throw new CliError(
          ExitCode.NOT_FOUND,
          "OTHER_LAYOUT",
          "this cluster was made with --cache-vnodes " + ring.vnodes() + ", and that cannot change",
          "leave the flag out to start it, or make another cluster with --dir and --port-base");
    }
    boolean isAsked = vnodes != null || clusterPort != null;
    if (layout.cachePort() == 0 || (!layout.hasRing() && layout.nodes() == 1 && vnodes == null)) {
      if (isAsked) {
        throw layout.cachePort() == 0
            ? usage("this cluster serves no cache", "leave out --no-cache, in a new --dir")
            : usage("a single node has no cluster port", "add --cache-vnodes 1, or more --nodes");
      }
      return layout;
    }
    int usualPort = layout.hasRing() ? ring.clusterPort() : Layout.clusterPort(layout.portBase());
    Layout next =
        layout.with(
            new Layout.Ring(
                vnodes == null ? Math.max(WHOLE, ring.vnodes()) : vnodes,
                clusterPort == null ? usualPort : clusterPort,
                ring.added()));
    if (!isDown && isAsked && !next.equals(layout)) {
      throw new CliError(
          ExitCode.NOT_FOUND,
          "OTHER_LAYOUT",
          "nodes of this cluster run, and their caches cannot change while they do",
          "stop them with trimaran down, then run this again");
    }
    return isDown ? next : layout;
  }

  private static CliError usage(String message, String hint) {
    return new CliError(ExitCode.USAGE, "USAGE", message, hint);
  }
}
