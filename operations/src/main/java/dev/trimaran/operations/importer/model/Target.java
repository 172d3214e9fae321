package dev.trimaran.operations.importer.model;

import dev.trimaran.client.config.ServiceConfig;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The system to import into.
 *
 * @param config returns the current settings. An import into the cache calls it repeatedly, so that
 *     it also looks for other writers on nodes that have been added
 * @param database the database number in the path of a Redis URL, if any
 */
public record Target(Supplier<ServiceConfig> config, Optional<Integer> database) {

  public Target(ServiceConfig config) {
    this(() -> config, Optional.empty());
  }
}
