package dev.trimaran.server.member;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.IpLiterals;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.gateway.EmptyCalls;
import dev.trimaran.server.gateway.EmptyCalls.Response;
import dev.trimaran.server.member.MemberAccess.Port;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the authorization of member changes, with attributes in place of real connections. */
class MemberAccessTest {

  private static final Certificate CERTIFICATE = CertificateAuthority.create("CA").certificate();
  private static final Attributes LOOPBACK = from("127.0.0.1");
  private static final Attributes REMOTE = from("192.0.2.1");

  private static Attributes from(String address) {
    return Attributes.newBuilder()
        .set(
            Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
            new InetSocketAddress(IpLiterals.parse(address).orElseThrow(), 1))
        .build();
  }

  private static Attributes remoteTls(boolean hasCertificate) {
    var session =
        (SSLSession)
            Proxy.newProxyInstance(
                SSLSession.class.getClassLoader(),
                new Class<?>[] {SSLSession.class},
                (proxy, method, arguments) -> {
                  if (!hasCertificate) {
                    throw new SSLPeerUnverifiedException("no certificate");
                  }
                  return new Certificate[] {CERTIFICATE};
                });
    return REMOTE.toBuilder().set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session).build();
  }

  /** Returns whether a call reaches the service. */
  private static boolean admits(
      MemberAccess access, Port port, MethodDescriptor<?, ?> method, Attributes connection) {
    ServerServiceDefinition service =
        access.guard(new ClusterGrpc.ClusterImplBase() {}.bindService(), port);
    return !EmptyCalls.isRejected(
        Objects.requireNonNull(service.getMethod(method.getFullMethodName())), connection);
  }

  private static boolean mayChange(MemberAccess access, Port port, Attributes connection) {
    return admits(access, port, ClusterGrpc.getMemberAddMethod(), connection);
  }

  private static MemberAccess access(String flags) {
    var settings = ResolvedSettings.of(Dialect.TRIMARAN, List.of(flags.split(" ")), Map.of());
    return MemberAccess.of(ConfigReader.read(settings));
  }

  @Test
  void aRequiredClientCertificateCountsAsAuthentication() {
    String cache = "--roles=events,cache --cache-tls-cert=c --cache-tls-key=k";
    assertThat(mayChange(access(cache), Port.EVENTS, REMOTE)).isTrue();
    MemberAccess mutual = access(cache + " --cache-tls-ca=a");
    assertThat(mayChange(mutual, Port.EVENTS, REMOTE)).isFalse();
    assertThat(mayChange(mutual, Port.EVENTS, remoteTls(true))).isTrue();
    assertThat(mayChange(mutual, Port.EVENTS, LOOPBACK)).isTrue();
  }

  @Test
  void memberChangesOnAnOpenPortCannotBypassAnotherRolesAuthentication() {
    var open = new MemberAccess(false, Set.of());
    var cache = new MemberAccess(false, Set.of(Role.CACHE));
    for (Port port : Port.values()) {
      assertThat(mayChange(open, port, REMOTE)).isTrue();
      assertThat(mayChange(cache, port, REMOTE)).isFalse();
      assertThat(mayChange(cache, port, Attributes.EMPTY)).isFalse();
      assertThat(mayChange(cache, port, remoteTls(false))).isFalse();
      assertThat(mayChange(cache, port, remoteTls(true))).isTrue();
      assertThat(mayChange(cache, port, LOOPBACK)).isTrue();
      assertThat(admits(cache, port, ClusterGrpc.getMemberListMethod(), REMOTE)).isTrue();
    }
    var events = new MemberAccess(false, Set.of(Role.EVENTS));
    assertThat(mayChange(events, Port.EVENTS, REMOTE)).as("left to $admins").isTrue();
    assertThat(mayChange(events, Port.STORE, REMOTE)).isFalse();
    open.useCache(() -> true);
    assertThat(mayChange(open, Port.EVENTS, REMOTE)).as("users added at run time").isFalse();
    var starting = new MemberAccess(true, Set.of());
    assertThat(mayChange(starting, Port.EVENTS, REMOTE)).isFalse();
  }

  @Test
  @Tag("slow")
  void enablingKvAuthenticationRestrictsRemoteMemberChanges(@TempDir Path directory)
      throws Exception {
    try (var store = launch(single(directory, "--bcrypt-cost=4"))) {
      MemberAccess access = requireNonNull(store.host()).memberService().access();
      assertThat(mayChange(access, Port.EVENTS, REMOTE)).isTrue();
      post(store, "/v3/auth/user/add", "{\"name\":\"root\"}");
      post(store, "/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
      assertThat(post(store, "/v3/auth/enable", "")).isEqualTo(200);
      assertThat(mayChange(access, Port.EVENTS, REMOTE)).isFalse();
      assertThat(mayChange(access, Port.EVENTS, LOOPBACK)).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void aCachePasswordRestrictsMemberChangesThroughEtcdsApi(@TempDir Path directory)
      throws Exception {
    var password = Map.of("TRIMARAN_CACHE_PASSWORD", "secret");
    try (var store = startReady(single(directory, password, List.of("--roles=kv,cache")))) {
      assertThat(post(store, "/v3/cluster/member/remove", "{\"ID\":1}")).isEqualTo(403);
      assertThat(post(store, "/v3/cluster/member/list", "")).isEqualTo(200);
    }
  }

  private static int post(RunningRoles store, String path, String body) {
    var response = new Response(new CompletableFuture<>());
    kv(store)
        .gateway()
        .post(path, Map.of(), REMOTE, body.getBytes(StandardCharsets.UTF_8), response);
    return response.reply().join().status();
  }
}
