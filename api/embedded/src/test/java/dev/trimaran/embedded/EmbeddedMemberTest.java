package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.MapChange;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.client.etcd.AuthEnableRequest;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthRoleAddRequest;
import dev.trimaran.raft.client.etcd.AuthRoleGrantPermissionRequest;
import dev.trimaran.raft.client.etcd.AuthUserAddRequest;
import dev.trimaran.raft.client.etcd.AuthUserGrantRoleRequest;
import dev.trimaran.testsupport.Await;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Timeout(600)
class EmbeddedMemberTest {

  @TempDir Path directory;

  private static MemberBuilder builder() {
    return EmbeddedMember.builder().client(client -> client.timeout(Await.TIMEOUT));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "cannot move a directory with open files")
  void reportsAMissingDirectoryInsteadOfAFullDisk() throws IOException {
    Path data = directory.resolve("data");
    try (EmbeddedMember member =
        builder().members("a=127.0.0.1:" + FreePorts.pickBase()).directory(data).start()) {
      member.client().counter("visits").incrementAndGet();
      Files.move(data, directory.resolve("moved"));
      Await.until("the member has failed", () -> member.state() instanceof MemberState.Failed);
      assertThat(((MemberState.Failed) member.state()).cause())
          .hasMessageContaining(data.toString());
    }
  }

