package dev.trimaran.spring.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where the event store is: in a cluster, in a directory of this process, or in memory.
 *
 * @param endpoints Nodes of a cluster, host:port each; not all need be named.
 * @param directory Directory of an event store inside this process, in place of endpoints.
 * @param username User that the cluster knows, where it asks for a login.
 * @param password Password of that user.
 * @param tls Whether the cluster is reached with TLS.
 * @param tlsCa File of certificates in PEM that sign those of the nodes; without it, those that the
 *     JVM trusts.
 * @param timeout How long a call to the cluster may take, all attempts together.
 * @param inMemory Whether to keep events in memory, in a store of this application context alone.
 *     Overrides endpoints and directory; meant for tests.
 * @param autoStart Whether to run the beans of type Projection and ProcessDefinition.
 */
@ConfigurationProperties(prefix = "trimaran.events", ignoreUnknownFields = false)
record EventStoreProperties(
    @DefaultValue List<String> endpoints,
    @Nullable Path directory,
    @Nullable String username,
    @DefaultValue("") String password,
    @DefaultValue("false") boolean tls,
    @Nullable Path tlsCa,
    @DefaultValue("10s") Duration timeout,
    @DefaultValue("false") boolean inMemory,
    @DefaultValue("true") boolean autoStart) {

  @Override
  public String toString() {
    return "EventStoreProperties[endpoints=%s, directory=%s]".formatted(endpoints, directory);
  }
}
