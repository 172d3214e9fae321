package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The authentication of the key-value store in a complete server, over TLS. */
@Tag("slow")
class StoreAuthTest {

  private static final String PASSWORD = "root-password-7f3a";
  private static final String NO_USER = "etcdserver: user name is empty";
  private static final String DENIED = "etcdserver: permission denied";
  private static final String KEY = "{\"key\":\"aw==\"}";

  @TempDir private Path directory = Path.of("");
  private final CertificateAuthority ca = CertificateAuthority.create("test CA");
  private final int dashboardPort = FreePorts.pick();
  private final Map<String, String> environment = new HashMap<>();
  private final List<Runnable> cleanUps = new ArrayList<>();
  private int port;

  @BeforeEach
  void createCertificates() throws IOException {
    ca.writeCertificate(directory.resolve("ca.crt"));
    // If the server ever presented its own certificate to itself, the caller would be root.
    ca.issue(CertificateRequest.node("root", "127.0.0.1")).write(directory, "server");
    environment.put("TRIMARAN_AUTH_ROOT_PASSWORD", PASSWORD);
  }

  @AfterEach
  void closeClients() {
    cleanUps.forEach(Runnable::run);
  }

  private RunningRoles start(String... more) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "--roles=kv",
                "--dashboard-listen=http://127.0.0.1:" + dashboardPort,
                "--tls-cert=" + directory.resolve("server.crt"),
                "--tls-key=" + directory.resolve("server.key"),
                "--tls-ca=" + directory.resolve("ca.crt"),
                "--tls-client-auth=optional",
                "--bcrypt-cost=4"));
    words.addAll(List.of(more));
    var node = startReady(single(directory.resolve("data"), environment, words));
    port = requireNonNull(node.store()).clientPorts().getFirst();
    return node;
  }

  /** Returns a client with a certificate for the given name, or without one if it is empty. */
  private Client client(String name) throws IOException {
    Tls.Builder builder =
        name.isEmpty()
            ? Tls.builder()
            : ca.issue(CertificateRequest.client(name)).write(directory, name).tls();
    Tls tls = builder.trust(directory.resolve("ca.crt")).load();
    var credentials =
        TlsChannelCredentials.newBuilder()
            .keyManager(tls.keyManager())
            .trustManager(tls.trustManager());
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials.build()).build();
    HttpClient http =
        HttpClient.newBuilder()
            .sslContext(tls.context())
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    cleanUps.add(channel::shutdownNow);
    cleanUps.add(http::shutdownNow);
    return new Client(channel, http);
  }

  private final class Client {

    private final Channel channel;
    private final HttpClient http;

    Client(Channel channel, HttpClient http) {
      this.channel = channel;
      this.http = http;
    }

    String token(String user, String password) {
      return AuthGrpc.newBlockingStub(channel)
          .authenticate(
              AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
          .getToken();
    }

    Client with(String token) {
      var headers = new Metadata();
      headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
      return new Client(
          ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
          http);
    }

    <Q> String call(MethodDescriptor<Q, ?> method, Q request) {
      try {
        ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
        return "OK";
      } catch (StatusRuntimeException e) {
        return String.valueOf(e.getStatus().getDescription());
      }
    }

    @SuppressWarnings("unchecked") // All requests are protobuf messages.
    String callEmpty(MethodDescriptor<?, ?> method) {
      var typed = (MethodDescriptor<Message, ?>) method;
      var marshaller = (PrototypeMarshaller<Message>) typed.getRequestMarshaller();
      return call(typed, requireNonNull(marshaller.getMessagePrototype()));
    }

    String range() {
      return call(
          KVGrpc.getRangeMethod(),
          RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
    }

    /** Sends a GET request if the body is empty, and returns the status and the response body. */
    String http(String path, String body, String... headers) throws Exception {
      String origin =
          path.startsWith("/api/")
              ? "http://127.0.0.1:" + dashboardPort
              : "https://127.0.0.1:" + port;
      var request = HttpRequest.newBuilder(URI.create(origin + path));
      if (!body.isEmpty()) {
        request.POST(HttpRequest.BodyPublishers.ofString(body));
      }
      if (headers.length > 0) {
        request.headers(headers);
      }
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    }
  }

  /** CVE-2018-16886. */
  @Test
  void theGatewayActsAsItsCallerAndNeverAsTheServer() throws Exception {
    try (var _ = start()) {
      Client anonymous = client("");
      Client stranger = client("stranger");
      Client root = client("root");
      assertThat(anonymous.http("/v3/kv/put", KEY)).startsWith("400").contains(NO_USER);
      assertThat(stranger.http("/v3/kv/put", KEY)).startsWith("403").contains(DENIED);
      assertThat(root.http("/v3/kv/put", KEY)).startsWith("200");
      assertThat(List.of(anonymous.range(), stranger.range(), root.range()))
          .containsExactly(NO_USER, DENIED, "OK");

      String token = anonymous.token("root", PASSWORD);
      assertThat(stranger.http("/v3/kv/put", KEY, "Authorization", token)).startsWith("200");
      assertThat(anonymous.http("/v3/auth/user/list", "{}", "Grpc-Metadata-Token", token))
          .contains("[\"root\"]");
      assertThat(root.http("/v3/kv/put", KEY, "Authorization", "forged")).startsWith("401");
    }
  }

  @Test
  void probesStayOpenAndTheMemberServiceNeedsRoot() throws Exception {
    try (var _ = start()) {
      Client anonymous = client("");
      for (String path : List.of("/health", "/readyz", "/livez", "/version", "/metrics")) {
        assertThat(anonymous.http(path, "")).as(path).startsWith("200");
      }
      var probe = HealthCheckRequest.getDefaultInstance();
      var health = HealthGrpc.newBlockingStub(anonymous.channel);
      assertThat(health.check(probe).getStatus()).isEqualTo(ServingStatus.SERVING);
      assertThat(health.watch(probe).next().getStatus()).isEqualTo(ServingStatus.SERVING);
      assertThat(HealthGrpc.getServiceDescriptor().getMethods()).hasSize(2);

      Client root = client("root");
      root.http("/v3/auth/user/add", "{\"name\":\"alice\",\"options\":{\"no_password\":true}}");
      Client alice = client("alice");
      for (MethodDescriptor<?, ?> method : MembersGrpc.getServiceDescriptor().getMethods()) {
        boolean isList = method.equals(MembersGrpc.getListMethod());
        assertThat(anonymous.callEmpty(method)).isEqualTo(NO_USER);
        assertThat(alice.callEmpty(method)).isEqualTo(isList ? "OK" : DENIED);
        assertThat(root.callEmpty(method)).matches(isList ? "OK" : "no member has.*|.*no name.*");
      }
      assertThat(anonymous.http("/api/data/key", "{\"key\":\"k\"}")).startsWith("403");
      for (String path : List.of("/api/data/keys", "/api/data/key?key=k")) {
        assertThat(anonymous.http(path, "")).startsWith("403").contains("dashboard-password");
      }
      for (String path : List.of("/api/data/key", "/api/data/key/delete")) {
        assertThat(anonymous.http(path, "{\"key\":\"k\"}")).startsWith("403");
      }
    }
  }

  @Test
  void aRestartKeepsTokensAndThePasswordAndStartsFromASnapshot() throws Exception {
    String token;
    try (var _ = start()) {
      Client client = client("");
      token = client.token("root", PASSWORD);
      // The server may rename a file while the directory is listed.
      Await.that("a snapshot is written")
          .ignoreException(UncheckedIOException.class)
          .until(() -> files().stream().anyMatch(file -> file.toString().endsWith(".snap")));
    }
    environment.put("TRIMARAN_AUTH_ROOT_PASSWORD", "another password");
    environment.put("TRIMARAN_DASHBOARD_PASSWORD", "sesame");
    try (var _ = start("--auth-certificate-users=false")) {
      Client client = client("root");
      assertThat(client.range()).isEqualTo(NO_USER);
      assertThat(client.with(token).range()).isEqualTo("OK");
      assertThat(client.token("root", PASSWORD)).isNotEmpty();
      String[] login = {"Authorization", "Basic OnNlc2FtZQ=="};
      assertThat(client.http("/api/data/key", "{\"key\":\"k\"}", login)).startsWith("200");
      assertThat(client.http("/api/data/keys", "", login)).contains("\"key\":\"k\"");
    }
  }

  /** CVE-2021-28235. */
  @Test
  void noSecretReachesLogsTracesOrDataFiles() throws Exception {
    StringBuffer visible = captureDebugLog();
    List<String> passwords = List.of(PASSWORD, "added-91c2", "changed-55e0", "mistyped-c3d8");
    Path trace = directory.resolve("trace.ndjson");
    String token;
    try (var _ = start("--trace-file=" + trace)) {
      Client client = client("");
      token = client.token("root", PASSWORD);
      String login = "{\"name\":\"%s\",\"password\":\"%s\"}";
      String[] root = {"Authorization", token};
      assertThat(client.http("/v3/auth/user/add", login.formatted("u", "added-91c2"), root))
          .startsWith("200");
      assertThat(client.http("/v3/auth/user/changepw", login.formatted("u", "changed-55e0"), root))
          .startsWith("200");
      client.http("/v3/auth/authenticate", login.formatted("u", "mistyped-c3d8"));
      client.http("/v3/auth/authenticate", login.formatted("mistyped-c3d8", ""));
      client.http("/v3/auth/authenticate", "{\"password\":[\"mistyped-c3d8\"");
      client.with(token + "A").range();
      visible.append(client.http("/api/node", "")).append(client.http("/metrics", ""));
    }
    visible.append(Files.readString(trace));
    assertThat(visible.toString())
        .contains("authentication is enabled", "\"role\":\"leader\"")
        .doesNotContain(passwords)
        .doesNotContain(token, "$2a$", base64("$2a$04"));
    StringBuilder stored = new StringBuilder();
    for (Path file : files()) {
      stored.append(Files.readString(file, ISO_8859_1));
    }
    assertThat(stored.indexOf("$2a$04$")).as("the search finds the hashes").isNotNegative();
    assertThat(Stream.concat(passwords.stream(), Stream.of(token)))
        .noneMatch(secret -> stored.indexOf(secret) >= 0);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve("data"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Has the effect of {@code --log-level=debug} until the end of the test. */
  private StringBuffer captureDebugLog() {
    var text = new StringBuffer();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            text.append(event.getFormattedMessage())
                .append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
          }
        };
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    Level before = root.getLevel();
    appender.start();
    root.addAppender(appender);
    root.setLevel(Level.DEBUG);
    cleanUps.add(() -> {
      root.setLevel(before);
      root.detachAppender(appender);
    });
    return text;
  }
}
