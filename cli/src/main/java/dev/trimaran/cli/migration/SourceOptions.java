package dev.trimaran.cli.migration;

import static dev.trimaran.client.failure.TrimaranException.usage;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.operations.importer.model.PostgresSource;
import dev.trimaran.operations.importer.model.Source;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The options that select the server to import from. The credentials come only from the URL and
 * these options, so that the target's credentials are never sent to the source.
 */
final class SourceOptions {

  private static final String URL_HINT =
      "give a URL such as redis://HOST:6379, etcd://HOST:2379, kurrentdb://HOST:2113 or"
          + " postgresql://HOST/DATABASE";

  @Parameters(
      paramLabel = "URL",
      description =
          "Address of the source. The scheme selects the system: redis://, rediss://,"
              + " valkey:// or valkeys:// for the cache; etcd://, http:// or https:// for the"
              + " key-value store; kurrentdb://, esdb:// or postgresql:// for the event store. A"
              + " KurrentDB URL uses TLS unless it has ?tls=false; its only other parameters are"
              + " tlsCaFile, userCertFile and userKeyFile. For PostgreSQL, a JDBC URL also works,"
              + " and ?schema=NAME selects the schema (default: trimaran).")
  String url = "";

  @Option(
      names = "--source-user",
      paramLabel = "NAME",
      description =
          "User to authenticate as at the source. The password is read from"
              + " $TRIMARAN_SOURCE_PASSWORD.")
  @Nullable String sourceUser;

  @Option(
      names = "--source-cacert",
      paramLabel = "FILE",
      description =
          "Connect to the source with TLS, trusting only the certificates in this PEM file.")
  @Nullable Path sourceAuthority;

  @Option(
      names = "--source-cert",
      paramLabel = "FILE",
      description =
          "Connect to the source with TLS, presenting the client certificate in this PEM file.")
  @Nullable Path sourceCertificate;

  @Option(
      names = "--source-key",
      paramLabel = "FILE",
      description = "PEM file with the private key of --source-cert.")
  @Nullable Path sourceKey;

  /**
   * Parses the URL and the source's options.
   *
   * @param password the value of {@link Source#PASSWORD_VARIABLE}, or an empty string
   */
  Source parse(String password, Duration timeout) {
    String text = url.strip();
    Service service = service(text);
    if (service == Service.KV && text.contains("@")) {
      throw usage(
          "the URL of an etcd source cannot contain a user",
          "pass the user to --source-user, and the password in " + Source.PASSWORD_VARIABLE);
    }
    Endpoints endpoints;
    try {
      endpoints = Endpoints.parse(service, text);
    } catch (TrimaranException e) {
      throw e.withHint(URL_HINT);
    }
    String user = sourceUser == null ? endpoints.credentials().user() : sourceUser;
    String secret =
        endpoints.credentials().password().isEmpty()
            ? password
            : endpoints.credentials().password();
    if (!user.isEmpty() && secret.isEmpty()) {
      throw usage("the source's user needs a password", "set " + Source.PASSWORD_VARIABLE);
    }
    if (user.isEmpty() && !secret.isEmpty() && service != Service.CACHE) {
      throw usage(
          "a password for the source is given without a user",
          "add --source-user NAME, or unset " + Source.PASSWORD_VARIABLE);
    }
    Credentials credentials = transport(endpoints.credentials()).withLogin(user, secret);
    return new Source(
        service,
        new ServiceConfig(endpoints.addresses(), credentials, timeout),
        endpoints.database());
  }

  boolean isPostgres() {
    return PostgresSource.hasScheme(url.strip());
  }

  /** Parses a PostgreSQL URL and the source's options. */
  PostgresSource parsePostgres(Map<String, String> environment, Duration timeout) {
    Map<String, String> settings = new HashMap<>();
    Stream.of(Source.PASSWORD_VARIABLE, "PGPASSWORD")
        .map(name -> environment.getOrDefault(name, ""))
        .filter(password -> !password.isEmpty())
        .findFirst()
        .ifPresent(password -> settings.put("password", password));
    if (sourceUser != null) {
      settings.put("user", sourceUser);
    }
    if (transport(Credentials.NONE).usesTls()) {
      settings.put("sslmode", "verify-full");
    }
    if (sourceAuthority != null) {
      settings.put("sslrootcert", sourceAuthority.toString());
    }
    if (sourceCertificate != null && sourceKey != null) {
      settings.put("sslcert", sourceCertificate.toString());
      settings.put("sslkey", sourceKey.toString());
    }
    return PostgresSource.parse(url.strip(), settings, timeout);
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

  private Credentials transport(Credentials inUrl) {
    if ((sourceCertificate == null) != (sourceKey == null)) {
      throw usage(
          "a client certificate and its private key must be given together",
          "specify both --source-cert and --source-key");
    }
    Credentials credentials = inUrl.withoutLogin();
    if (sourceAuthority != null) {
      credentials = credentials.withTrusted(sourceAuthority);
    }
    if (sourceCertificate != null && sourceKey != null) {
      credentials = credentials.withCertificate(sourceCertificate, sourceKey);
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
}
