package dev.trimaran.client.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.tls.ClientTls;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * The TLS settings and the login for connecting to one system.
 *
 * @param tls the TLS files, or empty for clear text
 * @param user the user name; empty if there is no login, and for the cache's default user
 * @param password the password, or an empty string if there is no login
 */
public record Credentials(Optional<ClientTls> tls, String user, String password) {

  /** Clear text without a login. */
  public static final Credentials NONE = new Credentials(Optional.empty(), "", "");

  /** Returns a copy that uses TLS with the given files. */
  public Credentials withTls(ClientTls files) {
    return new Credentials(Optional.of(files), user, password);
  }

  /** Returns a copy that uses TLS and trusts only the certificates in a file. */
  public Credentials withTrusted(Path certificates) {
    return withTls(tls.orElse(ClientTls.DEFAULT).withTrusted(certificates));
  }

  /** Returns a copy that uses TLS and presents a client certificate. */
  public Credentials withCertificate(Path certificate, Path key) {
    return withTls(tls.orElse(ClientTls.DEFAULT).withCertificate(certificate, key));
  }

  /** Returns a copy that authenticates as a user. */
  public Credentials withLogin(String newUser, String newPassword) {
    return new Credentials(tls, newUser, newPassword);
  }

  /** Returns a copy that sends no password. */
  public Credentials withoutLogin() {
    return withLogin("", "");
  }

  public boolean usesTls() {
    return tls.isPresent();
  }

  /** Returns the client certificate, if any. */
  public Optional<ClientTls.Identity> identity() {
    return tls.flatMap(ClientTls::identity);
  }

  public boolean hasCertificate() {
    return identity().isPresent()
        || tls.flatMap(ClientTls::keys).flatMap(keys -> keys.get().identity()).isPresent();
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
    return "Credentials[" + tls + ", user=" + user + "]";
  }
}
