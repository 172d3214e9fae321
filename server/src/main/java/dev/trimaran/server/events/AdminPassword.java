package dev.trimaran.server.events;

import dev.trimaran.events.node.access.Access;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the configured passwords of {@code admin} and {@code ops} in the log, and warns if the
 * default password is still in use. If several nodes are configured with different passwords, the
 * password that is written first takes effect.
 */
final class AdminPassword {

  private static final Logger LOG = LoggerFactory.getLogger(AdminPassword.class);
  private static final long RETRY_MS = 1_000;

  private final Access access;
  private final ServerConfig.Events config;

  /**
   * Supplies a future that completes when this node has applied all committed entries or has
   * stopped.
   */
  private final Supplier<CompletableFuture<Void>> ready;

  private final Supplier<Boolean> stopped;

  AdminPassword(
      Access access,
      ServerConfig.Events config,
      Supplier<CompletableFuture<Void>> ready,
      Supplier<Boolean> stopped) {
    this.access = access;
    this.config = config;
    this.ready = ready;
    this.stopped = stopped;
  }

  /** Returns the configured passwords by login. */
  static Map<String, String> configured(ServerConfig.Events config) {
    Map<String, String> passwords = new HashMap<>();
    config.adminPassword().ifPresent(secret -> passwords.put("admin", secret.value()));
    config.opsPassword().ifPresent(secret -> passwords.put("ops", secret.value()));
    return passwords;
  }

  /** Schedules the password check to run once the store is ready. */
  void start() {
    if (!configured(config).isEmpty() || config.requiresPasswordChange()) {
      var _ = ready.get().thenRunAsync(this::check, task -> Thread.ofVirtual().start(task));
    }
  }

  private void check() {
    if (stopped.get()) {
      return;
    }
    try {
      access.replaceDefaultPasswords();
      for (String login : access.usersWithOtherPassword()) {
        LOG.warn(
            "events.{}-password has no effect, because the event store has stored another password"
                + " for that user. Remove the setting, or change the stored password with"
                + " trimaran stream user password",
            login);
      }
      if (config.requiresPasswordChange() && access.hasDefaultPassword()) {
        LOG.warn(
            "the event store listens on {} but accepts only local clients, because the admin user"
                + " still has the default password; change the password, or start a node with"
                + " --events-admin-password-file",
            config.listen());
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("could not check or set the admin password, and will retry: {}", e.getMessage());
      CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS).execute(this::start);
    }
  }
}
