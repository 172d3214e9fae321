package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimaran.cli.ProcessCluster.Port;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.testsupport.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ReadStreamOptions;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Third-party clients and the CLI against one cluster of {@code up --secure}. Two members and a
 * cache-only node have every kind of port and connection. {@link SecureLifecycleIT} has the tests
 * that restart nodes.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecureClusterIT {

  private static final CertificateAuthority FOREIGN = CertificateAuthority.create("foreign CA");

  @TempDir private static Path temporary;
  private static ProcessCluster cluster;
  private static String summary;

  @BeforeAll
  static void start() throws Exception {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
    cluster.create("up --secure --nodes 2 --cache-shards 256");
    summary = cluster.transcript.toString();
    cluster.run("ring add --timeout 120");
    cluster.up("");
    for (String line : List.of("client app", "client retired", "node scrapped 127.0.0.1")) {
      cert(line);
    }
    for (Port port : Port.values()) {
      assertThat(PortProbe.of(cluster, port).accepts(toRevoke(port))).as("%s", port).isTrue();
    }
    // The nodes reload the revocation lists while the first tests run.
    cert("revoke retired");
    cert("revoke scrapped");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void cert(String line) {
    Invocation.of("cert " + line + " --dir " + cluster.directory + "/certs").success();
  }

  private static Credential credential(String name) throws IOException {
    Credential.Paths paths = cluster.certificates().credential(name);
    return Credential.read(paths.certificate(), paths.key());
  }

  private static Credential toRevoke(Port port) throws IOException {
    return credential(port.isBetweenNodes() ? "scrapped-peer" : "retired");
  }

  /** Returns the line of the summary that contains the text. */
  private static String printed(String text) {
    return summary.lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
  }

  /** Skips a test outside CI if its client is not installed. */
  private static void requireProgram(String name) throws Exception {
    assumeTrue(
        System.getenv("CI") != null || cluster.shell("command -v " + name).exit() == 0,
        name + " is not installed");
  }

  @Test
  @Order(1)
  void theCliFindsItsCredentials() {
    cluster.run("kv put hello world");
    assertThat(cluster.run("kv get hello")).contains("world");
    cluster.run("cache set greeting hi");
    assertThat(cluster.run("cache get greeting")).contains("hi");
    cluster.run("stream append order-1 OrderPlaced {}");
    assertThat(cluster.run("stream read order-1")).contains("OrderPlaced");
    assertThat(cluster.run("status")).contains(cluster.addresses(Port.CLIENT));
    for (String line : List.of("ps", "member list", "ring show")) {
      assertThat(cluster.run(line)).contains("n1", "n2");
    }
  }

  @Test
  @Order(2)
  void thePrintedEtcdctlCommandWorks() throws Exception {
    requireProgram("etcdctl");
    assertThat(cluster.shell(printed("etcdctl")).out()).contains("world");

    String app =
        "etcdctl --endpoints https://%s %s get hello"
            .formatted(cluster.address(Port.CLIENT), cluster.tlsOptions("app"));
    assertThat(cluster.shell(app).out()).contains("permission denied");
    String root = "ETCDCTL_USER=root:$(cat " + cluster.files().file(Password.KV) + ") ";
    assertThat(cluster.shell(root + app).out()).contains("world");
    assertThat(cluster.shell("ETCDCTL_USER=root:wrong " + app).out())
        .contains("authentication failed");
  }

  @Test
  @Order(2)
  void thePrintedRedisCliCommandWorks() throws Exception {
    requireProgram("redis-cli");
    String line = printed("redis-cli");
    assertThat(cluster.shell(line).out()).isEqualTo("OK\n");
    assertThat(cluster.shell(line.substring(line.indexOf("redis-cli"))).out()).contains("NOAUTH");
  }

  @Test
  @Order(2)
  void jetcdAuthenticatesWithACertificateOrAPassword() throws Exception {
    ByteSequence key = ByteSequence.from("jetcd", UTF_8);
    try (Client client = jetcd("root").build()) {
      client.getKVClient().put(key, key).get();
    }
    ByteSequence password = ByteSequence.from(cluster.password(Password.KV), UTF_8);
    try (Client client =
        jetcd("app").user(ByteSequence.from("root", UTF_8)).password(password).build()) {
      assertThat(client.getKVClient().get(key).get().getCount()).isEqualTo(1);
    }
    try (Client client = jetcd("app").build()) {
      assertThatThrownBy(() -> client.getKVClient().get(key).get())
          .hasMessageContaining("permission denied");
    }
  }

  private static ClientBuilder jetcd(String certificate) throws IOException {
    Credential.Paths own = cluster.certificates().credential(certificate);
    return Client.builder()
        .endpoints("https://" + cluster.address(Port.CLIENT))
        .sslContext(tls ->
            tls.trustManager(cluster.files().authority().toFile())
                .keyManager(own.certificate().toFile(), own.key().toFile()));
  }

  @Test
  @Order(2)
  void lettuceWorksOnBothCachePorts() {
    LocalCredentials files = cluster.files();
    SslOptions tls =
        SslOptions.builder()
            .trustManager(files.authority().toFile())
            .keyManager(files.certificate().toFile(), files.key().toFile(), null)
            .build();
    String login = "rediss://" + cluster.password(Password.CACHE) + "@";
    try (RedisClient client = RedisClient.create()) {
      client.setOptions(ClientOptions.builder().sslOptions(tls).build());
      var commands = client.connect(RedisURI.create(login + cluster.address(Port.CACHE))).sync();
      for (int i = 0; i < 20; i++) {
        assertThat(commands.set("key-" + i, "value-" + i)).isEqualTo("OK");
      }
      for (Port port : List.of(Port.CACHE, Port.CACHE_CLUSTER)) {
        RedisURI anonymous = RedisURI.create("rediss://" + cluster.address(port));
        assertThatThrownBy(() -> client.connect(anonymous).sync().get("key-0"))
            .hasStackTraceContaining("NOAUTH");
      }
    }
    try (var client = RedisClusterClient.create(login + cluster.address(Port.CACHE_CLUSTER))) {
      client.setOptions(ClusterClientOptions.builder().sslOptions(tls).build());
      var commands = client.connect().sync();
      for (int i = 0; i < 20; i++) {
        assertThat(commands.get("key-" + i)).isEqualTo("value-" + i);
      }
      assertThat(client.getPartitions()).hasSize(3);
    }
  }

  @Test
  @Order(2)
  void theKurrentClientWorksWithThePrintedUrl() throws Exception {
    String url = cluster.shell(printed("KURRENTDB_URL") + "; printf %s \"$KURRENTDB_URL\"").out();
    // Node.js rejects an IP address as the name of a TLS server.
    assertThat(url).contains("@localhost:").doesNotContain("127.0.0.1");
    KurrentDBClient client = KurrentDBClient.create(KurrentDBConnectionString.parseOrThrow(url));
    KurrentDBClient anonymous =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow(url.replaceAll("//.*@", "//")));
    try {
      client
          .appendToStream("java", EventData.builderAsJson("Seen", "{}".getBytes(UTF_8)).build())
          .get();
      assertThat(client.readStream("java", ReadStreamOptions.get()).get().getEvents()).hasSize(1);
      assertThatThrownBy(() -> anonymous.readStream("java", ReadStreamOptions.get()).get())
          .hasMessageMatching("(?s).*(UNAUTHENTICATED|PERMISSION_DENIED).*");
    } finally {
      client.shutdown().get();
      anonymous.shutdown().get();
    }
  }

  @Test
  @Order(2)
  void eachHttpPortRequiresItsOwnCredentials() throws Exception {
    requireProgram("curl");
    String root = cluster.tlsOptions("root");
    String app = cluster.tlsOptions("app");
    assertThat(cluster.curl(Port.EVENTS, "/gossip", root))
        .contains("\"httpEndPointIp\":\"localhost\"")
        .doesNotContain("\"httpEndPointIp\":\"127.0.0.1\"");
    String range = " -d '{\"key\": \"aGVsbG8=\"}'";
    assertThat(cluster.curl(Port.CLIENT, "/v3/kv/range", root + range)).contains("d29ybGQ=");
    assertThat(cluster.curl(Port.CLIENT, "/v3/kv/range", app + range)).endsWith(" 403");
    for (Port port : List.of(Port.CLIENT, Port.METRICS)) {
      assertThat(cluster.curl(port, "/metrics", app)).contains("trimaran_tls_").endsWith(" 200");
    }

    assertThat(cluster.curl(Port.DASHBOARD, "/api/trace", root)).endsWith(" 401");
    assertThat(cluster.curl(Port.DASHBOARD, "/", app + login("", Password.DASHBOARD)))
        .endsWith(" 200");

    for (String path :
        List.of("data/keys?prefix=h", "data/entry?key=greeting", "ring", "data/streams")) {
      assertThat(
              cluster.curl(
                  Port.DASHBOARD, "'/api/" + path + "'", app + login("", Password.DASHBOARD)))
          .as(path)
          .endsWith(" 200");
    }

    for (String wrong : List.of("", " -u admin:changeit", " -u ops:changeit")) {
      assertThat(cluster.curl(Port.EVENTS, "/stats", root + wrong)).as(wrong).endsWith(" 401");
    }
    assertThat(cluster.curl(Port.EVENTS, "/stats", app + login("ops", Password.EVENTS_OPS)))
        .endsWith(" 200");
  }

  private static String login(String user, Password password) {
    return " -u " + user + ":$(cat " + cluster.files().file(password) + ")";
  }

  @Order(3)
  @ParameterizedTest
  @EnumSource(Port.class)
  void aClientWithoutCredentialsIsRejected(Port port) throws Exception {
    PortProbe probe = PortProbe.of(cluster, port);
    assertThat(probe.accepts(null)).isFalse();
    assertThat(probe.rejection(null)).containsPattern("alert: (certificate_required|bad_cert)");
    assertThat(probe.replyInClearText()).doesNotContain("200 OK", "401", "PONG", "NOAUTH");
  }

  @Order(3)
  @ParameterizedTest
  @EnumSource(Port.class)
  void aForeignCertificateIsRejected(Port port) throws Exception {
    PortProbe probe = PortProbe.of(cluster, port);
    // Client ports do not trust the peer CA, and peer ports do not trust the client CA.
    Credential ofOtherPorts = credential(port.isBetweenNodes() ? "n1" : "n1-peer");
    Credential foreign = FOREIGN.issue(CertificateRequest.node("root", "127.0.0.1"));
    for (Credential each : List.of(foreign, ofOtherPorts)) {
      assertThat(probe.accepts(each)).isFalse();
      assertThat(probe.rejection(each)).containsPattern("alert: (unknown_ca|certificate_unknown)");
    }
  }

  @Order(4)
  @ParameterizedTest
  @EnumSource(Port.class)
  void aRevokedCertificateIsRejected(Port port) throws Exception {
    PortProbe probe = PortProbe.of(cluster, port);
    Credential revoked = toRevoke(port);
    Await.until("the node reloads its revocation list", () -> !probe.accepts(revoked));
    assertThat(probe.rejection(revoked)).containsPattern("alert: certificate_(revoked|unknown)");
    Path log = cluster.directory.resolve(port == Port.METRICS ? "n3" : "n1").resolve("server.log");
    Await.asserted(() -> assertThat(log).content().contains("was revoked"));
    assertThat(probe.accepts(credential(port.isBetweenNodes() ? "n1-peer" : "app"))).isTrue();
  }

  @Test
  @Order(5)
  void onlyTheOwnerCanReadTheSecrets() throws IOException {
    assertThat(secretFiles()).hasSizeGreaterThan(Password.values().length);
    for (Path file : secretFiles()) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .as("%s", file)
          .isEqualTo("rw-------");
    }
  }

  @Test
  @Order(5)
  void noSecretIsInALogTraceArgumentDataFileOrBackup() throws Exception {
    requireProgram("curl");
    cluster.run("backup --cache --to " + temporary.resolve("backup"));
    String options = cluster.tlsOptions("app") + login("", Password.DASHBOARD);
    // The dashboard collects the nodes' traces only while a feed is open.
    String trace =
        Await.value(
            "the trace covers both members",
            () -> {
              cluster.curl(Port.DASHBOARD, "/api/feed", options + " --max-time 2");
              return Optional.of(cluster.curl(Port.DASHBOARD, "/api/trace", options))
                  .filter(text -> text.contains("n1") && text.contains("n2"));
            });
    assertThat(trace).endsWith(" 200");
    assertNoSecret("the trace", trace);
    assertNoSecret("the output of the commands", cluster.transcript.toString());
    for (long pid : cluster.processIds()) {
      String arguments = Files.readString(Path.of("/proc/" + pid + "/cmdline"));
      assertThat(arguments).contains("--tls-key");
      assertNoSecret("the arguments of a node", arguments);
    }
    for (String name : List.of("backup", "cluster/n1", "cluster/n2", "cluster/n3")) {
      for (Path file : filesUnder(temporary.resolve(name))) {
        assertNoSecret(file.toString(), Files.readString(file, ISO_8859_1));
      }
    }
  }

  /** Asserts that the text contains no password and no distinctive line of a private key. */
  private static void assertNoSecret(String place, String text) throws IOException {
    for (Path file : secretFiles()) {
      List<String> lines = Files.readAllLines(file);
      String secret = lines.get(lines.size() == 1 ? 0 : 1);
      assertThat(text.contains(secret)).as("%s contains %s", place, file).isFalse();
    }
  }

  private static List<Path> secretFiles() throws IOException {
    List<Path> files = new ArrayList<>(filesUnder(cluster.directory.resolve("passwords")));
    files.add(cluster.directory.resolve("cache-secret"));
    filesUnder(cluster.directory.resolve("certs")).stream()
        .filter(file -> file.toString().endsWith(".key"))
        .forEach(files::add);
    return files;
  }

  private static List<Path> filesUnder(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> found = files.filter(Files::isRegularFile).toList();
      assertThat(found).as("the files in %s", directory).isNotEmpty();
      return found;
    }
  }
}
