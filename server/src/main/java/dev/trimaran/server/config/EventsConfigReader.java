package dev.trimaran.server.config;

import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.vault.MasterKeys;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code events} section of the settings. */
final class EventsConfigReader {

  private final ResolvedSettings settings;
  private final SettingParser parser;

  EventsConfigReader(ResolvedSettings settings, SettingParser parser) {
    this.settings = settings;
    this.parser = parser;
  }

  ServerConfig.Events read(Optional<TlsConfig> tls) {
    HostPort listen = parser.singleAddress(Setting.EVENTS_LISTEN);
    // A port that also accepts clear text stops no attacker, so it counts as having no TLS.
    boolean encrypted = tls.filter(each -> !each.isOptional()).isPresent();
    boolean authentication =
        switch (parser.oneOf(Setting.EVENTS_AUTHENTICATION, Set.of("auto", "on", "off"))) {
          case "on" -> true;
          case "off" -> false;
          default -> encrypted;
        };
    checkBind(
        listen, encrypted, authentication || tls.filter(TlsConfig::authenticates).isPresent());
    return new ServerConfig.Events(
        listen,
        settings.text(Setting.EVENTS_ADVERTISE).isEmpty()
            ? listen
            : parser.singleAddress(Setting.EVENTS_ADVERTISE),
        authentication,
        limits(),
        masterKeys(),
        password(Setting.EVENTS_ADMIN_PASSWORD, Setting.EVENTS_ADMIN_PASSWORD_FILE),
        password(Setting.EVENTS_OPS_PASSWORD, Setting.EVENTS_OPS_PASSWORD_FILE),
        authentication && !listen.isLoopback());
  }

  private Optional<MasterKeys> masterKeys() {
    List<String> lines =
        parser.secret(Setting.EVENTS_MASTER_KEY, Setting.EVENTS_MASTER_KEY_FILE, ",");
    try {
      return lines.isEmpty() ? Optional.empty() : Optional.of(MasterKeys.parse(lines));
    } catch (IllegalArgumentException e) {
      String file = settings.text(Setting.EVENTS_MASTER_KEY_FILE);
      throw new ConfigException(
          file.isEmpty()
              ? settings.sourceName(Setting.EVENTS_MASTER_KEY)
                  + " does not contain a valid master key: "
                  + e.getMessage()
              : settings.sourceName(Setting.EVENTS_MASTER_KEY_FILE)
                  + " is "
                  + file
                  + ", which does not contain a valid master key: "
                  + e.getMessage());
    }
  }

  private Optional<ServerConfig.Secret> password(Setting given, Setting file) {
    Optional<String> password = parser.password(given, file);
    if (password.filter("changeit"::equals).isPresent()) {
      throw new ConfigException(
          settings.sourceName(settings.isGiven(file) ? file : given)
              + " contains the default password; choose a password of your own");
    }
    return password.map(ServerConfig.Secret::new);
  }

  /** Reads the maximum sizes of an event and of an append. Each must fit into one log segment. */
  private EventLimits limits() {
    EventLimits max = EventLimits.DEFAULTS;
    int append = bytes(Setting.EVENTS_MAX_APPEND_BYTES, max.appendBytes());
    int event = bytes(Setting.EVENTS_MAX_EVENT_BYTES, append);
    return new EventLimits(
        event,
        append,
        max.appendEvents(),
        max.streamNameBytes(),
        max.tags(),
        max.deduplicationEvents());
  }

  private int bytes(Setting setting, int max) {
    long bytes = parser.bytes(setting);
    if (bytes < 1 || bytes > max) {
      throw settings.invalid(setting, "it must be between 1 and " + max + " bytes");
    }
    return (int) bytes;
  }

  private void checkBind(HostPort address, boolean encrypted, boolean authentication) {
    if (!parser.allowsInsecureBind() && !(encrypted && authentication) && !address.isLoopback()) {
      throw settings.error(
          "%s is %s, which other machines can reach %s; %s",
          Setting.EVENTS_LISTEN,
          address,
          encrypted ? "without a password" : "without TLS",
          "set --events-tls-cert and --events-tls-key and enable authentication, listen on"
              + " 127.0.0.1, or pass --insecure-bind if the network is trusted");
    }
  }
}
