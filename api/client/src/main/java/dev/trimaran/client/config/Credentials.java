package dev.trimaran.client.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * The TLS settings and the login for connecting to one system.
 *
 * @param transport whether to use TLS, and which certificates to trust
 * @param identity the client certificate, if any; requires TLS
 * @param revocationList a PEM file with the revoked server certificates, if any; requires TLS
 * @param user the user name; empty if there is no login, and for the cache's default user
 * @param password the password, or an empty string if there is no login
 */
public record Credentials(
    Transport transport,
    Optional<Identity> identity,
    Optional<Path> revocationList,
    String user,
    String password) {

  /** Clear text without a login. */
  public static final Credentials NONE = of(new Transport.Plaintext());

  /** The PEM files of a client certificate and its private key. */
  public record Identity(Path certificate, Path key) {}

  /** Returns credentials without a client certificate or a login. */
  public static Credentials of(Transport transport) {
    return new Credentials(transport, Optional.empty(), Optional.empty(), "", "");
  }

  /** Returns a copy that presents a client certificate. */
  public Credentials withCertificate(Path certificate, Path key) {
    Optional<Identity> presented = Optional.of(new Identity(certificate, key));
    return new Credentials(transport, presented, revocationList, user, password);
  }

  /** Returns a copy that authenticates as a user. */
  public Credentials withLogin(String newUser, String newPassword) {
    return new Credentials(transport, identity, revocationList, newUser, newPassword);
  }

  /** Returns a copy that sends no password. */
  public Credentials withoutLogin() {
    return withLogin("", "");
  }

  public boolean usesTls() {
    return !(transport instanceof Transport.Plaintext);
  }

  public boolean hasLogin() {
    return !password.isEmpty();
  }

  /** Returns the value of the header {@code Authorization} for HTTP basic authentication. */
  public String basicAuthorization() {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  /** Describes the credentials without the password. */
  @Override
  public String toString() {
    return "Credentials[" + transport + ", " + identity + ", user=" + user + "]";
  }
}
