package dev.trimaran.raft.client;

import dev.trimaran.base.Checks;
import dev.trimaran.base.tls.ClientTls;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The TLS settings and the login of a {@link KvClient}. Instances are immutable.
 *
 * <pre>{@code
 * KvSecurity security = KvSecurity.none().withTrusted(Path.of("ca.pem")).withLogin("app", password);
 * KvClient client = KvClient.connect(KvClientConfig.of(List.of("https://db1:2379")), security);
 * }</pre>
 *
 * <p>Each of the TLS settings enables TLS for all endpoints, whatever their scheme. A client that
 * uses TLS never falls back to clear text. All files are in the PEM format. The client reads
 * changed files again when it opens a connection, so certificates can be renewed while it runs.
 */
public final class KvSecurity {

  /** A user name and password. {@code toString} omits the password. */
  record Login(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  private static final KvSecurity NONE = new KvSecurity(Optional.empty(), Optional.empty());

  final Optional<ClientTls> tls;
  final Optional<Login> login;

  private KvSecurity(Optional<ClientTls> tls, Optional<Login> login) {
    this.tls = tls;
    this.login = login;
  }

  /** Returns settings without a login, which use TLS only for {@code https://} endpoints. */
  public static KvSecurity none() {
    return NONE;
  }

  /**
   * Returns a copy that uses TLS. The nodes' certificates are verified against the JVM's trust
   * store, unless {@link #withTrusted} is used too.
   */
  public KvSecurity withTls() {
    return withTls(files());
  }

  /** Returns a copy that uses TLS with the given files, instead of any files set before. */
  public KvSecurity withTls(ClientTls files) {
    return new KvSecurity(Optional.of(files), login);
  }

  ClientTls files() {
    return tls.orElse(ClientTls.DEFAULT);
  }

  /** Returns a copy that uses TLS and trusts only the CA or node certificates in a file. */
  public KvSecurity withTrusted(Path certificates) {
    return withTls(files().withTrusted(certificates));
  }

  /**
   * Returns a copy that uses TLS and presents a client certificate. If authentication is enabled
   * and there is no login, the server takes the certificate's common name as the user.
   *
   * @param key the certificate's unencrypted private key
   */
  public KvSecurity withCertificate(Path certificate, Path key) {
    return withTls(files().withCertificate(certificate, key));
  }

  /** Returns a copy that uses TLS and rejects nodes that a certificate revocation list names. */
  public KvSecurity withRevocationList(Path file) {
    return withTls(files().withRevocationList(file));
  }

  /**
   * Returns a copy that authenticates as a user. The client logs in before its first call, and
   * again whenever the server rejects its token. While authentication is disabled on the server,
   * calls are made without a token. Without TLS, the password crosses the network in clear text.
   */
  public KvSecurity withLogin(String user, String password) {
    Checks.argument(!user.isEmpty(), "the user name must not be empty");
    Optional<Login> given = Optional.of(new Login(user, password));
    return new KvSecurity(tls, given);
  }

  /** Describes the settings without the password. */
  @Override
  public String toString() {
    return "KvSecurity[tls="
        + tls.isPresent()
        + login.map(user -> ", user=" + user).orElse("")
        + "]";
  }
}
