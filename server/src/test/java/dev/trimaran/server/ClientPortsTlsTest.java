package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import io.kurrent.dbclient.AppendToStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ReadStreamOptions;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every port for clients applies the general TLS settings in the same way. */
@Tag("slow")
class ClientPortsTlsTest {

  private enum Port {
    CLIENT("--listen-client", "/version"),
    METRICS("--listen-metrics", "/livez"),
    EVENTS("--events-listen", "/livez"),
    DASHBOARD("--dashboard-listen", "/api/members"),
    CACHE("--cache-listen", ""),
    CACHE_CLUSTER("--cache-cluster-listen", "");

    final String flag;
    final String request;

    Port(String flag, String path) {
      this.flag = flag;
      request =
          path.isEmpty() ? "PING\r\n" : "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }
  }

  private static final Set<Port> ALL = EnumSet.allOf(Port.class);
  private static final String SERVED = "HTTP/1.1 (200|204|404|503) .*|\\+PONG";

  @TempDir private Path directory = Path.of("");
  private final CertificateAuthority ca = CertificateAuthority.create("test CA");
  private final Credential alice = ca.issue(CertificateRequest.client("alice"));
  private final Credential bob = ca.issue(CertificateRequest.client("bob"));
  private final Credential revoked = ca.issue(CertificateRequest.client("revoked"));
  private final List<Integer> free = FreePorts.pick(10);
  private final Map<Port, Integer> ports = new EnumMap<>(Port.class);

  @BeforeEach
  void writeFiles() throws IOException {
    ALL.forEach(port -> ports.put(port, free.get(port.ordinal())));
    ca.writeCertificate(directory.resolve("ca.crt"));
    ca.writeRevocationList(directory.resolve("ca.crl"), revoked.certificate());
    ca.issue(CertificateRequest.node("first", "127.0.0.1")).write(directory, "node");
  }

  private List<String> tlsFlags() {
    return List.of(
        "--tls-cert=" + directory.resolve("node.crt"),
        "--tls-key=" + directory.resolve("node.key"),
        "--tls-ca=" + directory.resolve("ca.crt"),
        "--tls-crl=" + directory.resolve("ca.crl"));
  }

  private static ServerConfig read(List<String> words) {
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
  }

  private ServerConfig config(String... more) {
    List<String> words = new ArrayList<>(tlsFlags());
    words.addAll(List.of("--name=n1", "--data-dir=" + directory.resolve("n1")));
    words.addAll(List.of("--listen-peer=" + at(6), "--cache-bus-listen=" + at(7)));
    words.addAll(List.of("--roles=kv,events,cache", "--cache-shards=1"));
    words.addAll(List.of("--heartbeat-interval-ms=20", "--election-timeout-ms=100"));
    ALL.forEach(port -> words.add(port.flag + "=" + at(port.ordinal())));
    words.addAll(List.of(more));
    return read(words);
  }

  private String at(int index) {
    return "127.0.0.1:" + free.get(index);
  }

  private Tls as(Credential client) throws IOException {
    return client.write(directory, "client").tls().trust(directory.resolve("ca.crt")).load();
  }

  private Socket connect(Port port, Tls client) throws IOException {
    return client.context().getSocketFactory().createSocket(clear(port), "127.0.0.1", 0, true);
  }

  private Socket clear(Port port) throws IOException {
    var socket = new Socket("127.0.0.1", requireNonNull(ports.get(port)));
    socket.setSoTimeout(30_000);
    return socket;
  }

  /** Sends the port's request, and returns the first line of the response. */
  private static String ask(Socket socket, Port port) throws IOException {
    socket.getOutputStream().write(port.request.getBytes(UTF_8));
    var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    String first = String.valueOf(in.readLine());
    int length = 0;
    boolean isChunked = false;
    for (String line = first; first.startsWith("HTTP") && !line.isEmpty(); line = in.readLine()) {
      length =
          line.matches("(?i)content-length: .*") ? Integer.parseInt(line.substring(16)) : length;
      isChunked |= line.equalsIgnoreCase("transfer-encoding: chunked");
    }
    while (isChunked) {
      int size = Integer.parseInt(in.readLine(), 16);
      assertThat(in.skip(size + 2L)).isEqualTo(size + 2L);
      isChunked = size > 0;
    }
    assertThat(in.skip(length)).isEqualTo(length);
    return first;
  }

  private String askOnce(Port port, Tls client) throws IOException {
    try (Socket socket = connect(port, client)) {
      return ask(socket, port);
    }
  }

