package dev.trimaran.spring.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties for the event store, which can be a remote cluster, an embedded store, or in memory.
 *
 * @param endpoints Addresses of cluster nodes, each as host:port. The list does not have to include
 *     every node.
 * @param directory Data directory of an event store embedded in this process. Cannot be combined
 *     with endpoints.
 * @param username User name, if the cluster requires authentication.
 * @param password Password for the user.
 * @param tls Whether to connect to the cluster with TLS.
 * @param tlsCa PEM file with the CA certificates used to verify the nodes. Defaults to the JVM's
 *     trust store.
 * @param tlsCert PEM file with the client certificate, if the cluster requires one. Enables TLS.
 * @param tlsKey PEM file with the unencrypted private key of the client certificate.
 * @param tlsCrl PEM file with a revocation list. Nodes whose certificates it names are rejected.
 *     Enables TLS.
 * @param timeout Total timeout of a call to the cluster, including all retries.
 * @param inMemory Whether to keep events in memory, in a store private to this application context.
 *     Overrides endpoints and directory. Intended for tests.
 * @param autoStart Whether to start Projection and ProcessDefinition beans automatically.
 */
@ConfigurationProperties(prefix = "trimaran.events", ignoreUnknownFields = false)
record EventStoreProperties(
    @DefaultValue List<String> endpoints,
    @Nullable Path directory,
    @Nullable String username,
    @DefaultValue("") String password,
    @DefaultValue("false") boolean tls,
    @Nullable Path tlsCa,
    @Nullable Path tlsCert,
    @Nullable Path tlsKey,
    @Nullable Path tlsCrl,
    @DefaultValue("10s") Duration timeout,
    @DefaultValue("false") boolean inMemory,
    @DefaultValue("true") boolean autoStart) {

  @Override
  public String toString() {
    return "EventStoreProperties[endpoints=%s, directory=%s]".formatted(endpoints, directory);
  }
}
