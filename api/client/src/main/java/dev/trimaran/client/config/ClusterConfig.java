package dev.trimaran.client.config;

import java.util.Map;
import java.util.Optional;

/**
 * Where the systems of a cluster are and how to log in to them.
 *
 * @param services the settings of each system that is known and selected
 */
public record ClusterConfig(Map<Service, ServiceConfig> services) {

  public ClusterConfig {
    services = Map.copyOf(services);
  }

  public Optional<ServiceConfig> service(Service service) {
    return Optional.ofNullable(services.get(service));
  }
}
