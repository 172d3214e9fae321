package dev.trimaran.spring.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Properties for the event store, which can be a remote cluster, an embedded store, in PostgreSQL,
 * or in memory.
 *
 * <p>A TLS file that has changed is read again for new connections.
 *
 * @param endpoints Addresses of cluster nodes, each as host:port. The list does not have to include
 *     every node.
 * @param directory Data directory of an event store embedded in this process. Cannot be combined
 *     with endpoints.
 * @param masterKeyFile File with the master key of the embedded event store, which it needs to
 *     erase personal data.
 * @param username User name, if the cluster requires authentication.
 * @param password Password for the user.
 * @param tls Whether to connect to the cluster with TLS.
 * @param tlsCa PEM file with the CA certificates used to verify the nodes. Defaults to the JVM's
 *     trust store.
 * @param tlsCert PEM file with the client certificate, if the cluster requires one. Enables TLS.
 * @param tlsKey PEM file with the unencrypted private key of the client certificate.
 * @param tlsCrl PEM file with a revocation list. Nodes whose certificates it names are rejected.
 *     Enables TLS.
 * @param ssl SSL bundle to use instead of the PEM files.
 * @param timeout Total timeout of a call to the cluster or to PostgreSQL, including all retries.
 * @param inMemory Whether to keep events in memory, in a store private to this application context.
 *     Overrides endpoints, directory and postgresql. Intended for tests. A transaction's rollback
 *     does not remove these events.
 * @param autoStart Whether to start projections, process managers and event handlers automatically.
 * @param protectPools Whether to proxy connection pool beans, so that workers with a concurrency
 *     above 1 together borrow at most half of each pool.
 * @param projections The read models.
 * @param postgresql The event log in PostgreSQL.
 */
@ConfigurationProperties(prefix = "trimaran.events", ignoreUnknownFields = false)
record EventStoreProperties(
    @DefaultValue List<String> endpoints,
    @Nullable Path directory,
    @Nullable Path masterKeyFile,
    @Nullable String username,
    @DefaultValue("") String password,
    @DefaultValue("false") boolean tls,
    @Nullable Path tlsCa,
    @Nullable Path tlsCert,
    @Nullable Path tlsKey,
    @Nullable Path tlsCrl,
    @DefaultValue Ssl ssl,
    @DefaultValue("10s") Duration timeout,
    @DefaultValue("false") boolean inMemory,
    @DefaultValue("true") boolean autoStart,
    @DefaultValue("true") boolean protectPools,
    @DefaultValue Projections projections,
    @DefaultValue Postgresql postgresql) {

  /**
   * Settings for TLS.
   *
   * @param bundle Name of an SSL bundle with the trusted certificates and any client certificate.
   *     Enables TLS.
   */
  record Ssl(@Nullable String bundle) {}

  /**
   * Properties for the read models.
   *
   * @param rebuildOnStart Whether to rebuild a projection during the start if its version is higher
   *     than the version of its tables, or if it has gained a type with earlier events. One
   *     instance rebuilds, and the others wait for it.
   * @param poolSize Maximum number of connections in the projections' own HikariCP pool, which has
   *     the other settings of the application's pool. With 0, projections use the application's
   *     DataSource.
   */
  record Projections(
      @DefaultValue("false") boolean rebuildOnStart, @DefaultValue("5") int poolSize) {}

  /**
   * Properties for the event log in PostgreSQL.
   *
   * @param enabled Whether to store events in the database of the application's DataSource.
   * @param schema Database schema of the log's tables.
   * @param createSchema Whether to create the schema if it is missing.
   * @param disposable Whether TestEvents.reset may delete all events and empty the read models. Set
   *     it only in tests.
   * @param lockTimeout How long an append waits for another transaction that has appended.
   * @param pollInterval How often subscribers check for events if no notification arrives.
   * @param poolSize Maximum number of connections in the log's own HikariCP pool, which has the
   *     other settings of the application's pool. Defaults to 5. Any other kind of pool is shared,
   *     and needs more connections than there are concurrent transactions that use the log.
   */
  record Postgresql(
      @DefaultValue("false") boolean enabled,
      @DefaultValue("trimaran") String schema,
      @DefaultValue("true") boolean createSchema,
      @DefaultValue("false") boolean disposable,
      @DefaultValue("5s") Duration lockTimeout,
      @DefaultValue("250ms") Duration pollInterval,
      @Nullable Integer poolSize) {}

  EventStoreProperties {
    Assert.state(
        masterKeyFile == null || directory != null || inMemory,
        "trimaran.events.master-key-file has no effect without trimaran.events.directory");
  }

  @Override
  public String toString() {
    return "EventStoreProperties[endpoints=%s, directory=%s]".formatted(endpoints, directory);
  }
}
