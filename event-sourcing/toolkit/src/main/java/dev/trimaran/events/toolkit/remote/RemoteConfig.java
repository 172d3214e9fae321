package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.PemFile;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a connection to a cluster.
 *
 * @param nodes as {@code host:port}; at least one of the cluster's nodes
 * @param transport without encryption, or with TLS
 * @param login the application's user, if the cluster needs one
 * @param timeout of a call, all attempts together
 * @param attemptTimeout how long one node may take before the next one is tried
 */
public record RemoteConfig(
    List<String> nodes,
    ChannelCredentials transport,
    Optional<Login> login,
    Duration timeout,
    Duration attemptTimeout) {

  /** A user with the password, which {@code toString} does not show. */
  public record Login(String user, String password) {
    @Override
    public String toString() {
      return "Login[user=" + user + "]";
    }
  }

  public RemoteConfig {
    nodes = nodes.stream().map(String::strip).toList();
    Checks.argument(!nodes.isEmpty(), "at least one node is required");
    for (String node : nodes) {
      Checks.argument(
          node.matches("(\\[[0-9a-fA-F:.]+]|[^:/\\s]+):\\d{1,5}"),
          "a node address must be host:port, not '" + node + "'");
      int port = Integer.parseInt(node.substring(node.lastIndexOf(':') + 1));
      Checks.argument(
          port >= 1 && port <= 65_535, "the port of '" + node + "' must be from 1 to 65535");
    }
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
    Checks.argument(attemptTimeout.isPositive(), "the attempt timeout must be positive");
  }

  /**
   * Without encryption and login; ten seconds for a call, three for an attempt.
   *
   * @param nodes {@code host:port}, separated by commas
   */
  public static RemoteConfig of(String nodes) {
    return new RemoteConfig(
        Arrays.asList(nodes.split(",")),
        InsecureChannelCredentials.create(),
        Optional.empty(),
        Duration.ofSeconds(10),
        Duration.ofSeconds(3));
  }

  public RemoteConfig withLogin(String user, String password) {
    return new RemoteConfig(
        nodes, transport, Optional.of(new Login(user, password)), timeout, attemptTimeout);
  }

  /** With TLS. The JVM's trust store checks the nodes' certificates. */
  public RemoteConfig withTls() {
    return withTransport(TlsChannelCredentials.create());
  }

  /**
   * With TLS. The certificates in a file check those of the nodes.
   *
   * @param trusted certificates in PEM
   * @throws IOException when the file cannot be read
   */
  public RemoteConfig withTls(Path trusted) throws IOException {
    return withTransport(
        TlsChannelCredentials.newBuilder().trustManager(PemFile.authorities(trusted)).build());
  }

  /** With other credentials of gRPC, such as a client certificate. */
  public RemoteConfig withTransport(ChannelCredentials credentials) {
    return new RemoteConfig(nodes, credentials, login, timeout, attemptTimeout);
  }

  public RemoteConfig withTimeout(Duration newTimeout) {
    return new RemoteConfig(nodes, transport, login, newTimeout, attemptTimeout);
  }

  public RemoteConfig withAttemptTimeout(Duration newTimeout) {
    return new RemoteConfig(nodes, transport, login, timeout, newTimeout);
  }
}
