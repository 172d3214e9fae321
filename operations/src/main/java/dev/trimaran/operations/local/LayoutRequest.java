package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.Layout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requested size and addresses of a cluster, as described in {@link Layout}. A null value keeps
 * the setting of an existing cluster, or selects the default. A cache port or event store port of 0
 * disables that system.
 */
public record LayoutRequest(
    @Nullable Integer nodes,
    @Nullable String host,
    @Nullable Integer portBase,
    @Nullable Integer cachePort,
    @Nullable Integer eventsPort) {

  public static final LayoutRequest DEFAULT = new LayoutRequest(null, null, null, null, null);

  public LayoutRequest {
    if (nodes != null) {
      Layout.requireNodeCount(nodes);
    }
  }

  /** Returns the layout of a new cluster. */
  Layout create() {
    int base = portBase == null ? Layout.DEFAULT_PORT_BASE : portBase;
    return new Layout(
        nodes == null ? 3 : nodes,
        host == null ? "127.0.0.1" : host,
        base,
        cachePort == null ? Layout.cachePort(base) : cachePort,
        eventsPort == null ? Layout.eventsPort(base) : eventsPort);
  }

  /** Fails if the request contradicts the layout of the cluster in a directory. */
  void requireCompatible(Layout layout, Path directory) {
    List<String> conflicts = new ArrayList<>();
    if (portBase != null && portBase != layout.portBase()) {
      conflicts.add("--port-base " + layout.portBase());
    }
    if (cachePort != null && cachePort != layout.cachePort()) {
      conflicts.add("--cache-port " + layout.cachePort());
    }
    if (eventsPort != null && eventsPort != layout.eventsPort()) {
      conflicts.add("--events-port " + layout.eventsPort());
    }
    if (host != null && !host.equals(layout.host())) {
      conflicts.add("--host " + layout.host());
    }
    if (!conflicts.isEmpty()) {
      throw TrimaranException.wrongState(
          "OTHER_LAYOUT",
          directory + " already contains a cluster with " + String.join(" ", conflicts),
          "omit these flags to start that cluster, or choose another --dir");
    }
  }
}
