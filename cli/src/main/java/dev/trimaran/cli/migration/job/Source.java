package dev.trimaran.cli.migration.job;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.TransportErrors;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The server to import from. The credentials come only from the URL and the source's own options,
 * so that the target's credentials are never sent to the source.
 *
 * @param service the Trimaran service that corresponds to the source's system
 * @param addresses the {@code host:port} of each node in the URL; never empty
 * @param database the database number in the path of a Redis URL, if any
 */
public record Source(
    Service service, List<String> addresses, Credentials credentials, Optional<Integer> database) {

  static final String PASSWORD_VARIABLE = "TRIMARAN_SOURCE_PASSWORD";

  private static final String URL_HINT =
      "give a URL such as redis://HOST:6379, etcd://HOST:2379 or kurrentdb://HOST:2113";

  /**
   * Parses the URL and the source's options.
   *
   * @param password the value of {@link #PASSWORD_VARIABLE}, or an empty string
   */
  static Source of(ImportOptions options, String password) {
    String text = options.url.strip();
    Service service = service(text);
    if (service == Service.KV && text.contains("@")) {
      throw usage(
          "the URL of an etcd source cannot contain a user",
          "pass the user to --source-user, and the password in " + PASSWORD_VARIABLE);
    }
    Endpoints url;
    try {
      url = Endpoints.parse(service, text);
    } catch (TrimaranException e) {
      throw e.withHint(URL_HINT);
    }
    String user = options.sourceUser == null ? url.credentials().user() : options.sourceUser;
    String secret =
        url.credentials().password().isEmpty() ? password : url.credentials().password();
    if (!user.isEmpty() && secret.isEmpty()) {
      throw usage("the source's user needs a password", "set " + PASSWORD_VARIABLE);
    }
    if (user.isEmpty() && !secret.isEmpty() && service != Service.CACHE) {
      throw usage(
          "a password for the source is given without a user",
          "add --source-user NAME, or unset " + PASSWORD_VARIABLE);
    }
    Credentials credentials = transport(options, url).withLogin(user, secret);
    return new Source(service, url.addresses(), credentials, url.database());
  }

  private static Service service(String url) {
    int end = url.indexOf("://");
    if (end < 0) {
      throw usage("the source must be a URL, because its scheme selects the system", URL_HINT);
    }
    String scheme = url.substring(0, end).toLowerCase(Locale.ROOT);
    // The key-value store comes first, so http:// and https:// select etcd.
    return Stream.of(Service.values())
        .filter(service -> service.hasScheme(scheme))
        .findFirst()
        .orElseThrow(
            () -> usage("cannot import from a URL with the scheme '" + scheme + "'", URL_HINT));
  }

  private static Credentials transport(ImportOptions options, Endpoints url) {
    if ((options.sourceCertificate == null) != (options.sourceKey == null)) {
      throw usage(
          "a client certificate and its private key must be given together",
          "specify both --source-cert and --source-key");
    }
    Credentials credentials = url.credentials().withoutLogin();
    if (options.sourceAuthority != null) {
      credentials = credentials.withTrusted(options.sourceAuthority);
    }
    if (options.sourceCertificate != null && options.sourceKey != null) {
      credentials = credentials.withCertificate(options.sourceCertificate, options.sourceKey);
    }
    if (credentials.usesTls()) {
      try {
        ClientConfigs.sslContext(credentials);
      } catch (TrimaranException e) {
        throw e.withHint("check the PEM files of --source-cacert, --source-cert and --source-key");
      }
    }
    return credentials;
  }

  private static TrimaranException usage(String message, String hint) {
    return TrimaranException.usage(message, hint);
  }

  /** Returns the error for a failed connection to the source, with a diagnosis of TLS problems. */
  public TrimaranException unreachable(Throwable failure) {
    return TransportErrors.of(addresses, credentials, failure)
        .map(e -> e.reword("cannot connect to the source: " + e.message(), tlsHint(e)))
        .orElseGet(() ->
            TrimaranException.unreachable(
                "cannot reach the source at " + this + ": " + Failures.reason(failure),
                "check that the source is running, and check the scheme, host and port in the URL"));
  }

  /** Replaces the advice of {@link TransportErrors}, which names the options of the target. */
  private String tlsHint(TrimaranException error) {
    return switch (error.code()) {
      case "TLS_REQUIRED", "UNTRUSTED" -> "pass the source's CA certificate to --source-cacert";
      case "CLIENT_CERTIFICATE" ->
          "pass a client certificate that the source accepts to --source-cert and --source-key";
      case "NO_TLS", "TLS" ->
          "check the port; for a source without TLS, omit --source-cacert and --source-cert, and "
              + switch (service) {
                case KV -> "use etcd://";
                case CACHE -> "use redis://";
                case EVENTS -> "add ?tls=false to the URL";
              };
      default -> error.hint();
    };
  }

  /** Returns the error for a login or a request that the source denied. */
  public TrimaranException denied(String reason) {
    return TrimaranException.denied(
        "DENIED",
        "the source at " + this + " denied access: " + reason,
        credentials.hasLogin()
            ? "check the user, the password (" + PASSWORD_VARIABLE + ") and the user's permissions"
            : "specify a user with --source-user and provide the password in " + PASSWORD_VARIABLE);
  }

  /** Returns the addresses without the credentials. */
  @Override
  public String toString() {
    return String.join(",", addresses);
  }
}
