package dev.trimaran.apichaos.uptime;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The ports of one node, and the credentials for them. A target without TLS has no passwords. */
record Target(Map<Port, Integer> ports, int metricsPort, Optional<Keys> tls) {
  /** The files are loaded once, so that connections resume their TLS sessions. */
  record Keys(ClientTls files, Tls loaded) {}

  static final String HOST = "127.0.0.1";
  static final String PASSWORD = "password-of-the-uptime-test";

  /** Returns the ports of an embedded member, which follow from its client port. */
  static Target embedded(int base) {
    Map<Port, Integer> ports =
        Map.of(
            Port.CLIENT, base,
            Port.PEER, base + 1,
            Port.EVENTS, base - 266,
            Port.CACHE, base + 4000,
            Port.CACHE_CLUSTER, base + 4622,
            Port.CACHE_BUS, base + 4623,
            Port.DASHBOARD, base + 4691);
    return new Target(ports, FreePorts.pick(), Optional.empty());
  }

  boolean isSecure() {
    return tls.isPresent();
  }

  int port(Port port) {
    return Objects.requireNonNull(ports.get(port));
  }

  String address(Port port) {
    return HOST + ":" + port(port);
  }

  Credentials login(String user) {
    return tls.map(keys -> Credentials.NONE.withTls(keys.files()).withLogin(user, PASSWORD))
        .orElse(Credentials.NONE);
  }

  ServiceConfig config(Port port, String user) {
    return new ServiceConfig(List.of(address(port)), login(user), Await.TIMEOUT);
  }

  boolean isReady() throws InterruptedException {
    try (var http = new Http(this)) {
      http.get(metricsPort, "/readyz");
      http.get(port(Port.DASHBOARD), "/");
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns a Java client of this node. */
  Trimaran connect() {
    return Trimaran.builder()
        .cluster(
            new ClusterConfig(
                Map.of(
                    Service.KV, config(Port.CLIENT, "root"),
                    Service.CACHE, config(Port.CACHE, "default"),
                    Service.EVENTS, config(Port.EVENTS, "admin"))))
        .build();
  }
}
