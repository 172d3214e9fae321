package dev.trimaran.raft.client;

import dev.trimaran.base.Checks;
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

  /** A client certificate, followed by any intermediate certificates, and its private key. */
  record Identity(Path certificate, Path key) {}

  /** A user name and password. {@code toString} omits the password. */
  record Login(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  private static final KvSecurity NONE =
      new KvSecurity(false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  final boolean usesTls;
  final Optional<Path> authorities;
  final Optional<Identity> identity;
  final Optional<Path> revocationList;
  final Optional<Login> login;

  private KvSecurity(
      boolean usesTls,
      Optional<Path> authorities,
      Optional<Identity> identity,
      Optional<Path> revocationList,
      Optional<Login> login) {
    this.usesTls = usesTls;
    this.authorities = authorities;
    this.identity = identity;
    this.revocationList = revocationList;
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
    return new KvSecurity(true, authorities, identity, revocationList, login);
  }

  /** Returns a copy that uses TLS and trusts only the CA or node certificates in a file. */
  public KvSecurity withTrusted(Path certificates) {
    return new KvSecurity(true, Optional.of(certificates), identity, revocationList, login);
  }

  /**
   * Returns a copy that uses TLS and presents a client certificate. If authentication is enabled
   * and there is no login, the server takes the certificate's common name as the user.
   *
   * @param key the certificate's unencrypted private key
   */
  public KvSecurity withCertificate(Path certificate, Path key) {
    Optional<Identity> presented = Optional.of(new Identity(certificate, key));
    return new KvSecurity(true, authorities, presented, revocationList, login);
  }

  /** Returns a copy that uses TLS and rejects nodes that a certificate revocation list names. */
  public KvSecurity withRevocationList(Path file) {
    return new KvSecurity(true, authorities, identity, Optional.of(file), login);
  }

  /**
   * Returns a copy that authenticates as a user. The client logs in before its first call, and
   * again whenever the server rejects its token. While authentication is disabled on the server,
   * calls are made without a token. Without TLS, the password crosses the network in clear text.
   */
  public KvSecurity withLogin(String user, String password) {
    Checks.argument(!user.isEmpty(), "the user name must not be empty");
    Optional<Login> given = Optional.of(new Login(user, password));
    return new KvSecurity(usesTls, authorities, identity, revocationList, given);
  }

  /** Describes the settings without the password. */
  @Override
  public String toString() {
    return "KvSecurity[tls=" + usesTls + login.map(user -> ", user=" + user).orElse("") + "]";
  }
}
