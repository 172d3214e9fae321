package dev.trimaran.cli.cache;

import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.Selection;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.operations.connection.cache.CacheConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for connecting to the cache; see {@link Selection}. */
public final class CacheOptions {

  @Option(
      names = {"--endpoint", "--endpoints"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the cache, separated by commas (default: $TRIMARAN_CACHE_ENDPOINT if set,"
              + " otherwise the cluster in --dir, otherwise 127.0.0.1:6379).")
  @Nullable String endpoint;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to connect to (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = {"-n", "--database"},
      paramLabel = "N",
      description = "Number of the Redis database to use (default: 0).")
  @Nullable Integer database;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User to authenticate as (default: the default user).")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the user's password (default: the password in"
              + " $TRIMARAN_CACHE_PASSWORD).")
  @Nullable Path passwordFile;

  @Mixin final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Timeout for each request, in seconds (default: 5).")
  Duration timeout = Duration.ofSeconds(5);

  private List<String> fallbacks = List.of();

  private @Nullable Selection selection;

  private Selection selection() {
    if (selection == null) {
      selection =
          new Selection(
              Service.CACHE,
              endpoint == null ? null : List.of(endpoint),
              directory,
              () -> new CredentialLookup(Service.CACHE, tls, Login.of(user, passwordFile)),
              timeout);
    }
    return selection;
  }

  /** Returns the directory of the local cluster that the addresses come from, if any. */
  public Optional<Path> localDirectory() {
    return selection().localDirectory();
  }

  /**
   * Sets the addresses of fallback nodes in the same cluster. They are tried only if none of the
   * configured nodes accepts a connection.
   */
  public void fallBackTo(List<String> others) {
    fallbacks = others;
  }

  /** Returns the database that an option or the endpoint's URL selects. */
  public Optional<Integer> selectedDatabase() {
    return Optional.ofNullable(database).or(selection()::database);
  }

  /** Returns the connection that the options describe. */
  public CacheConnection connect() {
    ServiceConfig config = selection().config();
    List<String> all =
        Stream.concat(config.addresses().stream(), fallbacks.stream()).distinct().toList();
    return new CacheConnection(config.withAddresses(all), selectedDatabase().orElse(0));
  }
}
