package dev.trimaran.cli.connection;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.discovery.SeedNode;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one system that a command line selects. The addresses come from the first of these
 * sources that is available: {@code --endpoints}, the cluster in {@code --dir}, the system's
 * environment variable, the cluster in the default directory, and the default port on 127.0.0.1.
 */
public final class Selection {

  private final Service service;
  private final Optional<String> explicit;
  private final @Nullable Path directory;
  private final Supplier<CredentialLookup> lookup;
  private final Duration timeout;

  /** Determined on first use, because a password file may be a pipe that can be read only once. */
  private @Nullable ServiceConfig config;

  /** The node to ask for the addresses, if they are discovered from another system's address. */
  private @Nullable SeedNode seed;

  /** A null argument stands for a flag that was not given. */
  public Selection(
      Service service,
      @Nullable List<String> endpoints,
      @Nullable Path directory,
      Supplier<CredentialLookup> lookup,
      Duration timeout) {
    this.service = service;
    this.explicit =
        endpoints != null
            ? Optional.of(String.join(",", endpoints))
            : Optional.ofNullable(System.getenv(variable(service)))
                .filter(text -> directory == null && !text.isBlank());
    this.directory = directory;
    this.lookup = lookup;
    this.timeout = timeout;
  }

  private static String variable(Service service) {
    return switch (service) {
      case KV -> "TRIMARAN_ENDPOINTS";
      case CACHE -> "TRIMARAN_CACHE_ENDPOINT";
      case EVENTS -> "TRIMARAN_EVENTS_ENDPOINTS";
    };
  }

  /** Returns whether the addresses come from a flag or from the environment. */
  public boolean isExplicit() {
    return explicit.isPresent();
  }

  /**
   * Returns a system's addresses in the selected local cluster, or none if there is no such
   * cluster.
   */
  public List<String> localAddresses(Service system) {
    return isExplicit() || seed != null
        ? List.of()
        : new ClusterDirectory(cluster()).endpoints(system);
  }

  /** Returns the directory of the local cluster that the addresses come from, if any. */
  public Optional<Path> localDirectory() {
    return localAddresses(service).isEmpty() ? Optional.empty() : Optional.of(cluster());
  }

  /** Returns the same selection for the local cluster, whatever the system's variable says. */
  public Selection local() {
    return new Selection(service, null, cluster(), lookup, timeout);
  }

  private Path cluster() {
    return directory == null ? ClusterDirectory.DEFAULT_PATH : directory;
  }

  /** Returns the database in the path of a Redis URL, if any. */
  public Optional<Integer> database() {
    return isExplicit() ? endpoints().database() : Optional.empty();
  }

  /** Asks one of the selected nodes for the addresses of its systems. */
  public SeedNode askNode() {
    if (addressedService() == Service.CACHE) {
      throw new TrimaranException.Rejected(
          TrimaranException.Rejected.Reason.UNSUPPORTED,
          "NO_DISCOVERY",
          "the cache's port does not report other addresses",
          "");
    }
    Endpoints endpoints = endpoints();
    Credentials credentials =
        lookup.get().withoutLogin(addressedService()).forEndpoints(endpoints, directory);
    return SeedNode.ask(new ServiceConfig(endpoints.addresses(), credentials, timeout));
  }

  /** Takes the addresses from a node's report. Call this method before {@link #config}. */
  public void discoverFrom(SeedNode node) {
    seed = node;
  }

  /** Returns the settings. The addresses of a local cluster are read again for each call. */
  public ServiceConfig config() {
    List<String> local = localAddresses(service);
    if (config == null) {
      config =
          local.isEmpty()
              ? remote()
              : lookup.get().config(local, lookup.get().forCluster(cluster()), timeout);
    }
    return local.isEmpty() ? config : config.withAddresses(local);
  }

  private ServiceConfig remote() {
    SeedNode node = addressedService() == service ? seed : askNode();
    return node == null ? configFor(endpoints()) : node.locate(service, this::configFor);
  }

  private ServiceConfig configFor(Endpoints endpoints) {
    return lookup
        .get()
        .config(endpoints.addresses(), lookup.get().forEndpoints(endpoints, directory), timeout);
  }

  /**
   * Returns the system whose ports the addresses name. A cluster URI names the key-value store's.
   */
  private Service addressedService() {
    return explicit.filter(Endpoints::isClusterUri).isPresent() ? Service.KV : service;
  }

  private Endpoints endpoints() {
    if (explicit.isPresent()) {
      return Endpoints.parse(addressedService(), explicit.get());
    }
    if (directory == null) {
      return Endpoints.of(List.of("127.0.0.1:" + service.defaultPort()));
    }
    return switch (service) {
      case KV -> Endpoints.of(new ClusterDirectory(directory).requireMembers().endpoints(service));
      case CACHE -> throw missing("NO_CACHE", "a cache");
      case EVENTS -> throw missing("NO_EVENT_STORE", "an event store");
    };
  }

  private TrimaranException missing(String code, String system) {
    return TrimaranException.wrongState(
        code,
        "there is no local cluster with " + system + " in " + directory,
        "start one with: trimaran up --dir " + directory);
  }
}
