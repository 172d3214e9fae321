package dev.trimaran.server.plain;

import static dev.trimaran.server.InProcessCluster.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.KvSecurity;
import dev.trimaran.raft.client.Watch;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.http.HttpGuard;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.metrics.GrpcMetrics;
import dev.trimaran.server.port.ClientLoops;
import dev.trimaran.server.port.Ports;
import dev.trimaran.testsupport.Await;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every transport enforces the same limits, and terminates calls in the same way. */
@Tag("slow")
class PlainCallsTest {
  enum Route {
    DIRECT,
    FRAMES,
    GRPC
  }

  private final List<ServerCallStreamObserver<PutResponse>> puts = new CopyOnWriteArrayList<>();
  private final CompletableFuture<ServerCallStreamObserver<WatchResponse>> watch =
      new CompletableFuture<>();
  private final List<ServerServiceDefinition> services =
      List.of(
          new KVGrpc.KVImplBase() {
            @Override
            public void put(PutRequest request, StreamObserver<PutResponse> reply) {
              puts.add((ServerCallStreamObserver<PutResponse>) reply);
            }
          }.bindService(),
          new WatchGrpc.WatchImplBase() {
            @Override
            public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> reply) {
              watch.complete((ServerCallStreamObserver<WatchResponse>) reply);
              return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {}

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
              };
            }
          }.bindService());
  private final GrpcMetrics metrics = new GrpcMetrics(services);
  private final PlainCalls plain = new PlainCalls(services, metrics, 1024);
  private final HostPort address = new HostPort("127.0.0.1", FreePorts.pick());
  private final List<AutoCloseable> opened = new ArrayList<>();

  private Ports listen(Route route) throws IOException {
    var options =
        new Ports.PortOptions(
            MemoryAccount.forRoles(),
            "",
            List.of(new Ports.Address(address, PortTls.NONE)),
            Optional.empty(),
            false,
            1024,
            2,
            Optional.of(metrics));
    Ports ports =
        Ports.open(
            ClientLoops.start(),
            route == Route.GRPC ? options : options.withFrames(() -> new FrameHandler(plain, 2)),
            services,
            new HttpRoutes(Map.of(), HttpGuard.OPEN));
    opened.add(ports);
    return ports;
  }

  private KvClient connect(Route route) {
    var client =
        KvClient.connectRequiringLeader(
            KvClientConfig.of(List.of(address.toString())).withTimeout(Await.TIMEOUT),
            KvSecurity.none(),
            route == Route.DIRECT
                ? Map.of(address.toString(), new DirectCalls(plain, true))
                : Map.of());
    opened.add(client);
    return client;
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private void answer(int put) {
    Await.until("the put has arrived", () -> puts.size() > put);
    puts.get(put).onNext(PutResponse.getDefaultInstance());
    puts.get(put).onCompleted();
  }

  private static KvException failureOf(CompletableFuture<?> call) {
    return (KvException) join(call.handle((result, failure) -> failure));
  }

  @ParameterizedTest
  @EnumSource
  void limitsAndCountsCalls(Route route) throws IOException {
    listen(route);
    KvClient client = connect(route);
    var calls = List.of(client.put("a", ""), client.put("b", ""), client.put("c", ""));
    Await.until("the limit is reached", () -> puts.size() == (route == Route.DIRECT ? 3 : 2));
    assertThat(plain.isIdle()).isEqualTo(route == Route.GRPC);
    assertThat(plain.connections).hasSize(route == Route.FRAMES ? 1 : 0);
    IntStream.range(0, 3).forEach(this::answer);
    calls.forEach(call -> join(call));
    Await.until(
        "the calls are counted", () -> metrics.completedCalls(KVGrpc.SERVICE_NAME).requests() == 3);
    for (int bytes : List.of(50_000, 2_000)) {
      KvException failure = failureOf(client.put("large", "x".repeat(bytes)));
      assertThat(failure).hasMessageContaining("exceeds maximum size 1024");
      assertThat(failure.definite()).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void shutdownCompletesAcceptedCallsAndRejectsNewCalls(Route route) throws IOException {
    Ports ports = listen(route);
    KvClient client = connect(route);
    var accepted = client.put("a", "");
    Await.until("the put has arrived", () -> puts.size() == 1);
    plain.drain();
    ports.drain();
    var stopped =
        CompletableFuture.runAsync(
            () -> ports.awaitCalls(List.of(plain.streams()), new CompletableFuture<>()),
            Thread::startVirtualThread);
    Await.pause(Duration.ofMillis(400)); // A port that does not wait would stop meanwhile.
    assertThat(stopped).isNotDone();
    answer(0);
    join(accepted);
    join(stopped);
    Await.until(
        "a new call is rejected",
        () -> failureOf(client.withTimeout(Duration.ofMillis(100)).put("b", "")).definite());
    assertThat(puts).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void aTimeoutCancelsTheCallAndLeavesItsOutcomeUnknown(Route route) throws IOException {
    listen(route);
    KvClient client = connect(route).withTimeout(Duration.ofMillis(100));
    Await.until(
        "a put times out in the service",
        () -> !failureOf(client.put("a", "")).definite() && !puts.isEmpty());
    Await.until("the call is canceled", () -> puts.getLast().isCancelled() && plain.isIdle());
  }

  @ParameterizedTest
  @EnumSource(names = {"DIRECT", "FRAMES"})
  void aSlowWatcherAppliesBackpressureToTheService(Route route) throws IOException {
    listen(route);
    var resumed = new CompletableFuture<Boolean>();
    var received = new AtomicInteger();
    Watch running =
        connect(route)
            .watch(
                WatchCreateRequest.getDefaultInstance(),
                new WatchListener() {
                  @Override
                  public void response(WatchResponse response) {
                    join(resumed);
                    received.incrementAndGet();
                  }

                  @Override
                  public void ended(KvException failure) {}
                });
    var stream = join(watch);
    var sent = new AtomicInteger();
    while (stream.isReady()) {
      assertThat(sent.incrementAndGet()).isLessThan(1000);
      stream.onNext(WatchResponse.newBuilder().setCancelReason("x".repeat(100_000)).build());
    }
    resumed.complete(true);
    Await.until(
        "all responses have arrived", () -> received.get() == sent.get() && stream.isReady());
    running.close();
    Await.until("the stream is canceled", stream::isCancelled);
  }

  @Test
  void fallsBackToGrpcIfTheGreetingIsAcceptedButNoPingReturns() throws IOException {
    try (var proxy = new ServerSocket(address.port(), 1, InetAddress.getByName(address.host()))) {
      var _ = connect(Route.FRAMES).put("a", "");
      try (Socket first = proxy.accept()) {
        first.getInputStream().skipNBytes(Frames.GREETING.length());
        first.getOutputStream().write(Frames.ACCEPTED.getBytes(UTF_8));
        assertThat(first.getInputStream().readNBytes(Frames.HEADER_BYTES))
            .isEqualTo(Frames.empty(Frames.PING, 0));
      }
      try (Socket second = proxy.accept()) {
        assertThat(second.getInputStream().readNBytes(3)).asString(UTF_8).isEqualTo("PRI");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ffffffff0100000001",
        "000000006300000001",
        "0000000401000000017fffffff",
        "000000040100000001ffffffff"
      })
  void anInvalidFrameClosesTheConnection(String frame) throws IOException {
    listen(Route.FRAMES);
    try (var socket = new Socket(address.host(), address.port())) {
      socket.setSoTimeout((int) Await.TIMEOUT.toMillis());
      socket.getOutputStream().write(Frames.GREETING.getBytes(UTF_8));
      assertThat(socket.getInputStream().readNBytes(4)).asString(UTF_8).isEqualTo(Frames.ACCEPTED);
      socket.getOutputStream().write(HexFormat.of().parseHex(frame));
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }
}