  private void assertOnlyTrustedClientsAreServed(Set<Port> checked) throws IOException {
    var foreign = CertificateAuthority.create("test CA").issue(CertificateRequest.client("eve"));
    Tls anonymous = Tls.builder().trust(directory.resolve("ca.crt")).load();
    Tls expired = as(ca.issue(CertificateRequest.client("old").expired()));
    List<Tls> rejected = List.of(anonymous, as(foreign), as(revoked), expired);
    Tls trusted = as(alice);
    for (Port port : checked) {
      assertThat(askOnce(port, trusted)).as("%s", port).matches(SERVED);
      for (Tls client : rejected) {
        assertThatThrownBy(() -> askOnce(port, client), "%s serves %s", port, client)
            .as("%s, client %d", port, rejected.indexOf(client))
            .isInstanceOf(SSLException.class)
            .hasMessageContaining("fatal alert");
      }
      try (Socket socket = clear(port)) {
        assertThat(ask(socket, port)).matches("HTTP/1.1 400 .*|-ERR this port requires TLS.*");
      }
    }
  }

  /** Revokes one of two connected clients, and replaces the server's certificate. */
  private void assertReloadApplies(RunningRoles node, Set<Port> checked) throws IOException {
    Tls staying = as(alice);
    Tls leaving = as(bob);
    Map<Port, List<Socket>> open = new EnumMap<>(Port.class);
    for (Port port : checked) {
      open.put(port, List.of(connect(port, staying), connect(port, leaving)));
      for (Socket socket : requireNonNull(open.get(port))) {
        assertThat(ask(socket, port)).matches(SERVED);
      }
    }
    ca.writeRevocationList(directory.resolve("ca.crl"), bob.certificate());
    ca.issue(CertificateRequest.node("second", "127.0.0.1")).write(directory, "node");
    requireNonNull(node.host()).tls().reload(Instant.now());
    for (Port port : checked) {
      try (Socket kept = requireNonNull(open.get(port)).getFirst();
          Socket closed = requireNonNull(open.get(port)).getLast();
          var fresh = (SSLSocket) connect(port, staying)) {
        assertThat(closed.getInputStream().read()).as("%s", port).isEqualTo(-1);
        assertThat(ask(kept, port)).as("%s", port).matches(SERVED);
        assertThat(fresh.getSession().getPeerPrincipal().getName()).contains("second");
        assertThatThrownBy(() -> askOnce(port, leaving)).isInstanceOf(SSLException.class);
      }
    }
  }

  @Test
  void everyPortRejectsUntrustedClientsAndFollowsAReload() throws IOException {
    ServerConfig config = config();
    try (var _ = StartupProbes.open(config, ServerTls.load(config))) {
      assertOnlyTrustedClientsAreServed(EnumSet.range(Port.CLIENT, Port.DASHBOARD));
      try (var node = startReady(config)) {
        assertOnlyTrustedClientsAreServed(ALL);
        assertReloadApplies(node, ALL);
      }
    }
  }

  @Test
  void aCacheNodesMemberAndProbePortsVerifyClientsAndReloadTls() throws IOException {
    ServerConfig config = config("--roles=cache");
    try (var node = startReady(config)) {
      assertOnlyTrustedClientsAreServed(EnumSet.of(Port.CLIENT, Port.METRICS));
      assertReloadApplies(node, EnumSet.of(Port.CLIENT, Port.METRICS));
    }
  }

  @Test
  void optionalModeServesTlsAndClearTextAndCountsClearText() throws IOException {
    ServerConfig config = config("--tls-mode=optional");
    Tls trusted = as(alice);
    try (var _ = StartupProbes.open(config, ServerTls.load(config));
        Socket early = clear(Port.CLIENT)) {
      assertThat(ask(early, Port.CLIENT)).matches(SERVED);
      assertThat(askOnce(Port.CLIENT, trusted)).matches(SERVED);
    }
    try (var node = startReady(config)) {
      for (Port port : ALL) {
        if (port != Port.CACHE_CLUSTER) { // That port shares the gauge of CACHE.
          var gauge =
              requireNonNull(node.host())
                  .tls()
                  .clearConnections(ServerTls.Port.valueOf(port.name()));
          try (Socket encrypted = connect(port, trusted);
              Socket plain = clear(port)) {
            assertThat(ask(encrypted, port)).matches(SERVED);
            assertThat(gauge).hasValue(0);
            assertThat(ask(plain, port)).matches(SERVED);
            assertThat(gauge).hasValue(1);
          }
        }
        assertThatThrownBy(() -> askOnce(port, as(revoked))).isInstanceOf(SSLException.class);
      }
    }
  }

