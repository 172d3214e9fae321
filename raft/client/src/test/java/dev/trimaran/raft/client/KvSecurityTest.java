package dev.trimaran.raft.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.InsecureServerCredentials;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients wait for an hour, so a call that does not fail fast exceeds the test's timeout. */
class KvSecurityTest {

  private static final KvSecurity LOGIN = KvSecurity.none().withLogin("ann", LoginServer.PASSWORD);

  private final List<AutoCloseable> open = new ArrayList<>();

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable closeable : open.reversed()) {
      closeable.close();
    }
  }

  private <T extends AutoCloseable> T opened(T resource) {
    open.add(resource);
    return resource;
  }

  private LoginServer server() throws IOException {
    return opened(new LoginServer(InsecureServerCredentials.create()));
  }

  private KvClient client(KvSecurity security, String... endpoints) {
    KvClientConfig config = KvClientConfig.of(List.of(endpoints)).withTimeout(Duration.ofHours(1));
    return opened(KvClient.connect(config, security));
  }

  private static void put(KvClient client) {
    KvClient.join(client.put("k", "v"));
  }

  private static KvException failure(KvClient client) {
    KvException failure = catchThrowableOfType(KvException.class, () -> put(client));
    assertThat(failure).isNotNull();
    return failure;
  }

  /** Starts a watch and returns the error that terminates it. */
  private CompletableFuture<KvException> watch(KvClient client) {
    var end = new CompletableFuture<KvException>();
    opened(
        client.watch(
            WatchCreateRequest.getDefaultInstance(),
            new WatchListener() {
              @Override
              public void response(WatchResponse response) {}

              @Override
              public void ended(KvException reason) {
                end.complete(reason);
              }
            }));
    return end;
  }

  @Test
  void concurrentCallsShareOneLoginAndAnExpiredTokenIsRenewed() throws IOException {
    LoginServer server = server();
    KvClient client = client(LOGIN, server.address());
    Stream.generate(() -> client.put("k", "v")).limit(20).toList().forEach(KvClient::join);
    assertThat(server.logins).hasValue(1);

    server.expireTokens();
    put(client);
    assertThat(server.logins).hasValue(2);
    assertThat(server.appliedPuts).hasValue(21);
  }

  @Test
  void aLoginWorksBeforeAndAfterAuthenticationIsEnabled() throws IOException {
    LoginServer server = server();
    server.isAuthEnabled = false;
    KvClient client = client(LOGIN, server.address());
    put(client);
    put(client);
    assertThat(server.logins).hasValue(1);
    server.isAuthEnabled = true;
    put(client);
    assertThat(server.appliedPuts).hasValue(3);
  }

  @Test
  void aWrongPasswordAndAMissingLoginAreDenied() throws IOException {
    LoginServer server = server();
    KvSecurity wrong = KvSecurity.none().withLogin("ann", "mistyped");
    KvException failure = failure(client(wrong, server.address()));
    assertThat(failure.kind()).isEqualTo(KvException.Kind.DENIED);
    assertThat(failure.text() + wrong).contains("authentication failed").doesNotContain("mistyped");
    assertThat(server.logins).hasValue(1);
    assertThat(server.receivedPuts).hasValue(0);
    assertThat(failure(client(KvSecurity.none(), server.address())).kind())
        .isEqualTo(KvException.Kind.DENIED);
  }

  @Test
  void retriesAWriteOnlyForAnOutdatedTokenAndUpToALimit() throws IOException {
    LoginServer server = server();
    KvClient client = client(LOGIN, server.address());
    server.putErrors.add(Status.UNAVAILABLE.withDescription("etcdserver: request timed out"));
    assertThat(failure(client).definite()).isFalse();
    server.putErrors.add(Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied"));
    assertThat(failure(client).kind()).isEqualTo(KvException.Kind.DENIED);
    assertThat(server.receivedPuts).hasValue(2);

    for (int i = 0; i < 10; i++) {
      server.putErrors.add(
          Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token"));
    }
    assertThat(failure(client).kind()).isEqualTo(KvException.Kind.DENIED);
    assertThat(server.receivedPuts).hasValue(2 + 4);
  }

  @Test
  void aWatchResumesWithANewTokenAndEndsWhenItLosesItsPermission() throws Exception {
    LoginServer server = server();
    CompletableFuture<KvException> end = watch(client(LOGIN, server.address()));
    LoginServer.OpenWatch first = server.watches.take();
    server.expireTokens();
    first.responses().onNext(LoginServer.denial());
    LoginServer.OpenWatch second = server.watches.take();
    assertThat(second.startRevision()).isEqualTo(LoginServer.REVISION + 1);
    assertThat(end).isNotDone();

    server.allowsWatches = false;
    second.responses().onNext(LoginServer.denial());
    assertThat(end.get().kind()).isEqualTo(KvException.Kind.DENIED);
    assertThat(server.logins).hasValue(3);
  }

  @Test
  void endpointsCannotMixSchemesOrContainAPassword() {
    assertThatThrownBy(() -> KvClientConfig.of(List.of("https://a:1", "http://b:1")))
        .hasMessageContaining("same scheme");
    assertThatThrownBy(() -> KvClientConfig.of(List.of("https://ann:hush@a:1")))
        .hasMessageContaining("withLogin")
        .hasMessageNotContaining("hush");
  }

  private LoginServer tlsServer(Credential identity, Path authority, Path revoked)
      throws IOException {
    Tls tls =
        identity
            .write(directory, "node" + open.size())
            .tls()
            .trust(authority)
            .revocations(revoked)
            .load();
    return opened(
        new LoginServer(
            TlsServerCredentials.newBuilder()
                .keyManager(tls.keyManager())
                .trustManager(tls.trustManager())
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                .build()));
  }

  private KvSecurity presenting(KvSecurity security, Credential identity) throws IOException {
    Credential.Paths files = identity.write(directory, "client" + open.size());
    return security.withCertificate(files.certificate(), files.key());
  }

  private void assertRejected(KvSecurity security, String endpoint, String cause) throws Exception {
    KvClient client = client(security, endpoint);
    KvException failure = failure(client);
    assertThat(failure.text()).contains("TLS handshake", cause);
    assertThat(failure.kind()).isEqualTo(KvException.Kind.UNREACHABLE);
    assertThat(watch(client).get().kind()).isEqualTo(KvException.Kind.UNREACHABLE);
  }

  @Test
  @Tag("slow")
  void aRejectedHandshakeFailsFastAndNamesItsCause() throws Exception {
    var ca = CertificateAuthority.create("test CA");
    Path authority = ca.writeCertificate(directory.resolve("ca.crt"));
    Credential node = ca.issue(CertificateRequest.server("n1", "127.0.0.1"));
    Credential stolen = ca.issue(CertificateRequest.client("eve"));
    Path revoked =
        ca.writeRevocationList(
            directory.resolve("ca.crl"), stolen.certificate(), node.certificate());
    LoginServer server = tlsServer(node, authority, revoked);
    String address = server.address();
    KvSecurity trusting = LOGIN.withTrusted(authority);
    CertificateRequest ann = CertificateRequest.client("ann");
    KvSecurity valid = presenting(trusting, ca.issue(ann));

    assertRejected(LOGIN, "https://" + address, "unknown CA");
    assertRejected(valid.withRevocationList(revoked), address, "was revoked");
    assertRejected(trusting, address, "client certificate");
    assertRejected(presenting(trusting, ca.issue(ann.expired())), address, "expired");
    assertRejected(presenting(trusting, stolen), address, "revoked");
    Credential foreign = CertificateAuthority.create("other CA").issue(ann);
    assertRejected(presenting(trusting, foreign), address, "unknown CA");
    LoginServer elsewhere =
        tlsServer(ca.issue(CertificateRequest.server("n2", "db2")), authority, revoked);
    assertRejected(valid, elsewhere.address(), "wrong host");
    LoginServer clearText = server();
    assertRejected(valid, "http://" + clearText.address(), "clear text");
    assertThat(List.of(server.logins, elsewhere.logins, clearText.logins))
        .allSatisfy(logins -> assertThat(logins).hasValue(0));

    put(client(valid, elsewhere.address(), address));
    assertThat(server.appliedPuts).hasValue(1);
    assertThatThrownBy(() -> client(LOGIN.withTrusted(directory.resolve("missing.crt")), address))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("missing.crt");
  }
}
