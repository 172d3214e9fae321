package dev.trimaran.cli.connection;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.discovery.PaddedPassword;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the credentials for one system. The sources are the options, the endpoint URL, the
 * credentials file, the environment and the directory of a local cluster.
 *
 * <ol>
 *   <li>If any option or URL asks for TLS, the connection uses TLS. A password therefore never
 *       travels in clear text because two sources disagree.
 *   <li>The certificate and the passwords of a local cluster are used only for that cluster's own
 *       addresses. Otherwise a mistyped {@code --endpoints} would give them to another server.
 *   <li>The variables {@code TRIMARAN_CLIENT_TLS_*} supply files but do not enable TLS, so that
 *       they can stay set while the user works with a local cluster.
 * </ol>
 */
public final class CredentialLookup {

  private static final String EVENTS_CA_VARIABLE = "TRIMARAN_EVENTS_TLS_CA";
  private static final String CA_VARIABLE = "TRIMARAN_CLIENT_TLS_CA";
  private static final String CERTIFICATE_VARIABLE = "TRIMARAN_CLIENT_TLS_CERT";
  private static final String KEY_VARIABLE = "TRIMARAN_CLIENT_TLS_KEY";
  private static final String CRL_VARIABLE = "TRIMARAN_CLIENT_TLS_CRL";

  private final Service service;
  private final TlsOptions tls;
  private final Login login;
  private final Map<String, String> environment;

  public CredentialLookup(Service service, TlsOptions tls, Login login) {
    this(service, tls, login, System.getenv());
  }

  CredentialLookup(Service service, TlsOptions tls, Login login, Map<String, String> environment) {
    this.service = service;
    this.tls = tls;
    this.login = login;
    this.environment = environment;
  }

  /** Returns the lookup for discovery on a system's port, which ignores the login options. */
  CredentialLookup withoutLogin(Service system) {
    return new CredentialLookup(system, tls, Login.of(null, null), environment);
  }

  /** Returns the credentials for addresses that were read from a cluster directory. */
  Credentials forCluster(Path directory) {
    Credentials local = new ClusterDirectory(directory).credentials(service);
    return PaddedPassword.resolve(
        service, combine(Endpoints.of(List.of()), Optional.of(local)), () -> addresses(directory));
  }

  /**
   * Returns the credentials for addresses that the user specified, or for the default address.
   *
   * @param directory the value of {@code --dir}, or null
   */
  Credentials forEndpoints(Endpoints endpoints, @Nullable Path directory) {
    Path cluster = directory == null ? ClusterDirectory.DEFAULT_PATH : directory;
    Credentials found =
        isSecureCluster(endpoints, cluster)
            ? combine(endpoints, Optional.of(new ClusterDirectory(cluster).credentials(service)))
            : combine(endpoints, Optional.empty());
    return PaddedPassword.resolve(service, found, endpoints::addresses);
  }

  /**
   * Returns whether the user has selected nodes of a running secure cluster and left the TLS
   * settings to the CLI. The ports of a stopped cluster may belong to any other server.
   */
  private boolean isSecureCluster(Endpoints endpoints, Path cluster) {
    boolean hasOwnSettings =
        asksForTls()
            || endpoints.isClearText()
            || !endpoints.credentials().tls().orElse(ClientTls.DEFAULT).equals(ClientTls.DEFAULT);
    if (hasOwnSettings || LocalCredentials.in(cluster).isEmpty()) {
      return false;
    }
    List<String> own = addresses(cluster);
    return endpoints.addresses().stream()
            .map(address -> address.replaceFirst("^localhost:", "127.0.0.1:"))
            .allMatch(address -> address.startsWith("127.0.0.1:") && own.contains(address))
        && new ClusterDirectory(cluster).isRunning();
  }

  private boolean asksForTls() {
    return tls.isGiven() || tls.saved(service).usesTls();
  }

  private List<String> addresses(Path cluster) {
    return new ClusterDirectory(cluster).endpoints(service);
  }

  private Credentials combine(Endpoints url, Optional<Credentials> local) {
    Credentials found = local.orElse(Credentials.NONE);
    return withLogin(new Credentials(tlsFiles(url, local), "", ""), url.credentials(), found);
  }

