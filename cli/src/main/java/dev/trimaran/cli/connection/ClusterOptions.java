package dev.trimaran.cli.connection;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of a subcommand that connects to several systems. The {@link TlsOptions} apply to all
 * of them. Each system has its own users, and therefore its own login options.
 */
public final class ClusterOptions extends StoreConnection {

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "Event store user to authenticate as. If the command does not connect to the event store,"
              + " this is the user of the key-value store.")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the password of --user (default: the password in"
              + " $TRIMARAN_EVENTS_PASSWORD or $TRIMARAN_KV_PASSWORD, depending on the system).")
  @Nullable Path passwordFile;

  @Option(
      names = "--kv-user",
      paramLabel = "NAME",
      description =
          "Key-value store user to authenticate as (default: the common name of the client"
              + " certificate, if any).")
  @Nullable String kvUser;

  @Option(
      names = "--kv-password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the password of --kv-user (default: the password in"
              + " $TRIMARAN_KV_PASSWORD).")
  @Nullable Path kvPasswordFile;

  @Option(
      names = "--cache-user",
      paramLabel = "NAME",
      description = "Cache user to authenticate as (default: the default user).")
  @Nullable String cacheUser;

  @Option(
      names = "--cache-password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the cache user's password (default: the password in"
              + " $TRIMARAN_CACHE_PASSWORD).")
  @Nullable Path cachePasswordFile;

  @Option(
      names = "--kv-tls-ca",
      paramLabel = "FILE",
      description = "Like --tls-ca, but only for the key-value store.")
  @Nullable Path kvAuthority;

  @Option(names = "--events-tls", description = "Like --tls, but only for the event store.")
  boolean eventsTls;

  @Option(
      names = "--events-tls-ca",
      paramLabel = "FILE",
      description = "Like --tls-ca, but only for the event store.")
  @Nullable Path eventsAuthority;

  @Option(names = "--cache-tls", description = "Like --tls, but only for the cache.")
  boolean cacheTls;

  @Option(
      names = "--cache-tls-ca",
      paramLabel = "FILE",
      description = "Like --tls-ca, but only for the cache.")
  @Nullable Path cacheAuthority;

  private boolean usesEvents = true;

  /**
   * Declares the systems that the subcommand connects to. Call this method before connecting.
   *
   * @throws TrimaranException if an option is given for another system
   */
  public void select(boolean store, boolean events, boolean cache) {
    usesEvents = events;
    rejectUnless(store, Service.KV, kvLogin().isGiven() || kvAuthority != null);
    rejectUnless(events, Service.EVENTS, eventsTls || eventsAuthority != null);
    rejectUnless(cache, Service.CACHE, hasCacheOption());
    rejectUnless(events || store && !kvLogin().isGiven(), Service.EVENTS, sharedLogin().isGiven());
  }

  /** Returns whether an option is given that applies only to the cache. */
  public boolean hasCacheOption() {
    return cacheLogin().isGiven() || cacheTls || cacheAuthority != null;
  }

  private static void rejectUnless(boolean isUsed, Service service, boolean hasOption) {
    if (hasOption && !isUsed) {
      throw TrimaranException.usage(
          "an option for the " + service.title() + " is given, but this command does not use it",
          "remove the option, or include the " + service.title() + "; see --help");
    }
  }

  @Override
  protected Login login() {
    return usesEvents || kvLogin().isGiven() ? kvLogin() : sharedLogin();
  }

  @Override
  TlsOptions storeTls() {
    return tls.with(false, kvAuthority);
  }

  /** Returns whether {@code --endpoints} is given without {@code --dir}. */
  public boolean hasOnlyEndpointsOption() {
    return endpoints != null && directory == null;
  }

  /** Selects the event store at the given addresses, or at its default addresses. */
  public Selection events(@Nullable List<String> addresses) {
    var lookup =
        new CredentialLookup(Service.EVENTS, tls.with(eventsTls, eventsAuthority), sharedLogin());
    return new Selection(Service.EVENTS, addresses, directory, () -> lookup, timeout);
  }

  /** Selects the cache at the given addresses, or at its default addresses. */
  public Selection cache(@Nullable List<String> addresses) {
    var lookup =
        new CredentialLookup(Service.CACHE, tls.with(cacheTls, cacheAuthority), cacheLogin());
    return new Selection(Service.CACHE, addresses, directory, () -> lookup, timeout);
  }

  private Login sharedLogin() {
    return Login.of(user, passwordFile);
  }

  private Login kvLogin() {
    return new Login(kvUser, kvPasswordFile, "--kv-");
  }

  private Login cacheLogin() {
    return new Login(cacheUser, cachePasswordFile, "--cache-");
  }
}
