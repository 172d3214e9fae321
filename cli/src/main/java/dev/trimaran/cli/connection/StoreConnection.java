package dev.trimaran.cli.connection;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.connection.kv.KvConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the key-value store; see {@link Selection}. Subclasses declare the
 * login options.
 */
public abstract class StoreConnection {

  @Option(
      names = {"--endpoints", "--endpoint"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the key-value store, separated by commas (default: $TRIMARAN_ENDPOINTS if"
              + " set, otherwise the cluster in --dir, otherwise 127.0.0.1:2379).")
  @Nullable List<String> endpoints;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to connect to (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Timeout for each request, in seconds (default: 5).")
  Duration timeout = Duration.ofSeconds(5);

  @Mixin TlsOptions tls = new TlsOptions();

  private @Nullable Selection selection;

  /** Returns the login options that apply to the key-value store. */
  protected abstract Login login();

  /** Returns the system whose environment variables supply the credentials. */
  protected Service loginService() {
    return Service.KV;
  }

  TlsOptions storeTls() {
    return tls;
  }

  public Selection selection() {
    if (selection == null) {
      selection =
          new Selection(
              Service.KV,
              endpoints,
              directory,
              () -> new CredentialLookup(loginService(), storeTls(), login()),
              timeout);
    }
    return selection;
  }

  public List<String> endpoints() {
    return selection().config().addresses();
  }

  public Credentials credentials() {
    return selection().config().credentials();
  }

  public Optional<Path> localDirectory() {
    return selection().localDirectory();
  }

  public boolean hasExplicitEndpoints() {
    return selection().isExplicit();
  }

  public Duration timeout() {
    return timeout;
  }

  /** Returns the connection that the options describe. */
  public KvConnection connect() {
    return new KvConnection(selection().config());
  }
}
