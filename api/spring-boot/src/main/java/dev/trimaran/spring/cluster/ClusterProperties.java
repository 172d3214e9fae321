package dev.trimaran.spring.cluster;

import dev.trimaran.spring.selection.ClusterSelection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Properties for the client of a cluster, and for an embedded member.
 *
 * @param uri Address of the cluster, as in trimaran://db1,db2,db3, or "embedded" to run a member in
 *     this process.
 * @param directory Directory of a cluster that "trimaran up" created. Cannot be combined with uri.
 * @param etcd Endpoints of an etcd cluster to use as the key-value store.
 * @param redis URI of a Redis or Valkey server to use as the cache.
 * @param credentials File with TLS settings and a user for each system.
 * @param username User name, if the cluster requires authentication.
 * @param password Password for the user.
 * @param tlsCa PEM file with the CA certificates used to verify the nodes. Enables TLS.
 * @param tlsCert PEM file with the client certificate. Enables TLS.
 * @param tlsKey PEM file with the unencrypted private key of the client certificate.
 * @param ssl SSL bundle to use instead of the PEM files.
 * @param namespace Key prefix of maps, counters, jobs and caches. Defaults to "trimaran/".
 * @param sharedLocks Names of the locks and elections that are shared with other namespaces. A
 *     final * matches any text.
 * @param timeout Timeout of a request, including its failover. Defaults to 10 seconds.
 * @param cacheTimeout Timeout of a request to the cache. Defaults to the general timeout.
 * @param sessionTtl Time for which locks survive a crash of this instance. Defaults to 10 seconds.
 * @param embedded Settings of the embedded member.
 */
@ConfigurationProperties("trimaran.cluster")
record ClusterProperties(
    @Nullable String uri,
    @Nullable Path directory,
    @Nullable String etcd,
    @Nullable String redis,
    @Nullable Path credentials,
    @Nullable String username,
    @Nullable String password,
    @Nullable Path tlsCa,
    @Nullable Path tlsCert,
    @Nullable Path tlsKey,
    @Nullable Ssl ssl,
    @Nullable String namespace,
    @Nullable List<String> sharedLocks,
    @Nullable Duration timeout,
    @Nullable Duration cacheTimeout,
    @Nullable Duration sessionTtl,
    @Nullable Member embedded) {

  /**
   * Settings for TLS.
   *
   * @param bundle Name of an SSL bundle with the trusted certificates and any client certificate.
   *     Enables TLS.
   */
  record Ssl(@Nullable String bundle) {}

  /**
   * Settings of an embedded member. Without any, it is a temporary single node.
   *
   * @param members All members of the cluster, each as [name=]host[:port].
   * @param directory Directory in which each member keeps its data, in a subdirectory with its
   *     name.
   * @param name Name of this instance in the member list. Defaults to the first unused entry of
   *     this machine.
   * @param clientIfUnlisted Whether an instance that is not in the member list runs as a client
   *     instead of failing.
   * @param tls Directory with the files that "trimaran cert" creates. Enables mutual TLS.
   * @param insecure Whether to allow addresses other than loopback without TLS.
   * @param dashboard Whether to serve the dashboard.
   * @param memoryBudget Part of the heap from which the member derives its limits. Defaults to a
   *     quarter of the heap.
   * @param settings Server settings, by their keys in a configuration file.
   */
  record Member(
      @Nullable List<String> members,
      @Nullable Path directory,
      @Nullable String name,
      @DefaultValue("false") boolean clientIfUnlisted,
      @Nullable Path tls,
      @DefaultValue("false") boolean insecure,
      @DefaultValue("false") boolean dashboard,
      @Nullable DataSize memoryBudget,
      @DefaultValue Map<String, String> settings) {
    @Override
    public String toString() {
      return "Member[members=%s, directory=%s]".formatted(members, directory);
    }
  }

  /**
   * A test cluster or connection details replace the configured cluster, with its TLS and logins.
   */
  ClusterProperties effectiveIn(ClusterSelection selection) {
    if (!selection.isTestCluster() && !selection.hasDetails()) {
      return this;
    }
    return new ClusterProperties(
        selection.hasDetails() ? null : uri,
        null,
        etcd,
        redis,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        namespace,
        sharedLocks,
        timeout,
        cacheTimeout,
        sessionTtl,
        null);
  }

  void check(boolean isEmbedded) {
    Assert.state(
        uri == null || isEmbedded || uri.contains("://"),
        "trimaran.cluster.uri must be embedded or a URI such as trimaran://db1,db2,db3");
    Assert.state(
        uri == null || directory == null,
        "set only one of trimaran.cluster.uri and trimaran.cluster.directory;"
            + " an embedded member keeps its data in trimaran.cluster.embedded.directory");
    Assert.state(
        embedded == null || isEmbedded,
        "the trimaran.cluster.embedded properties have no effect on a remote cluster:"
            + " remove them, or set trimaran.cluster.uri=embedded");
    Assert.state(
        (username == null) == (password == null),
        "trimaran.cluster.username and trimaran.cluster.password must be set together");
    Assert.state(
        (tlsCert == null) == (tlsKey == null),
        "trimaran.cluster.tls-cert and trimaran.cluster.tls-key must be set together");
    Assert.state(
        ssl == null || (tlsCa == null && tlsCert == null),
        "set either trimaran.cluster.ssl.bundle or the trimaran.cluster.tls properties");
  }

  /** Omits the URIs too, because they can contain passwords. */
  @Override
  public String toString() {
    return "ClusterProperties[namespace=%s, embedded=%s]".formatted(namespace, embedded);
  }
}
