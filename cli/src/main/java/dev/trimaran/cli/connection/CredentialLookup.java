package dev.trimaran.cli.connection;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.cluster.LocalCredentials;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Credentials.Identity;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.Transport;
import dev.trimaran.client.failure.TrimaranException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the credentials for one system. The sources are the options, the endpoint URL, the
 * environment and the directory of a local cluster.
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

  /** Returns the credentials for addresses that were read from a cluster directory. */
  public Credentials forCluster(Path directory) {
    Credentials local = LocalCluster.credentials(directory, service);
    return PaddedPassword.resolve(
        service, combine(Endpoints.of(List.of()), Optional.of(local)), () -> addresses(directory));
  }

  /**
   * Returns the credentials for addresses that the user specified, or for the default address.
   *
   * @param directory the value of {@code --dir}, or null
   */
  public Credentials forEndpoints(Endpoints endpoints, @Nullable Path directory) {
    Path cluster = directory == null ? LocalCluster.DEFAULT_DIRECTORY : directory;
    Credentials found =
        isSecureCluster(endpoints, cluster)
            ? combine(endpoints, Optional.of(LocalCluster.credentials(cluster, service)))
            : combine(endpoints, Optional.empty());
    return PaddedPassword.resolve(service, found, endpoints::addresses);
  }

  /**
   * Returns whether the user has selected nodes of a running secure cluster and left the TLS
   * settings to the CLI. The ports of a stopped cluster may belong to any other server.
   */
  private boolean isSecureCluster(Endpoints endpoints, Path cluster) {
    boolean hasOwnSettings =
        tls.isGiven()
            || endpoints.identity().isPresent()
            || endpoints.transport().filter(t -> !(t instanceof Transport.DefaultTls)).isPresent();
    if (hasOwnSettings || LocalCredentials.in(cluster).isEmpty()) {
      return false;
    }
    List<String> own = addresses(cluster);
    return endpoints.addresses().stream()
            .map(address -> address.replaceFirst("^localhost:", "127.0.0.1:"))
            .allMatch(address -> address.startsWith("127.0.0.1:") && own.contains(address))
        && !LocalCluster.running(cluster).get().isEmpty();
  }

  private List<String> addresses(Path cluster) {
    return switch (service) {
      case KV -> LocalCluster.endpoints(cluster);
      case CACHE -> LocalCluster.cacheEndpoints(cluster);
      case EVENTS -> LocalCluster.eventsEndpoints(cluster);
    };
  }

  private Credentials combine(Endpoints url, Optional<Credentials> local) {
    Credentials found = local.orElse(Credentials.NONE);
    Credentials connection = Credentials.of(transport(url, local));
    if (connection.usesTls()) {
      // The variables describe a remote cluster, so they do not apply to a local cluster's CA.
      boolean usesVariables = !found.usesTls();
      Optional<Identity> identity =
          tls.identity()
              .or(url::identity)
              .or(() -> usesVariables ? identityFromVariables() : found.identity());
      Optional<Path> revoked =
          Optional.ofNullable(tls.revocationList)
              .or(() -> usesVariables ? file(CRL_VARIABLE) : found.revocationList());
      connection = new Credentials(connection.transport(), identity, revoked, "", "");
    }
    return withLogin(connection, url, found);
  }

  private Transport transport(Endpoints url, Optional<Credentials> local) {
    if (tls.authority != null) {
      return new Transport.CustomTls(tls.authority);
    }
    Transport known =
        url.transport()
            .filter(requested -> !(requested instanceof Transport.DefaultTls))
            .or(() -> local.map(Credentials::transport))
            .or(() -> service == Service.EVENTS ? trusting(EVENTS_CA_VARIABLE) : Optional.empty())
            .orElseGet(Transport.Plaintext::new);
    return known instanceof Transport.Plaintext && (tls.isGiven() || url.isEncrypted())
        ? trusting(CA_VARIABLE).orElseGet(Transport.DefaultTls::new)
        : known;
  }

  private Optional<Transport> trusting(String variable) {
    return file(variable).map(Transport.CustomTls::new);
  }

  private Optional<Identity> identityFromVariables() {
    return TlsOptions.identity(
        file(CERTIFICATE_VARIABLE).orElse(null),
        file(KEY_VARIABLE).orElse(null),
        "$" + CERTIFICATE_VARIABLE + " and $" + KEY_VARIABLE);
  }

  private Optional<Path> file(String variable) {
    return variable(variable).map(String::strip).filter(name -> !name.isEmpty()).map(Path::of);
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  private Credentials withLogin(Credentials connection, Endpoints url, Credentials local) {
    String named = login.user() == null ? url.user() : login.user();
    String user = named.isEmpty() ? local.user() : named;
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
    boolean usesLocalPassword = local.hasLogin() && user.equals(local.user());
    Optional<String> password =
        login
            .passwordFromFile()
            .or(() -> usesUrlPassword ? Optional.of(url.password()) : Optional.empty())
            .or(() -> variable(service.passwordVariable()))
            .or(() -> usesLocalPassword ? Optional.of(local.password()) : Optional.empty());
    if (password.isEmpty() && !user.isEmpty()) {
      throw TrimaranException.invalid(
          "NO_PASSWORD",
          "the user " + user + " needs a password",
          "set " + service.passwordVariable() + ", or pass " + login.fileOption() + " FILE");
    }
    return connection.withLogin(user, password.orElse(""));
  }

  /** Returns the advice for a request that the server denied. */
  public String deniedHint(Credentials used) {
    String password = service.passwordVariable() + " or " + login.fileOption();
    if (used.hasLogin()) {
      String user = used.user().isEmpty() ? "the default user" : "the user " + used.user();
      return "check the password (" + password + ") and the permissions of " + user;
    }
    return service == Service.CACHE
        ? "provide the password in " + password
        : "specify a user with " + login.userOption() + " and provide the password in " + password;
  }
}