  private Optional<ClientTls> tlsFiles(Endpoints url, Optional<Credentials> local) {
    Optional<ClientTls> known = local.flatMap(Credentials::tls);
    Optional<Path> eventsAuthority =
        service == Service.EVENTS && local.isEmpty() && !url.isClearText()
            ? file(EVENTS_CA_VARIABLE)
            : Optional.empty();
    if (!asksForTls() && !url.isEncrypted() && known.isEmpty() && eventsAuthority.isEmpty()) {
      return Optional.empty();
    }
    ClientTls given =
        tls.files()
            .orElse(url.credentials().tls().orElse(ClientTls.DEFAULT))
            .orElse(tls.saved(service).tls().orElse(ClientTls.DEFAULT));
    // The variables describe a remote cluster, so they do not apply to a local cluster's CA.
    ClientTls defaults =
        known.orElseGet(() ->
            new ClientTls(
                eventsAuthority.or(() -> file(CA_VARIABLE)),
                given.identity().or(this::identityFromVariables),
                file(CRL_VARIABLE)));
    return Optional.of(given.orElse(defaults));
  }

  private Optional<Identity> identityFromVariables() {
    return TlsOptions.identity(
        file(CERTIFICATE_VARIABLE).orElse(null),
        file(KEY_VARIABLE).orElse(null),
        "$" + CERTIFICATE_VARIABLE + " and $" + KEY_VARIABLE);
  }

  private Optional<Path> file(String variable) {
    return variable(variable).map(String::strip).filter(name -> !name.isEmpty()).map(HomePaths::of);
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  private Credentials withLogin(Credentials connection, Credentials url, Credentials local) {
    String named = login.user() == null ? url.user() : login.user();
    Credentials saved = tls.saved(service);
    String user = named.isEmpty() ? (saved.hasLogin() ? saved : local).user() : named;
    boolean hasDefaultUser = service == Service.CACHE;
    if (user.isEmpty() && !hasDefaultUser) {
      if (login.isGiven()) {
        throw TrimaranException.invalid(
            "NO_USER",
            "a login to the " + service.title() + " needs a user name",
            "specify the user with " + login.userOption() + " NAME");
      }
      return connection;
    }
    boolean usesUrlPassword = !url.password().isEmpty() && (login.user() == null || hasDefaultUser);
    Optional<String> password =
        login
            .passwordFromFile()
            .or(() -> usesUrlPassword ? Optional.of(url.password()) : Optional.empty())
            .or(() -> passwordOf(user, saved))
            .or(() -> variable(service.passwordVariable()))
            .or(() -> passwordOf(user, local));
    if (password.isEmpty() && !user.isEmpty()) {
      throw TrimaranException.invalid(
          "NO_PASSWORD",
          "the user " + user + " needs a password",
          "set " + service.passwordVariable() + ", or pass " + login.fileOption() + " FILE");
    }
    return connection.withLogin(user, password.orElse(""));
  }

  private static Optional<String> passwordOf(String user, Credentials known) {
    return known.hasLogin() && user.equals(known.user())
        ? Optional.of(known.password())
        : Optional.empty();
  }

  /** Returns the settings of a connection whose hints name the options. */
  ServiceConfig config(List<String> addresses, Credentials used, Duration timeout) {
    return new ServiceConfig(
        addresses,
        used,
        timeout,
        "trimaran-cli",
        failure -> failure instanceof TrimaranException.Denied ? deniedHint(used) : failure.hint());
  }

  /** Returns the advice for a request that the server denied. */
  private String deniedHint(Credentials used) {
    String password =
        used.hasLogin() && used.password().equals(tls.saved(service).password())
            ? "--credentials"
            : service.passwordVariable() + " or " + login.fileOption();
    if (used.hasLogin()) {
      String user = used.user().isEmpty() ? "the default user" : "the user " + used.user();
      return "check the password (" + password + ") and the permissions of " + user;
    }
    return service == Service.CACHE
        ? "provide the password in " + password
        : "specify a user with " + login.userOption() + " and provide the password in " + password;
  }
}
