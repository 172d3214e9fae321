package dev.trimaran.spring.cluster;

import dev.trimaran.client.TrimaranBuilder;

/**
 * A bean that changes the settings of the auto-configured client, including the client of an
 * embedded member. Customizers run in their {@code @Order}, after the properties have been applied.
 */
@FunctionalInterface
public interface TrimaranBuilderCustomizer {
  /** Changes the settings. */
  void customize(TrimaranBuilder builder);
}
