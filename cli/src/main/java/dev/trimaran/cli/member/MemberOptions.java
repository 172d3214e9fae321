package dev.trimaran.cli.member;

import dev.trimaran.cli.cluster.LocalMembers;
import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.connection.EventLogin;
import dev.trimaran.cli.membership.MemberClient;
import dev.trimaran.cli.transport.Transport;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the member service. The key-value store and the event store both serve
 * it, and only the event store's port supports TLS and users.
 */
final class MemberOptions {

  @Mixin final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final EventLogin login = new EventLogin();

  @Option(
      names = "--tls",
      description =
          "Connect with TLS, trusting the JVM's default certificate authorities. Use this option if"
              + " --endpoints names the port of an event store that uses TLS.")
  boolean tls;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "Like --tls, but trust only the CA or node certificates in this PEM file.")
  @Nullable Path authority;

  MemberClient open() {
    return new MemberClient(
        connection.endpoints(), transport(), login.credentials(), connection.timeout());
  }

  private Transport transport() {
    if (authority != null) {
      return new Transport.CustomTls(authority);
    }
    return tls ? new Transport.DefaultTls() : new Transport.Plaintext();
  }

  boolean usesTls() {
    return tls || authority != null;
  }

  /** Returns the local cluster that the endpoints were taken from, if any. */
  Optional<LocalMembers> local() {
    return connection.localDirectory().map(LocalMembers::in);
  }
}
