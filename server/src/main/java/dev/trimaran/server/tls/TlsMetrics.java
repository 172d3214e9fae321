package dev.trimaran.server.tls;

import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.server.metrics.Samples;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Exports the state of each set of TLS files, and the clear-text connections of each port. */
record TlsMetrics(List<CertificateSet> sets, Map<ServerTls.Port, ListenerTls> ports) {

  MetricSnapshots collect() {
    Samples samples = new Samples("trimaran_tls_");
    Instant now = Instant.now();
    sets.forEach(set -> add(samples, set, now));
    ports.forEach((port, tls) ->
        samples.gauge(
            "clear_connections",
            "Open clear-text connections on ports that also accept TLS.",
            tls.clearConnections().get(),
            "port",
            port.label()));
    return samples.all();
  }

  private static void add(Samples samples, CertificateSet set, Instant now) {
    Tls tls = set.tls();
    String[] labels = {"certificate", set.name()};
    samples.gauge(
        "certificate_expiry_seconds",
        "Time until the node's certificate or one of its intermediate CAs expires.",
        (double) set.timeToExpiry(now).toSeconds(),
        labels);
    tls.authorities().stream()
        .map(authority -> Duration.between(now, authority.getNotAfter().toInstant()))
        .min(Comparator.naturalOrder())
        .ifPresent(left ->
            samples.gauge(
                "ca_expiry_seconds",
                "Time until the first of the trusted CAs expires.",
                (double) left.toSeconds(),
                labels));
    samples.counter("reloads", "Reloads of changed TLS files.", (double) tls.reloads(), labels);
    samples.counter(
        "reload_failures",
        "Changes of the TLS files that could not be loaded.",
        (double) tls.failedReloads(),
        labels);
    samples.gauge(
        "reload_failing",
        "1 while the TLS files on disk are unusable and their previous content is in use.",
        tls.reloadFailure().isPresent() ? 1 : 0,
        labels);
    samples.counter(
        "handshake_failures", "Failed TLS handshakes.", (double) tls.failedHandshakes(), labels);
    samples.counter(
        "untrusted_connections_closed",
        "Open connections that were closed because their certificate had become untrusted.",
        (double) tls.closedConnections(),
        labels);
  }
}
