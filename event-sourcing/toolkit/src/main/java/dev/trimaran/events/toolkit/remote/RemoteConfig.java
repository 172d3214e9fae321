package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Address;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.Tls;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The configuration for connecting to a cluster.
 *
 * @param nodes the addresses of one or more cluster nodes, each as {@code host:port}
 * @param transport the gRPC channel credentials, either plaintext or TLS
 * @param tls the settings from which {@code transport} was created, which explain a rejected
 *     handshake; empty for plaintext and for the application's own credentials
 * @param login the user name and password, if the cluster requires authentication
 * @param timeout the total timeout of a call, including all retries
 * @param attemptTimeout how long to wait for one node before trying the next
 */
public record RemoteConfig(
    List<String> nodes,
    ChannelCredentials transport,
    Optional<Tls> tls,
    Optional<Login> login,
    Duration timeout,
    Duration attemptTimeout) {

  /** A user name and password. {@code toString} omits the password. */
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
      Checks.argument(
          Address.parse(node).port() >= 1, "the port of '" + node + "' must be from 1 to 65535");
    }
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
    Checks.argument(attemptTimeout.isPositive(), "the attempt timeout must be positive");
  }

  /**
   * Creates a configuration without TLS or authentication, with a timeout of 10 seconds per call
   * and 3 seconds per attempt.
   *
   * @param nodes a comma-separated list of {@code host:port} addresses
   */
  public static RemoteConfig of(String nodes) {
    return new RemoteConfig(
        Arrays.asList(nodes.split(",")),
        InsecureChannelCredentials.create(),
        Optional.empty(),
        Optional.empty(),
        Duration.ofSeconds(10),
        Duration.ofSeconds(3));
  }

  /**
   * Creates a configuration from a connection string of KurrentDB's clients, such as {@code
   * kurrentdb://app:secret@db1:2113,db2:2113?tlsCaFile=ca.crt}. As in those clients, TLS is used
   * unless the string contains {@code tls=false}.
   *
   * <p>The parameters are {@code tls}, {@code tlsCaFile}, {@code userCertFile}, {@code userKeyFile}
   * and {@code defaultDeadline}, which is the timeout in milliseconds. {@code tlsVerifyCert} can
   * only be {@code true}. Trimaran adds {@code tlsCrlFile} for a certificate revocation list.
   *
   * @throws IllegalArgumentException if the string is malformed or has another parameter
   * @throws IOException if a file cannot be used
   */
  public static RemoteConfig ofConnectionString(String text) throws IOException {
    return ConnectionString.parse(text);
  }

  /** Returns a copy that authenticates with the given user name and password. */
  public RemoteConfig withLogin(String user, String password) {
    return new RemoteConfig(
        nodes, transport, tls, Optional.of(new Login(user, password)), timeout, attemptTimeout);
  }

  /**
   * Returns a copy that uses TLS and verifies the nodes' certificates against the JVM's trust
   * store.
   */
  public RemoteConfig withTls() {
    try {
      return withClientTls(ClientTls.DEFAULT);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Returns a copy that uses TLS and verifies the nodes' certificates against the certificates in a
   * file.
   *
   * @param trusted a PEM file with the trusted certificates
   * @throws IOException if the file cannot be read
   */
  public RemoteConfig withTls(Path trusted) throws IOException {
    return withClientTls(ClientTls.DEFAULT.withTrusted(trusted));
  }

  /**
   * Returns a copy that uses TLS with the given files, for example to present a client certificate.
   * Changed files are read again when a connection is opened, so certificates can be renewed while
   * the application runs.
   *
   * <p>If the TLS handshake is rejected at every node, a call fails at once with the kind {@code
   * UNAVAILABLE}. A wrong password gives {@code DENIED}.
   *
   * @throws IOException if a file cannot be used
   */
  public RemoteConfig withTlsFiles(TlsFiles files) throws IOException {
    return withClientTls(files.files);
  }

  /** Like {@link #withTlsFiles}, for the settings that all of Trimaran's clients share. */
  public RemoteConfig withClientTls(ClientTls files) throws IOException {
    Tls loaded = files.load();
    return new RemoteConfig(
        nodes, Handshakes.credentials(loaded), Optional.of(loaded), login, timeout, attemptTimeout);
  }

  /** Returns a copy that uses the given gRPC credentials. */
  public RemoteConfig withTransport(ChannelCredentials credentials) {
    return new RemoteConfig(nodes, credentials, Optional.empty(), login, timeout, attemptTimeout);
  }

  /** Returns a copy with the given total timeout per call. */
  public RemoteConfig withTimeout(Duration newTimeout) {
    return new RemoteConfig(nodes, transport, tls, login, newTimeout, attemptTimeout);
  }

  /** Returns a copy with the given timeout per attempt. */
  public RemoteConfig withAttemptTimeout(Duration newTimeout) {
    return new RemoteConfig(nodes, transport, tls, login, timeout, newTimeout);
  }
}
