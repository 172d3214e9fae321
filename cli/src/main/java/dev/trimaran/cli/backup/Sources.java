package dev.trimaran.cli.backup;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cli.connection.ClusterOptions;
import dev.trimaran.cli.connection.Selection;
import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.discovery.SeedNode;
import dev.trimaran.client.failure.TrimaranException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the systems to back up, and say how to connect to each of them. */
final class Sources {

  @Mixin private final ClusterOptions store = new ClusterOptions();

  @Option(names = "--no-store", description = "Do not back up the key-value store.")
  boolean noStore;

  @Option(names = "--no-events", description = "Do not back up the event store.")
  boolean noEvents;

  @Option(
      names = "--events-endpoints",
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the event store, separated by commas (default: $TRIMARAN_EVENTS_ENDPOINTS"
              + " if set, otherwise discovered from --endpoints, otherwise the cluster in --dir,"
              + " otherwise 127.0.0.1:2113).")
  @Nullable List<String> eventsEndpoints;

  @Option(names = "--cache", description = "Back up the cache too.")
  boolean cache;

  @Option(
      names = {"--cache-endpoint", "--cache-endpoints"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the cache, separated by commas (default: $TRIMARAN_CACHE_ENDPOINT if set,"
              + " otherwise discovered from --endpoints, otherwise the cluster in --dir,"
              + " otherwise 127.0.0.1:6379). Implies --cache.")
  @Nullable List<String> cacheEndpoint;

  /** Returns the settings of the selected systems. Rejects options that contradict each other. */
  ClusterConfig resolve() {
    Map<Service, Selection> selected = selected();
    if (noEvents && eventsEndpoints != null) {
      throw TrimaranException.usage(
          "--no-events contradicts --events-endpoints", "remove one of the two options");
    }
    if (!selected.containsKey(Service.CACHE) && store.hasCacheOption()) {
      throw TrimaranException.usage(
          "an option for the cache is given without --cache", "add --cache");
    }
    discover(selected);
    if (selected.isEmpty()) {
      throw TrimaranException.usage(
          "there is nothing to back up", "remove --no-store or --no-events, or add --cache");
    }
    store.select(
        selected.containsKey(Service.KV),
        selected.containsKey(Service.EVENTS),
        selected.containsKey(Service.CACHE));
    Map<Service, ServiceConfig> services = new EnumMap<>(Service.class);
    selected.forEach((service, selection) -> services.put(service, selection.config()));
    return new ClusterConfig(services);
  }

  private Map<Service, Selection> selected() {
    Map<Service, Selection> selected = new LinkedHashMap<>();
    if (!noStore) {
      selected.put(Service.KV, store.selection());
    }
    Selection events = store.events(eventsEndpoints);
    boolean isAbsent =
        !events.isExplicit()
            && store.localDirectory().isPresent()
            && events.localDirectory().isEmpty();
    if (!noEvents && !isAbsent) {
      selected.put(Service.EVENTS, events);
    }
    if (cache || cacheEndpoint != null) {
      selected.put(Service.CACHE, store.cache(cacheEndpoint));
    }
    return selected;
  }

  /**
   * If only some systems have addresses, asks a node for the others, and drops a store that the
   * cluster does not run. The default addresses may belong to a different cluster on this machine.
   */
  private void discover(Map<Service, Selection> selected) {
    List<Service> missing =
        selected.keySet().stream()
            .filter(service -> !requireNonNull(selected.get(service)).isExplicit())
            .toList();
    Optional<Selection> given =
        store.hasOnlyEndpointsOption()
            ? Optional.of(store.selection())
            : selected.values().stream().filter(Selection::isExplicit).findFirst();
    if (missing.isEmpty() || given.isEmpty()) {
      return;
    }
    SeedNode node;
    try {
      node = given.get().askNode();
    } catch (TrimaranException e) {
      throw e.is(TrimaranException.Rejected.Reason.UNSUPPORTED)
          ? noAddress(missing.getFirst(), e)
          : e;
    }
    for (Service service : missing) {
      requireNonNull(selected.get(service)).discoverFrom(node);
      if (service != Service.CACHE && !node.runs(service)) {
        selected.remove(service);
      }
    }
  }

  private static TrimaranException noAddress(Service service, TrimaranException reason) {
    return TrimaranException.usage(
        "an address is given for another system, but not for the "
            + service.title()
            + "; "
            + reason.message(),
        switch (service) {
          case KV -> "add --endpoints, or --no-store";
          case EVENTS -> "add --events-endpoints, or --no-events";
          case CACHE -> "add --cache-endpoint, or remove --cache";
        });
  }
}
