package dev.trimaran.apichaos.uptime;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Three server processes with every role and a sharded cache. */
final class Servers implements AutoCloseable {
  private final ServerGroup group;
  private final ClusterLayout layout;
  private final List<Target> targets = new ArrayList<>();

  Servers(Path directory) throws IOException {
    group = ServerGroup.in(directory, "servers");
    layout = new ClusterLayout(group, 3, Set.of(Role.values()));
  }

  /** Starts the servers, and waits until they are ready. */
  void start(List<String> command, List<String> flags, boolean isSecure)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("server", "--cache-shards=256", "--bcrypt-cost=4"));
    all.addAll(flags);
    all.add(
        "--dashboard-nodes="
            + layout.founders().stream()
                .map(node -> "n" + node + "=" + layout.address(node, Port.DASHBOARD))
                .collect(Collectors.joining(",")));
    Optional<Target.Keys> keys = isSecure ? Optional.of(secure(all)) : Optional.empty();
    Program program = new Program("trimaran", command, Map.of(), Program.Flags.EVENTS).with(all);
    for (int node : layout.founders()) {
      Map<Port, Integer> ports = new EnumMap<>(Port.class);
      Stream.of(Port.values()).forEach(port -> ports.put(port, layout.port(node, port)));
      var target = new Target(ports, FreePorts.pick(), keys);
      targets.add(target);
      Program listening =
          program.with(
              "--dashboard-listen=" + target.address(Port.DASHBOARD),
              "--listen-metrics=" + Target.HOST + ":" + target.metricsPort());
      layout.server(node).start(layout.founder(node, listening));
    }
    awaitReady();
  }

  /** Adds the flags for TLS and authentication, and returns the keys of a client. */
  private Target.Keys secure(List<String> flags) throws IOException {
    Path files = group.directory();
    Path password = Files.writeString(files.resolve("password"), Target.PASSWORD);
    for (String secret :
        List.of(
            "auth-root-password",
            "cache-password",
            "cache-cluster-secret",
            "events-admin-password",
            "dashboard-password")) {
      flags.add("--" + secret + "-file=" + password);
    }
    var clients = CertificateAuthority.create("clients");
    flags.addAll(tlsFlags("tls", clients));
    flags.addAll(tlsFlags("peer-tls", CertificateAuthority.create("peers")));
    Credential.Paths own = clients.issue(CertificateRequest.client("app")).write(files, "app");
    ClientTls tls =
        ClientTls.DEFAULT
            .withTrusted(files.resolve("tls-ca.crt"))
            .withCertificate(own.certificate(), own.key());
    return new Target.Keys(tls, tls.load());
  }

  private List<String> tlsFlags(String prefix, CertificateAuthority authority) throws IOException {
    Credential.Paths files =
        authority
            .issue(CertificateRequest.node("node", Target.HOST))
            .write(group.directory(), prefix);
    Path trusted = authority.writeCertificate(group.directory().resolve(prefix + "-ca.crt"));
    return List.of(
        "--" + prefix + "-ca=" + trusted,
        "--" + prefix + "-cert=" + files.certificate(),
        "--" + prefix + "-key=" + files.key());
  }

  private void awaitReady() throws InterruptedException {
    for (Target target : targets) {
      group.await("every node is ready", Await.TIMEOUT, Duration.ofMillis(300), target::isReady);
    }
  }

  List<Target> targets() {
    return targets;
  }

  /** Returns the resources of a node, which is numbered from 1. */
  Resources resources(int node) {
    return new Resources("n" + node, layout.server(node).pid(), layout.dataDirectory(node));
  }

  /** Makes the first node the key-value store's leader, or the next node if the first one leads. */
  void transferLeadership() throws IOException, InterruptedException {
    List<String> ids = new ArrayList<>();
    String leader = "";
    for (Target target : targets) {
      try (var http = new Http(target)) {
        JsonNode status = http.call("maintenance/status", "{}");
        ids.add(status.at("/header/member_id").asString());
        leader = status.path("leader").asString();
      }
    }
    int from = ids.indexOf(leader);
    try (var http = new Http(targets.get(from))) {
      http.call(
          "maintenance/transfer-leadership",
          "{'targetID':'%s'}".formatted(ids.get(from == 0 ? 1 : 0)));
    }
  }

  /** Stops a node for so long that the others elect leaders, and take over its shards. */
  void pause(int node) throws InterruptedException {
    layout.server(node).pause();
    Await.pause(Duration.ofSeconds(5));
    layout.server(node).resume();
    awaitReady();
  }

  @Override
  public void close() {
    group.close();
  }
}