  @Test
  void aTemporaryNodeLimitsItsMemoryAndLeaksNoThreadsOrProperties() {
    var log = new ListAppender<ILoggingEvent>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    var logger =
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger("dev.trimaran.server");
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    Set<String> properties = System.getProperties().stringPropertyNames();
    EmbeddedMember member = builder().memoryBudget(36 << 20).start();
    try (member) {
      assertThat(member.state()).isEqualTo(new MemberState.Running());
      assertThat(Leftovers.serverThreads())
          .filteredOn(thread -> !thread.getName().startsWith("globalEventExecutor"))
          .isNotEmpty()
          .allMatch(Thread::isDaemon);
      assertThat(log.list)
          .anyMatch(line -> line.getFormattedMessage().contains("limited to 6 MiB"));
      assertThat(System.getProperties().stringPropertyNames())
          .filteredOn(name -> !name.matches("(user|sun|jdk|java)\\..*"))
          .isSubsetOf(properties);

      // The last write fills half of the quota, long before the retention time has elapsed.
      var map = member.client().map("m", String.class, String.class);
      try (var store = KvClient.connect(List.of(URI.create(member.uri()).getAuthority()))) {
        for (int i = 0; i < 7; i++) {
          map.put("key", "x".repeat(500_000));
        }
        Await.until(
            "the history is compacted",
            () -> KvClient.join(store.status()).getDbSize() < 2_600_000);
      }

      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 20; i++) {
                  map.put("key" + i, "x".repeat(500_000));
                }
              })
          .hasMessageContaining("quota");
      map.clear();
      Await.asserted(() ->
          assertThatCode(() -> map.put("key", "x".repeat(500_000))).doesNotThrowAnyException());
    } finally {
      logger.detachAppender(log);
    }
    member.close();
    assertThat(member.state()).isEqualTo(new MemberState.Closed());
    assertThatThrownBy(() -> member.awaitReady(Duration.ZERO)).hasMessageContaining("closed");
    Await.asserted(() -> assertThat(Leftovers.serverThreads()).isEmpty());
  }

  @Test
  void aWatchReportsTheEntriesThatARecoveryHasReverted() throws IOException {
    MemberBuilder builder = builder().members("a=127.0.0.1:" + FreePorts.pickBase());
    Path current = directory.resolve("current");
    Path earlier = directory.resolve("earlier");
    String uri;
    try (EmbeddedMember member = builder.directory(current).start()) {
      uri = member.uri();
      var map = member.client().map("m", String.class, String.class);
      List.of("changed", "removed", "same").forEach(key -> map.put(key, "old"));
    }
    try (var files = Files.walk(current)) {
      for (Path file : files.toList()) {
        Files.copy(file, earlier.resolve(current.relativize(file)));
      }
    }
    List<MapChange<String, String>> changes = new CopyOnWriteArrayList<>();
    try (Trimaran client = Trimaran.builder().uri(uri).timeout(Await.TIMEOUT).build()) {
      var map = client.map("m", String.class, String.class);
      try (var _ = builder.start()) {
        map.watch(changes::add);
        map.put("changed", "new");
        map.remove("removed");
        map.put("added", "new");
        Await.until("all changes are delivered", () -> changes.size() == 6);
      }
      try (var _ = builder.directory(earlier).setting("cluster.force-new", "true").start()) {
        Await.until("the removal is delivered", () -> changes.getLast().value().isEmpty());
      }
    }
    assertThat(changes.subList(6, changes.size()))
        .map(change -> change.key() + "=" + change.value().orElse("-"))
        .containsExactly("changed=old", "removed=old", "added=-");
    assertThat(changes).map(MapChange::revision).isSorted();
  }

  @Test
  void requiresClientCertificatesWithTls() throws IOException {
    var clients = CertificateAuthority.create("clients");
    var peers = CertificateAuthority.create("peers");
    clients.writeCertificate(directory.resolve("ca.crt"));
    peers.writeCertificate(directory.resolve("peer-ca.crt"));
    clients.issue(CertificateRequest.node("a", "127.0.0.1")).write(directory, "a");
    peers.issue(CertificateRequest.node("a", "127.0.0.1")).write(directory, "a-peer");
    try (EmbeddedMember member =
            builder()
                .members("a=127.0.0.1:" + FreePorts.pickBase())
                .directory(directory)
                .tls(directory)
                .start();
        Trimaran anonymous =
            Trimaran.builder()
                .uri(member.uri())
                .trustedCertificates(directory.resolve("ca.crt"))
                .timeout(Duration.ofSeconds(1))
                .build()) {
      assertThat(member.client().counter("n").incrementAndGet()).isEqualTo(1);
      assertThat(member.client().cache("c", String.class, String.class).get("key")).isEmpty();
      assertThatThrownBy(() -> anonymous.counter("n").get()).isInstanceOf(TrimaranException.class);
      var files =
          TlsChannelCredentials.newBuilder()
              .trustManager(directory.resolve("ca.crt").toFile())
              .keyManager(directory.resolve("a.crt").toFile(), directory.resolve("a.key").toFile());
      checkPermissions(member, files.build());
    }
    Await.asserted(() -> assertThat(Leftovers.serverThreads()).isEmpty());
  }

  @Test
  void aFailedStartReleasesEverything() throws IOException {
    String list = "127.0.0.1:" + FreePorts.pickBase();
    ListedMember self = ListedMember.parseAll(list).getFirst();
    MemberBuilder builder = builder().members(list).directory(directory);
    for (Port port : List.of(Port.PEER, Port.CACHE, Port.EVENTS, Port.KV)) {
      try (var taken =
          new ServerSocket(
              Objects.requireNonNull(self.ports().get(port)),
              1,
              InetAddress.getLoopbackAddress())) {
        assertThatThrownBy(builder::start)
            .hasMessageContaining(":" + taken.getLocalPort())
            .isInstanceOfSatisfying(
                TrimaranException.class,
                e -> assertThat(e.code()).as(port.name()).isEqualTo(ServerThread.PORT_IN_USE));
      }
      Leftovers.assertPortsAreFree(self);
    }
    Await.asserted(() -> assertThat(Leftovers.serverThreads()).isEmpty());
  }

  @Test
  void rejectsInvalidSettings() {
    assertThatThrownBy(() -> builder().members("a,,b")).hasMessageContaining("not a valid member");
    assertThatThrownBy(() -> builder().members("../a=b"))
        .hasMessageContaining("not a valid member");
    assertThatThrownBy(() -> builder().members("a", "a")).hasMessageContaining("twice");
    assertThatThrownBy(() -> builder().members("a:3000,a:3001"))
        .hasMessageContaining("listen on a:3001");
    assertThatThrownBy(() -> builder().members("a:65000")).hasMessageContaining("no room");
    assertThatThrownBy(() -> builder().memoryBudget(64)).hasMessageContaining("out of range");
    assertThatThrownBy(() -> builder().setting("log.level", "warn"))
        .hasMessageContaining("not support");
    assertThatThrownBy(builder().members("a")::start).hasMessageContaining("no directory");
    assertThatThrownBy(builder().setting("cache.copys", "3")::start)
        .hasMessageContaining("did you mean cache.copies");
    assertThatThrownBy(
            builder().members("a=127.0.0.1:" + FreePorts.pickBase()).name("b").directory(directory)
                ::start)
        .hasMessageContaining("b is not in the member list");
  }

  @Test
  void deletesOnlyAbandonedTemporaryDirectories() throws IOException {
    Path abandoned = Files.createDirectories(directory.resolve("trimaran-member-999999999-1/data"));
    try (var first = MemberDirectory.temporary(directory);
        var second = MemberDirectory.temporary(directory)) {
      assertThat(abandoned).doesNotExist();
      assertThat(first.path().getParent()).exists().isNotEqualTo(second.path().getParent());
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theMembersClientHasThePermissionsOfItsUser() {
    try (var member = builder().client(client -> client.login("a", "secret")).start()) {
      checkPermissions(member, InsecureChannelCredentials.create());
    }
  }

  /** Enables authentication, with a user "a" who may use only one lock. */
  private static void checkPermissions(EmbeddedMember member, ChannelCredentials credentials) {
    ManagedChannel channel =
        Grpc.newChannelBuilder(URI.create(member.uri()).getAuthority(), credentials).build();
    var auth = AuthGrpc.newBlockingStub(channel);
    for (String user : List.of("root", "a")) {
      auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("secret").build());
      auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
      auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
    }
    var grant = AuthRoleGrantPermissionRequest.newBuilder().setName("a");
    grant
        .getPermBuilder()
        .setPermType(Permission.Type.READWRITE)
        .setKey(KvClient.bytes("own/"))
        .setRangeEnd(KvClient.bytes("own0"));
    auth.roleGrantPermission(grant.build());
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
    channel.shutdownNow();
    member.client().lock("own").acquire(Await.TIMEOUT).close();
    assertThatThrownBy(() -> member.client().lock("other").tryAcquire())
        .isInstanceOf(TrimaranException.Denied.class);
  }

  @Test
  void aTemporaryNodeStartsItsOtherSystemsOnDemand() {
    try (var member = builder().start()) {
      member.client().lock("first").acquire(Await.TIMEOUT).close();
      assertThat(Thread.getAllStackTraces().keySet())
          .noneMatch(thread -> thread.getName().equals("trimaran-kv-reader"));
    }
    try (var member = builder().start()) {
      assertThat(member.client().cache("c", String.class, String.class).get("key")).isEmpty();
    }
    try (var member = builder().start()) {
      member.awaitReady(Duration.ZERO);
    }
    Await.asserted(() -> assertThat(Leftovers.serverThreads()).isEmpty());
  }
}
