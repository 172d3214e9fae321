package dev.trimaran.raft.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.FakeServer.Reply;
import dev.trimaran.testsupport.Await;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KvClientTest {

  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable closeable : open) {
      closeable.close();
    }
  }

  private FakeServer server(Reply... replies) throws IOException {
    FakeServer server = new FakeServer(List.of(replies));
    open.add(server);
    return server;
  }

  private KvClient client(String... endpoints) {
    return client(KvClientConfig.of(List.of(endpoints)).withTimeout(Await.TIMEOUT));
  }

  private KvClient client(KvClientConfig config) {
    KvClient client = KvClient.connect(config);
    open.add(client);
    return client;
  }

  private static String closedPort() {
    return "127.0.0.1:" + FreePorts.pick();
  }

  private static KvException failure(KvClient client) {
    KvException failure =
        catchThrowableOfType(KvException.class, () -> KvClient.join(client.put("k", "v")));
    assertThat(failure).isNotNull();
    return failure;
  }

  @Test
  @Tag("slow")
  void aWriteGoesToTheNextEndpointWhenNothingWasSent() throws IOException {
    FakeServer server = server();
    KvClient.join(client(closedPort(), server.endpoint()).put("k", "v"));
    assertThat(server.puts()).isEqualTo(1);
  }

  @Test
  void theWriteAfterAnUnknownOutcomeGoesToAnotherEndpoint() throws IOException {
    FakeServer other = server();
    KvClient client =
        client(
            server(Reply.failing(Status.DEADLINE_EXCEEDED, "timed out")).endpoint(),
            other.endpoint());
    assertThat(failure(client).definite()).isFalse();
    KvClient.join(client.put("k", "v"));
    assertThat(other.puts()).isEqualTo(1);
  }

  @Test
  void aPendingCallUsesReplacedEndpoints() throws IOException {
    FakeServer added = server();
    KvClient client = client(closedPort());
    var pending = client.put("k", "v");
    client.setEndpoints(List.of(added.endpoint()));
    KvClient.join(pending);
    assertThat(added.puts()).isEqualTo(1);
  }

  @Test
  void retriesAWriteThatHadNoEffect() throws IOException {
    FakeServer server = server(Reply.failing(Status.UNAVAILABLE, "etcdserver: no leader"));
    KvClient.join(client(server.endpoint()).put("k", "v"));
    assertThat(server.puts()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcdserver: leader changed",
        "etcdserver: request timed out",
        "Connection reset by peer"
      })
  void doesNotRetryAWriteWithAnUnknownOutcome(String text) throws IOException {
    FakeServer first = server(Reply.failing(Status.UNAVAILABLE, text));
    FakeServer second = server();
    KvException failure = failure(client(first.endpoint(), second.endpoint()));
    assertThat(failure.kind()).isEqualTo(KvException.Kind.NO_ANSWER);
    assertThat(failure.definite()).isFalse();
    assertThat(failure.text()).isEqualTo(text);
    assertThat(first.puts() + second.puts()).isEqualTo(1);
  }

  @Test
  void retriesAReadEvenAfterAnUnknownOutcome() throws IOException {
    FakeServer first = server(Reply.failing(Status.UNAVAILABLE, "etcdserver: leader changed"));
    FakeServer second = server();
    KvClient.join(client(first.endpoint(), second.endpoint()).get("k"));
    assertThat(second.ranges()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void aReadFailsOverFromAnUnresponsiveEndpoint() throws IOException {
    FakeServer first = server(Reply.silence());
    FakeServer second = server();
    KvClientConfig config = KvClientConfig.of(List.of(first.endpoint(), second.endpoint()));
    KvClient client = client(config.withAttemptTimeout(Duration.ofSeconds(3)));
    KvClient.join(client.get("k"));
    assertThat(second.ranges()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void aWriteWithoutAResponseHasAnUnknownOutcome() throws IOException {
    FakeServer server = server(Reply.silence());
    KvClientConfig config = KvClientConfig.of(List.of(server.endpoint()));
    KvException failure = failure(client(config.withTimeout(Duration.ofSeconds(4))));
    assertThat(failure.definite()).isFalse();
    assertThat(failure.code()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
  }

  @Test
  void reportsADefiniteFailureWhenNoEndpointIsReachable() {
    KvClientConfig config = KvClientConfig.of(List.of(closedPort(), closedPort()));
    KvException failure = failure(client(config.withoutWaiting()));
    assertThat(failure.kind()).isEqualTo(KvException.Kind.UNREACHABLE);
    assertThat(failure.definite()).isTrue();
  }

  @Test
  @Tag("slow")
  void reportsAServerErrorInPreferenceToAConnectionFailure() throws IOException {
    Reply lost = Reply.failing(Status.UNAVAILABLE, "etcdserver: request timed out");
    FakeServer server = server(Collections.nCopies(1_000, lost).toArray(Reply[]::new));
    KvClientConfig config =
        KvClientConfig.of(List.of(server.endpoint(), closedPort(), closedPort()))
            .withTimeout(Duration.ofSeconds(4))
            .withoutWaiting();
    KvException failure =
        catchThrowableOfType(KvException.class, () -> KvClient.join(client(config).get("k")));
    assertThat(failure).isNotNull();
    assertThat(failure.text()).isEqualTo("etcdserver: request timed out");
    assertThat(server.ranges()).isGreaterThan(1);
  }

  @Test
  @Tag("slow")
  void reportsAServerErrorInPreferenceToALaterTimeout() throws IOException {
    FakeServer server =
        server(Reply.failing(Status.UNAVAILABLE, "etcdserver: no leader"), Reply.silence());
    KvClientConfig config =
        KvClientConfig.of(List.of(server.endpoint())).withTimeout(Duration.ofSeconds(4));
    KvException failure =
        catchThrowableOfType(KvException.class, () -> KvClient.join(client(config).get("k")));
    assertThat(failure).hasMessage("etcdserver: no leader");
  }

  @ParameterizedTest
  @CsvSource({
    "INVALID_ARGUMENT, REFUSED",
    "RESOURCE_EXHAUSTED, REFUSED",
    "FAILED_PRECONDITION, REFUSED",
    "PERMISSION_DENIED, DENIED"
  })
  void aRejectionIsADefiniteFailure(Status.Code code, KvException.Kind kind) throws IOException {
    FakeServer server = server(Reply.failing(Status.fromCode(code), "no"));
    KvException failure = failure(client(server.endpoint()));
    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(failure.definite()).isTrue();
    assertThat(server.puts()).isEqualTo(1);
  }

  @Test
  void roundRobinUsesEachEndpointInTurn() throws IOException {
    FakeServer first = server();
    FakeServer second = server();
    KvClient client =
        client(
            KvClientConfig.of(List.of(first.endpoint(), second.endpoint()))
                .withChoice(KvClientConfig.Choice.ROUND_ROBIN));
    for (int i = 0; i < 4; i++) {
      KvClient.join(client.get("k"));
    }
    assertThat(first.ranges()).isEqualTo(2);
    assertThat(second.ranges()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "host", "host:port", "https://host", "ftp://host:1", "a b:1"})
  void rejectsAMalformedEndpoint(String endpoint) {
    assertThatThrownBy(() -> KvClientConfig.of(List.of(endpoint)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aRepeatableWriteFailsOverFromAnUnresponsiveNode() throws IOException {
    FakeServer other = server();
    List<CompletableFuture<?>> attempts = new CopyOnWriteArrayList<>();
    FakeServer silent = server(Collections.nCopies(20, Reply.silence()).toArray(Reply[]::new));
    var config =
        KvClientConfig.of(List.of(silent.endpoint(), other.endpoint()))
            .withAttemptTimeout(Duration.ofMillis(20));
    KvClient.join(
        client(config).withTimeout(Await.TIMEOUT).repeatingWrites(attempts::add).put("k", "v"));
    assertThat(attempts.getFirst()).isNotDone();
    assertThat(other.puts()).isPositive();
  }

  @Test
  void theOutcomeIsUnknownAfterAQuotaErrorOrARejectedRetry() throws IOException {
    KvClient client =
        client(
            server(
                    Reply.failing(
                        Status.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
                    Reply.failing(Status.UNAVAILABLE, "closed"),
                    Reply.failing(Status.NOT_FOUND, "no lease"))
                .endpoint());
    assertThat(failure(client).isDefinite()).isFalse();
    assertThat(failure(client.repeatingWrites(attempt -> {})).isDefinite()).isFalse();
  }

  @Test
  void anOverloadIsTransient() throws IOException {
    Reply overload = Reply.failing(Status.RESOURCE_EXHAUSTED, "etcdserver: too many requests");
    FakeServer server = server(overload, overload);
    assertThat(failure(client(server.endpoint())).isTransient()).isTrue();
    try (var client =
        KvClient.connectRequiringLeader(
            KvClientConfig.of(List.of(server.endpoint())).withTimeout(Await.TIMEOUT),
            KvSecurity.none())) {
      KvClient.join(client.put("k", "v"));
    }
    assertThat(server.puts()).isEqualTo(3);
  }

  @Test
  void acceptsIpv6AddressesAndUnderscores() throws IOException {
    FakeServer server = server();
    KvClient.join(
        client(server.endpoint().replace("127.0.0.1", "[::ffff:127.0.0.1]"), "never_used:2379")
            .put("k", "v"));
    assertThat(server.puts()).isEqualTo(1);
  }
}
