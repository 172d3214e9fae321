package dev.trimaran.server.config;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads the settings for the dashboard, tracing and fault injection. */
final class InspectionConfigReader {

  private static final long MIN_TRACE_BYTES = 128 << 10;
  private static final long MAX_TRACE_BYTES = 1 << 30;

  private final ResolvedSettings settings;
  private final SettingParser parser;

  InspectionConfigReader(ResolvedSettings settings, SettingParser parser) {
    this.settings = settings;
    this.parser = parser;
  }

  ServerConfig.Inspection read(Optional<TlsConfig> tls) {
    long traceBytes = parser.bytes(Setting.TRACE_BYTES);
    if (traceBytes != 0 && (traceBytes < MIN_TRACE_BYTES || traceBytes > MAX_TRACE_BYTES)) {
      throw settings.invalid(
          Setting.TRACE_BYTES, "it must be between 128kb and 1gb, or 0 to disable tracing");
    }
    Optional<ServerConfig.Dashboard> dashboard = dashboard(tls);
    boolean chaos = parser.isTrue(Setting.CHAOS);
    if (chaos && dashboard.isEmpty()) {
      throw settings.error(
          "%s receives its commands on the dashboard's port; set %s as well",
          Setting.CHAOS, Setting.DASHBOARD_LISTEN);
    }
    return new ServerConfig.Inspection(
        dashboard,
        traceBytes,
        parser.path(Setting.TRACE_FILE),
        chaos,
        parser.path(Setting.CHAOS_CLUSTER));
  }

  private Optional<ServerConfig.Dashboard> dashboard(Optional<TlsConfig> tls) {
    if (settings.text(Setting.DASHBOARD_LISTEN).isEmpty()) {
      return Optional.empty();
    }
    HostPort listen = parser.singleAddress(Setting.DASHBOARD_LISTEN);
    Optional<String> password =
        parser.password(Setting.DASHBOARD_PASSWORD, Setting.DASHBOARD_PASSWORD_FILE);
    boolean requiresCertificate =
        tls.filter(each -> each.isEnforcedOn(listen) && each.authenticates()).isPresent();
    if (password.isEmpty() && !requiresCertificate && !listen.isLoopback()) {
      throw settings.error(
          "%s is %s, which other machines can reach; listen on 127.0.0.1, or set %s,%s",
          Setting.DASHBOARD_LISTEN,
          listen,
          Setting.DASHBOARD_PASSWORD_FILE,
          " or require client certificates with --tls-ca");
    }
    return Optional.of(
        new ServerConfig.Dashboard(listen, nodes(), password.map(ServerConfig.Secret::new)));
  }

  private SequencedMap<String, HostPort> nodes() {
    String setting = settings.sourceName(Setting.DASHBOARD_NODES);
    SequencedMap<String, HostPort> nodes = new LinkedHashMap<>();
    String text = settings.text(Setting.DASHBOARD_NODES);
    for (String part : text.isEmpty() ? new String[0] : text.split(",")) {
      int equals = part.indexOf('=');
      if (equals <= 0) {
        throw new ConfigException(
            "%s contains '%s'; expected name=host:port for each node".formatted(setting, part));
      }
      nodes.put(
          part.substring(0, equals).strip(), HostPort.parse(setting, part.substring(equals + 1)));
    }
    return nodes;
  }
}