  @Test
  void eachAddressFollowsItsOwnScheme() throws IOException {
    String listen = "https://%s,http://%s,http://%s,https://%3$s".formatted(at(0), at(8), at(9));
    ServerConfig config = config("--listen-client=" + listen, "--listen-metrics=http://" + at(1));
    try (var _ = startReady(config)) {
      assertThat(healthCheck("http://" + at(0) + "/livez")).contains("requires TLS");
      for (int index : List.of(1, 8, 9)) {
        assertThat(healthCheck("http://" + at(index) + "/livez")).isEqualTo("0 healthy");
      }
      Credential.Paths files = alice.write(directory, "alice");
      String trust = "--tls-ca=" + directory.resolve("ca.crt");
      String[] all = {trust, "--tls-cert", "" + files.certificate(), "--tls-key=" + files.key()};
      String url = "https://" + at(0) + "/livez";
      assertThat(healthCheck(url, all)).isEqualTo("0 healthy");
      assertThat(healthCheck("https://" + at(9) + "/livez", all)).isEqualTo("0 healthy");
      assertThat(healthCheck("https://" + at(8) + "/livez", all)).startsWith("1 unhealthy");
      assertThat(healthCheck(url)).startsWith("1 ").contains("unknown CA");
      assertThat(healthCheck(url, trust)).startsWith("1 ").contains("client certificate");
      assertThat(healthCheck(url.replace("127.0.0.1", "localhost"), all)).contains("wrong host");
      assertThat(healthCheck(url, all[1], all[2])).contains("needs both");
      assertThat(healthCheck(url, "--tls-ca")).contains("takes one URL");
      assertThat(healthCheck("http://" + at(1), trust)).contains("need a URL with https://");
      all[0] = "--tls-skip-verify";
      assertThat(healthCheck(url.replace("127.0.0.1", "localhost"), all)).isEqualTo("0 healthy");
    }
  }

  private static String healthCheck(String url, String... options) {
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, UTF_8);
    int code =
        HealthCheck.run(Stream.concat(Stream.of(url), Stream.of(options)).toList(), out, out);
    return code + " " + printed.toString(UTF_8).strip();
  }

  @Test
  void theProtocolsWorkInsideTls() throws Exception {
    String events =
        "kurrentdb://admin:changeit@%s,%1$s?tlsCaFile=%s"
            .formatted(at(Port.EVENTS.ordinal()), directory.resolve("ca.crt"));
    try (var _ = startReady(config("--tls-client-auth=optional"));
        HttpClient http = HttpClient.newBuilder().sslContext(as(alice).context()).build()) {
      HttpResponse<String> put = post(http, at(0) + "/v3/kv/put", "{\"key\":\"aw==\"}");
      assertThat(put.version()).isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(put.body()).contains("\"revision\":\"2\"");
      String cache = at(Port.DASHBOARD.ordinal()) + "/api/data/entry";
      assertThat(
              post(
                      http,
                      cache,
                      "{\"key\":\"k\",\"type\":\"string\",\"create\":\"1\",\"value\":\"v\"}")
                  .body())
          .contains("Written");

      // Two seeds make the client use gossip. The server sends a long read in batches.
      var client = KurrentDBClient.create(KurrentDBConnectionString.parseOrThrow(events));
      var batch = Stream.generate(() -> EventData.builderAsBinary("E", new byte[500]).build());
      client.appendToStream("s", AppendToStreamOptions.get(), batch.limit(500).iterator()).join();
      assertThat(client.readStream("s", ReadStreamOptions.get().fromStart()).join().getEvents())
          .hasSize(500);
      client.shutdown().join();
    }
  }

  private static HttpResponse<String> post(HttpClient http, String target, String body)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("https://" + target));
    return http.send(
        request.POST(HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aClearTextDashboardDoesNotBypassClientCertificates() throws IOException {
    String dashboard = "http://" + at(Port.DASHBOARD.ordinal());
    try (var _ = startReady(config("--dashboard-listen=" + dashboard))) {
      for (String path :
          List.of("ring", "data/streams", "data/keys", "data/entries", "data/events")) {
        assertThat(healthCheck(dashboard + "/api/" + path)).contains("403");
      }
    }
  }

  private ServerConfig dashboard(int index, String mode) {
    List<String> words = new ArrayList<>(List.of("--roles=cache", "--cache-listen=127.0.0.1:0"));
    words.addAll(List.of("--name=n" + index, "--data-dir=" + directory.resolve("n" + index)));
    words.add("--dashboard-listen=" + at(index));
    words.add("--dashboard-nodes=n0=%s,n1=%s,n2=%s".formatted(at(0), at(1), at(2)));
    if (!mode.isEmpty()) {
      words.addAll(tlsFlags());
      words.add("--tls-mode=" + mode);
    }
    return read(words);
  }

  /** Reads a feed until it reports the health of each named node. */
  private void awaitHealth(String url, String... expected) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url + "/api/feed")).build();
    try (HttpClient http = HttpClient.newBuilder().sslContext(as(alice).context()).build();
        Stream<String> lines = http.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
      List<String> parts =
          Stream.of(expected).map(each -> each.replace("=", "\":{\"health\":\"")).toList();
      assertThat(lines.anyMatch(line -> parts.stream().allMatch(line::contains))).isTrue();
    }
  }

  @Test
  void dashboardsShowTheirPeersDuringARollingSwitch() throws Exception {
    try (var plain = startReady(dashboard(0, ""));
        var optional = startReady(dashboard(1, "optional"));
        var required = startReady(dashboard(2, "require"))) {
      awaitHealth("http://" + at(0), "n0=alive", "n1=alive");
      awaitHealth("https://" + at(1), "n0=alive", "n1=alive", "n2=alive");
      // A node that requires TLS does not fall back to clear text.
      awaitHealth("https://" + at(2), "n1=alive", "n2=alive");
    }
  }
}
