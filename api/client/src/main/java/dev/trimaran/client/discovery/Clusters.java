package dev.trimaran.client.discovery;

import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.ClusterFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates the settings of a whole cluster. The addresses are those at the time of the call. */
public final class Clusters {

  private Clusters() {}

  /**
   * Asks one of the given nodes for the cluster's systems and nodes.
   *
   * @param uri such as {@code trimaran://db1,db2:2389}, or {@code trimarans://db1} to require TLS
   * @param credentials the credentials of the systems that need any, for example from {@link
   *     dev.trimaran.client.config.CredentialsFile#read}. A system without TLS settings uses those
   *     of the key-value store
   * @param services the systems to look for; the result omits those that the cluster does not run
   * @throws TrimaranException see {@link SeedNode}
   */
  public static ClusterConfig discover(
      String uri, Map<Service, Credentials> credentials, Set<Service> services, Duration timeout) {
    Endpoints seeds = Endpoints.parse(Service.KV, uri);
    Credentials store =
        withDefaultTls(credentials.getOrDefault(Service.KV, Credentials.NONE), seeds.credentials());
    SeedNode node = SeedNode.ask(new ServiceConfig(seeds.addresses(), store, timeout));
    Map<Service, ServiceConfig> found = new EnumMap<>(Service.class);
    for (Service service : services) {
      if (node.runs(service)) {
        Credentials own =
            withDefaultTls(credentials.getOrDefault(service, Credentials.NONE), store);
        found.put(
            service, node.locate(service, at -> new ServiceConfig(at.addresses(), own, timeout)));
      }
    }
    return new ClusterConfig(found);
  }

  static Credentials withDefaultTls(Credentials own, Credentials defaults) {
    return own.tls().or(defaults::tls).map(own::withTls).orElse(own);
  }

  /**
   * Reads the addresses and the credentials of a cluster that {@code trimaran up} created.
   *
   * @throws TrimaranException if the directory contains no cluster
   */
  public static ClusterConfig inDirectory(Path directory, Duration timeout) {
    var cluster = new ClusterFiles(directory);

    Map<Service, ServiceConfig> found = new EnumMap<>(Service.class);
    for (Service service : Service.values()) {
      List<String> addresses = cluster.addresses(service);
      if (!addresses.isEmpty()) {
        Credentials credentials =
            PaddedPassword.resolve(service, cluster.credentials(service), () -> addresses);
        found.put(service, new ServiceConfig(addresses, credentials, timeout));
      }
    }
    return new ClusterConfig(found);
  }
}
