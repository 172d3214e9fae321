package dev.trimaran.cli.cluster;

import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.cli.transport.Transport;
import java.nio.file.Path;
import java.util.List;

/** Where the nodes of the cluster in a directory serve clients. */
public final class LocalCluster {

  /** Where {@code up} puts a cluster when it is not told. */
  public static final Path DEFAULT_DIRECTORY = Path.of("./.trimaran");

  private LocalCluster() {}

  /**
   * {@code host:port} of each key-value store; empty when no cluster lives in {@code directory}.
   */
  public static List<String> endpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout()
        .map(layout -> layout.founders().stream().map(Member::client).toList())
        .orElse(List.of());
  }

  /** {@code host:port} of each cache; empty when no cluster with one lives in {@code directory}. */
  public static List<String> cacheEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout().stream()
            .flatMap(layout -> layout.members().stream())
            .map(Member::cache)
            .filter(address -> !address.isEmpty())
            .toList();
  }

  /** {@code host:port} of the event store on each node; empty where no cluster serves one. */
  public static List<String> eventsEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout()
        .map(layout -> layout.founders().stream().map(Member::events).toList())
        .filter(addresses -> !addresses.getFirst().isEmpty())
        .orElse(List.of());
  }

  /** How the event stores of the cluster are spoken to. */
  public static Transport eventsTransport(Path directory) {
    return new ClusterDirectory(directory).eventsTransport();
  }

  /** As {@link #endpoints}, or the error that says how to get a cluster. */
  public static List<String> existingEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .existing().founders().stream().map(Member::client).toList();
  }
}
