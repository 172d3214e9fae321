package dev.trimaran.cli.migration;

import dev.trimaran.cli.connection.CredentialLookup;
import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.Selection;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.importer.model.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the cluster to import into. */
final class TargetOptions {

  @Option(
      names = {"--endpoints", "--endpoint"},
      paramLabel = "HOST:PORT",
      description =
          "Addresses of the target, separated by commas (default: the addresses that trimaran kv,"
              + " trimaran cache or trimaran stream would use).")
  @Nullable List<String> endpoints;

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster to import into (default: ./.trimaran).")
  @Nullable Path directory;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User to authenticate as at the target.")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the password of --user (default: the password in"
              + " $TRIMARAN_KV_PASSWORD, $TRIMARAN_CACHE_PASSWORD or $TRIMARAN_EVENTS_PASSWORD,"
              + " depending on the system).")
  @Nullable Path passwordFile;

  @Mixin final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "Timeout for each request to either side, in seconds (default: 30).")
  Duration timeout = Duration.ofSeconds(30);

  /** Call this method only once, because a password file may be a pipe. */
  Target select(Service service) {

    var lookup = new CredentialLookup(service, tls, Login.of(user, passwordFile));
    var selection = new Selection(service, endpoints, directory, () -> lookup, timeout);
    return service == Service.CACHE
        ? new Target(selection::config, selection.database())
        : new Target(selection.config());
  }
}
