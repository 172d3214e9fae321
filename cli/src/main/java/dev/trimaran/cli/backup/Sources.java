package dev.trimaran.cli.backup;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.connection.ClusterOptions;
import dev.trimaran.cli.connection.StoreConnection;
import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.client.failure.TrimaranException;
import java.util.List;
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
              + " if set, otherwise the cluster in --dir, otherwise 127.0.0.1:2113).")
  @Nullable List<String> eventsEndpoints;

  @Option(names = "--cache", description = "Back up the cache too.")
  boolean cache;

  @Option(
      names = {"--cache-endpoint", "--cache-endpoints"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the cache, separated by commas (default: $TRIMARAN_CACHE_ENDPOINT if set,"
              + " otherwise the cluster in --dir, otherwise 127.0.0.1:6379). Implies --cache.")
  @Nullable String cacheEndpoint;

  Optional<StoreConnection> store() {
    return noStore ? Optional.empty() : Optional.of(store);
  }

  /** Returns the event store's options, unless it is excluded or the local cluster has none. */
  Optional<EventOptions> events() {
    var options =
        EventOptions.of(eventsEndpoints, store.directory(), store.events(), store.timeout());
    boolean isAbsent =
        !options.hasExplicitEndpoints() && store.isLocal() && store.eventsEndpoints().isEmpty();
    return noEvents || isAbsent ? Optional.empty() : Optional.of(options);
  }

  Optional<CacheOptions> cache() {
    var options = CacheOptions.of(cacheEndpoint, store.directory(), store.cache(), store.timeout());
    return cache || cacheEndpoint != null ? Optional.of(options) : Optional.empty();
  }

  /**
   * Rejects options that contradict each other. Also rejects addresses for only some of the
   * systems, because the default addresses of the others may belong to a different cluster on this
   * machine.
   */
  void check() {
    if (store().isEmpty() && events().isEmpty() && cache().isEmpty()) {
      throw usage(
          "there is nothing to back up", "remove --no-store or --no-events, or add --cache");
    }
    if (noEvents && eventsEndpoints != null) {
      throw usage("--no-events contradicts --events-endpoints", "remove one of the two options");
    }
    if (cache().isEmpty() && store.hasCacheOption()) {
      throw usage("an option for the cache is given without --cache", "add --cache");
    }
    store.select(store().isPresent(), events().isPresent(), cache().isPresent());
    Optional<Boolean> storeIsGiven = store().map(StoreConnection::hasExplicitEndpoints);
    Optional<Boolean> eventsAreGiven = events().map(EventOptions::hasExplicitEndpoints);
    Optional<Boolean> cacheIsGiven = cache().map(options -> options.localDirectory().isEmpty());
    if (List.of(storeIsGiven, eventsAreGiven, cacheIsGiven).contains(Optional.of(true))) {
      require(storeIsGiven, "the key-value store", "add --endpoints, or --no-store");
      require(eventsAreGiven, "the event store", "add --events-endpoints, or --no-events");
      require(cacheIsGiven, "the cache", "add --cache-endpoint, or remove --cache");
    }
  }

  private static void require(Optional<Boolean> isGiven, String system, String hint) {
    if (!isGiven.orElse(true)) {
      throw usage("an address is given for another system, but not for " + system, hint);
    }
  }

  static TrimaranException usage(String message, String hint) {
    return TrimaranException.usage(message, hint);
  }
}
