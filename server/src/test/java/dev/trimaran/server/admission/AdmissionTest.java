package dev.trimaran.server.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvSecurity;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.http.HttpGuard;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.metrics.GrpcMetrics;
import dev.trimaran.server.plain.FrameHandler;
import dev.trimaran.server.plain.PlainCalls;
import dev.trimaran.server.port.ClientLoops;
import dev.trimaran.server.port.Ports;
import dev.trimaran.testsupport.Await;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A port with a small memory budget, whose services hold no memory of their own. */
@Tag("slow")
class AdmissionTest {
  private static final String PUT = "etcdserverpb.KV/Put";
  private static final String TXN = "etcdserverpb.KV/Txn";
  private static final String RANGE = "etcdserverpb.KV/Range";
  private static final String DELETE = "etcdserverpb.KV/DeleteRange";
  private static final String RANGE_STREAM = "etcdserverpb.KV/RangeStream";
  private static final String WATCH = "etcdserverpb.Watch/Watch";
  private static final String RENEW = "etcdserverpb.Lease/LeaseKeepAlive";
  private static final int MAX_BYTES = 4 << 20;
  private static final byte[] EMPTY = RawHttp2.message(new byte[0]);
  private static final PutRequest LARGE =
      PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[1_000_000])).build();
  private static final PutRequest MEDIUM =
      PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[50_000])).build();

  private final MemoryAccount memory =
      new MemoryAccount(new MemoryPlan(16 << 20, 16 << 20, 0, 0, 8 << 20, 4 << 20));
  private final Reservation data = memory.pool(Purpose.KV_DATA).newReservation();
  private final AtomicInteger requests = new AtomicInteger();
  private final CompletableFuture<ServerCall<?, ?>> firstCall = new CompletableFuture<>();
  private final List<ServerServiceDefinition> services =
      Stream.of(
              KVGrpc.getServiceDescriptor(),
              WatchGrpc.getServiceDescriptor(),
              LeaseGrpc.getServiceDescriptor())
          .map(this::service)
          .toList();
  private final PlainCalls plain = new PlainCalls(services, new GrpcMetrics(services), MAX_BYTES);
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final Ports ports = listen();
  private final int port = ports.clientPorts().getFirst();

  AdmissionTest() throws IOException {
    data.set(16 << 20);
  }

  @SuppressWarnings("unchecked") // All marshallers can write any message.
  private ServerServiceDefinition service(ServiceDescriptor descriptor) {
    var service = ServerServiceDefinition.builder(descriptor);
    descriptor
        .getMethods()
        .forEach(method ->
            service.addMethod(
                (MethodDescriptor<Message, Message>) method, (call, headers) -> serve(call)));
    return service.build();
  }

  /**
   * Ranges get a large reply, deletions a medium one, watches and streamed ranges get endless
   * replies, and others a small one.
   */
  private ServerCall.Listener<Message> serve(ServerCall<Message, Message> call) {
    String name = call.getMethodDescriptor().getFullMethodName();
    firstCall.complete(call);
    call.request(1);
    return new ServerCall.Listener<>() {
      private boolean hasStarted;

      @Override
      public void onMessage(Message request) {
        requests.incrementAndGet();
        if (!hasStarted) {
          hasStarted = true;
          call.sendHeaders(new Metadata());
        }
        call.sendMessage(
            switch (name) {
              case RANGE -> LARGE;
              case DELETE -> MEDIUM;
              default -> PutRequest.getDefaultInstance();
            });
        call.request(1);
        onReady();
      }

      @Override
      public void onReady() {
        while (hasStarted && (name.equals(WATCH) || name.equals(RANGE_STREAM)) && call.isReady()) {
          call.sendMessage(LARGE);
        }
      }

      @Override
      public void onHalfClose() {
        if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
          call.close(Status.OK, new Metadata());
        }
      }
    };
  }

  private Ports listen() throws IOException {
    var address = new Ports.Address(new HostPort("127.0.0.1", FreePorts.pick()), PortTls.NONE);
    var options =
        new Ports.PortOptions(
            memory,
            "",
            List.of(address),
            Optional.empty(),
            false,
            MAX_BYTES,
            Integer.MAX_VALUE,
            Optional.empty());
    var posts =
        new HttpPostHandler() {
          @Override
          public boolean serves(String path) {
            return true;
          }

          @Override
          public void post(
              String path,
              Map<String, String> headers,
              Attributes connection,
              byte[] body,
              HttpPostHandler.ResponseStream response) {
            requests.incrementAndGet();
            response.sendWhole(HttpReply.text(200, "length " + body.length));
          }
        };
    HttpRoute live = query -> CompletableFuture.completedFuture(HttpReply.text(200, "ok"));
    return keep(
        Ports.open(
            ClientLoops.start(),
            options.withFrames(() -> new FrameHandler(plain, Integer.MAX_VALUE)),
            services,
            new HttpRoutes(Map.of("/livez", live), HttpGuard.OPEN, posts)));
  }

  private <T extends AutoCloseable> T keep(T resource) {
    opened.add(resource);
    return resource;
  }

  private long used(Purpose purpose) {
    return memory.pool(purpose).usedBytes();
  }

  private Reservation exhaust(Purpose purpose) {
    Reservation all = keep(memory.pool(purpose).newReservation());
    all.add(memory.pool(purpose).availableBytes());
    return all;
  }

  @AfterEach
  void allMemoryIsReleased() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
    data.close();
    Await.that("the account is empty")
        .untilAsserted(() -> assertThat(Purpose.values()).allMatch(purpose -> used(purpose) == 0));
  }

  @ParameterizedTest
  @EnumSource(names = {"RECEIVE_BUFFERS", "REQUESTS"})
  void largeRequestsWaitForMemoryOnEveryTransport(Purpose purpose) throws IOException {
    Reservation taken = exhaust(purpose);
    byte[] put = RawHttp2.message(LARGE.toByteArray());
    RawHttp2 grpc = keep(new RawHttp2(port));
    int call = grpc.open(PUT);
    int sent = grpc.offer(call, put, 0, put.length);
    RawClient frames = keep(RawClient.withFrames(port));
    frames.offer(Frames.call(1, PUT, "", LARGE.toByteArray()));
    RawClient http = keep(new RawClient(port));
    http.send("POST /x HTTP/1.0\r\nContent-Length: 900000\r\n\r\n");
    http.offer(new byte[900_000]);
    Await.until(
        "all requests wait",
        () ->
            memory.pool(Purpose.REQUESTS).denials() + memory.pool(Purpose.RECEIVE_BUFFERS).denials()
                >= 3);
    assertThat(requests).hasValue(0);
    taken.close();
    grpc.finish(call, put, sent);
    assertThat(grpc.awaitEnd(call).getCode()).isEqualTo(Code.OK);
    assertThat(frames.readStatus()).isEqualTo(Code.OK);
    assertThat(http.readAll()).endsWith("length 900000");
  }

  @Test
  void rejectsRequestsThatCannotFitAndKeepsTheirConnections() throws IOException {
    byte[] emptyComparisons = RawClient.repeat(new byte[] {10, 0}, 500_000);
    RawHttp2 grpc = keep(new RawHttp2(port));
    for (byte[] request :
        List.of(RawHttp2.message(emptyComparisons), RawHttp2.compressed(emptyComparisons))) {
      assertThat(grpc.call(TXN, request).toString())
          .contains("RESOURCE_EXHAUSTED", "memory for requests");
    }
    RawClient frames = keep(RawClient.withFrames(port));
    for (byte[] request : List.of(emptyComparisons, new byte[MAX_BYTES])) {
      frames.send(Frames.call(1, TXN, "", request));
      assertThat(frames.readStatus()).isEqualTo(Code.RESOURCE_EXHAUSTED);
    }
    RawClient http = keep(new RawClient(port));
    http.send("POST /x HTTP/1.0\r\nContent-Length: 5000000\r\n\r\n" + "x".repeat(5_000_000));
    assertThat(http.readAll()).startsWith("HTTP/1.1 429").contains("memory for receive_buffers");
    assertThat(requests).hasValue(0);

    assertThat(grpc.call(PUT, RawHttp2.compressed(LARGE.toByteArray())).getCode())
        .isEqualTo(Code.OK);
    frames.send(Frames.call(1, PUT, "", new byte[0]));
    assertThat(frames.readStatus()).isEqualTo(Code.OK);
  }

  @Test
  void evictsAStalledUploadForARequestThatWaits() throws IOException {
    RawHttp2 stalled = keep(new RawHttp2(port));
    int call = stalled.open(PUT);
    stalled.offer(call, RawHttp2.message(new byte[3 << 20]), 0, 100);
    stalled.sync();
    assertThat(keep(new RawHttp2(port)).call(PUT, RawHttp2.message(LARGE.toByteArray())).getCode())
        .isEqualTo(Code.OK);
    assertThat(stalled.awaitEnd(call).getDescription()).contains("too slowly");
  }

  @Test
  void releasesAnUnfinishedMessageWhenTheServiceEndsItsCall() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    int call = grpc.open(RENEW);
    grpc.offer(call, RawHttp2.message(new byte[1 << 20]), 0, 100);
    grpc.sync();
    assertThat(used(Purpose.RECEIVE_BUFFERS)).isGreaterThan(1 << 20);
    firstCall.join().close(Status.ABORTED, new Metadata());
    assertThat(grpc.awaitEnd(call).getCode()).isEqualTo(Code.ABORTED);
    Await.until("the message is released", () -> used(Purpose.RECEIVE_BUFFERS) == 0);
    grpc.sync();
    assertThat(grpc.resets).contains(call);
  }

  @Test
  void resetsAnEndedCallOnlyIfItsClientIsStillSending() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    int call = grpc.open(RENEW);
    firstCall.join().close(Status.UNAVAILABLE, new Metadata());
    assertThat(grpc.awaitEnd(call).getCode()).isEqualTo(Code.UNAVAILABLE);
    grpc.sync();
    assertThat(grpc.resets).isEmpty();

    grpc.socket.send(RawHttp2.frame(Http2FrameTypes.DATA, 0, call, new byte[1]));
    grpc.sync();
    assertThat(grpc.resets).contains(call);
  }

  @Test
  void limitsOpenCallsButServesOtherConnections() throws IOException {
    RawHttp2 greedy = keep(new RawHttp2(port));
    for (int i = 0; i < 2_000; i++) {
      greedy.open(WATCH);
    }
    greedy.sync();
    assertThat(greedy.ends.values())
        .hasSizeBetween(1, 1_000)
        .allMatch(status -> status.getCode() == Code.UNAVAILABLE);
    assertThat(keep(new RawHttp2(port)).call(PUT, EMPTY).getCode()).isEqualTo(Code.OK);
  }

  @Test
  void aBurstWaitsInTheClientButNotBehindStreams() throws Exception {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    AutoCloseable shutdown = channel::shutdownNow;
    keep(shutdown);
    for (int i = 0; i < 300; i++) {
      var watch = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
      watch.start(new ClientCall.Listener<>() {}, new Metadata());
    }
    var put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[12_000])).build();
    var kv = KVGrpc.newFutureStub(channel).withDeadlineAfter(Await.TIMEOUT);
    for (var reply : Stream.generate(() -> kv.put(put)).limit(2_000).toList()) {
      reply.get();
    }
    assertThat(requests).hasValue(2_000);
  }

  @Test
  void deletionsRenewalsAndProbesHaveAReserve() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    RawClient frames = keep(RawClient.withFrames(port));
    exhaust(Purpose.REQUESTS).add(memory.plan().workBytes() / 16);
    assertThat(grpc.call(PUT, EMPTY).getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
    assertThat(grpc.call("etcdserverpb.KV/DeleteRange", EMPTY).getCode()).isEqualTo(Code.OK);
    frames.send(Frames.call(1, RENEW, "", new byte[0]));
    assertThat(frames.readFrame().type()).isEqualTo(Frames.MESSAGE);
    assertThat(RawClient.get(port, "/livez")).endsWith("ok");
  }

  @Test
  void transactionsMayUseHalfOfTheReserve() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    RawClient frames = keep(RawClient.withFrames(port));
    Reservation taken = exhaust(Purpose.REQUESTS);
    taken.add(memory.plan().workBytes() / 16);
    assertThat(grpc.call(TXN, EMPTY).getCode()).isEqualTo(Code.OK);
    frames.send(Frames.call(1, TXN, "", new byte[0]));
    assertThat(frames.readStatus()).isEqualTo(Code.OK);

    taken.add(memory.plan().workBytes() / 32);
    assertThat(grpc.call(TXN, EMPTY).getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
    assertThat(grpc.call("etcdserverpb.KV/DeleteRange", EMPTY).getCode()).isEqualTo(Code.OK);
  }

  @Test
  void manyConnectionsWithAFewStreamsEachLeaveMemoryForShortCalls() throws IOException {
    RawHttp2 healthy = keep(new RawHttp2(port));
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 500; i++) {
                RawHttp2 idle = keep(new RawHttp2(port));
                for (int call = 0; call < ClientConnection.FEW_CALLS; call++) {
                  idle.open(WATCH);
                }
                idle.sync();
              }
            })
        .isInstanceOf(IOException.class);
    byte[] put =
        PutRequest.newBuilder()
            .setValue(ByteString.copyFrom(new byte[20_000]))
            .build()
            .toByteArray();
    assertThat(healthy.call(PUT, RawHttp2.message(put)).getCode()).isEqualTo(Code.OK);
  }

  @Test
  void evictsCallsWithoutARequestWhileMemoryIsShort() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    keep(memory.pool(Purpose.REQUESTS).newReservation()).add(2 << 20);
    int first = grpc.open(PUT);
    for (int i = 0; i < 400; i++) {
      grpc.open(PUT);
    }
    grpc.sync();
    exhaust(Purpose.REQUESTS);
    assertThat(grpc.awaitEnd(first).getDescription()).contains("no progress");
  }

  @Test
  void aRequestInOneFrameIsServedAndReleasedWithItsCall() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    for (byte[] request : List.of(EMPTY, RawHttp2.compressed(new byte[0]))) {
      int call = grpc.open(PUT);
      grpc.finishAtOnce(call, request);
      assertThat(grpc.awaitEnd(call).getCode()).isEqualTo(Code.OK);
    }
    assertThat(requests).hasValue(2);
    Await.until("the calls have ended", () -> used(Purpose.REQUESTS) == 0);
  }

  @Test
  void aLargeRequestOnAnotherPortDoesNotCountAsOpenCalls() throws IOException {
    keep(new Admission(memory).heap.newReservation(5 << 20)).add(5 << 20);
    RawHttp2 grpc = keep(new RawHttp2(port));
    for (int i = 0; i < ClientConnection.FEW_CALLS; i++) {
      grpc.open(WATCH);
    }
    assertThat(grpc.call(PUT, EMPTY).getCode()).isEqualTo(Code.OK);
  }

  @Test
  void theJavaClientRetriesACallBeyondTheLimit() {
    Reservation taken = exhaust(Purpose.REQUESTS);
    taken.add(memory.plan().workBytes() / 16);
    var put = javaClient(port).put("key", "");
    Await.until("the call was rejected", () -> memory.pool(Purpose.REQUESTS).denials() > 0);
    taken.close();
    put.join();
    assertThat(requests).hasValue(1);
  }

  private KvClient javaClient(int target) {
    return keep(
        KvClient.connectRequiringLeader(
            KvClientConfig.of(List.of("127.0.0.1:" + target)).withTimeout(Await.TIMEOUT),
            KvSecurity.none(),
            Map.of()));
  }

  @Test
  void probesAndOtherPortsAreServedAtTheConnectionLimit() throws IOException {
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 500; i++) {
                keep(new RawHttp2(port));
              }
            })
        .isInstanceOf(IOException.class);
    assertThat(opened).hasSizeGreaterThan(128);
    for (int i = 0; i < 3 * Admission.PROBE_CONNECTIONS; i++) {
      keep(new RawClient(port));
    }
    assertThat(RawClient.get(port, "/livez")).endsWith("ok");
    assertThat(keep(new RawHttp2(listen().clientPorts().getFirst())).call(PUT, EMPTY).getCode())
        .isEqualTo(Code.OK);
  }

  @Test
  void closesTheConnectionWithTheMostCallsWhenDataNeedsItsMemory() throws IOException {
    data.set(0);
    RawHttp2 greedy = keep(new RawHttp2(port));
    RawHttp2 modest = keep(new RawHttp2(port));
    for (int i = 0; i < 3_300; i++) {
      greedy.open(WATCH);
    }
    greedy.sync();
    data.set(16 << 20);
    Await.until("the calls have ended", () -> used(Purpose.REQUESTS) == 0);
    assertThat(modest.call(PUT, EMPTY).getCode()).isEqualTo(Code.OK);
  }

  @Test
  void stopsReadingAStreamWhoseSmallRepliesAreUnread() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    byte[] renewals = RawClient.repeat(EMPTY, 1_000_000);
    int call = grpc.open(RENEW);
    int sent = 0;
    while (requests.get() < 14_000) {
      sent = grpc.offer(call, renewals, sent, renewals.length);
    }
    assertThat(grpc.offer(call, renewals, sent, renewals.length)).isLessThan(2 << 20);
    assertThat(requests).hasValueLessThan(20_000);
  }

  @Test
  void freesUnreadRepliesWhileMemoryIsShort() throws IOException {
    exhaust(Purpose.SEND_BUFFERS);
    keep(RawClient.withFrames(port)).send(Frames.call(1, WATCH, "", new byte[0]));
    assertThat(keep(new RawHttp2(port)).call(RANGE, EMPTY).getDescription()).isEqualTo("reset");
    Await.until("both calls have ended", () -> requests.get() == 2 && used(Purpose.REQUESTS) == 0);
  }

  @Test
  void keepsRepliesThatWaitForTheirTurnOnASlowConnection() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    for (int i = 0; i < 90; i++) {
      grpc.finishAtOnce(grpc.open(DELETE), EMPTY);
    }
    Await.until("the calls have started", () -> requests.get() == 90);
    exhaust(Purpose.SEND_BUFFERS);
    byte[] oneFrame = ByteBuffer.allocate(4).putInt(16 << 10).array();
    for (int turn = 0; turn < 55; turn++) {
      grpc.socket.send(RawHttp2.frame(Http2FrameTypes.WINDOW_UPDATE, 0, 0, oneFrame));
      grpc.sync();
      Await.pause(Duration.ofMillis(100));
    }
    assertThat(grpc.resets).isEmpty();
  }

  @Test
  void aPlainReplyOvertakesTheBacklogOfWatches() throws IOException {
    RawClient frames = keep(RawClient.withFrames(port));
    for (int id = 1; id <= 30; id++) {
      frames.send(Frames.call(id, WATCH, "", new byte[0]));
    }
    Await.until("the watches have started", () -> requests.get() == 30);
    frames.send(Frames.call(99, PUT, "", new byte[0]));
    Await.until("the put has been read", () -> requests.get() == 31);
    long bytesBefore = 0;
    for (var frame = frames.readFrame(); frame.id() != 99; frame = frames.readFrame()) {
      bytesBefore += frame.body().length;
    }
    assertThat(bytesBefore).isLessThan(15_000_000);
  }

  @Test
  void shutdownDoesNotTimeOutOnUnfinishedRequestsOrUnreadReplies() throws IOException {
    RawHttp2 grpc = keep(new RawHttp2(port));
    grpc.open(PUT);
    grpc.finish(grpc.open(RANGE), EMPTY, 0);
    grpc.finish(grpc.open(RANGE_STREAM), EMPTY, 0);
    Await.until("the calls have started", () -> requests.get() == 2);
    ports.drain();
    var polls = new AtomicInteger();
    ports.awaitCalls(
        List.of(),
        new CompletableFuture<Void>() {
          @Override
          public boolean isDone() {
            polls.incrementAndGet();
            return false;
          }
        });
    assertThat(polls).as("polls, of 1,000 until the timeout").hasValueLessThan(600);
  }

  @Test
  void shutdownDoesNotCountStalledPlainStreamsAsWork() throws IOException {
    RawClient frames = keep(RawClient.withFrames(port));
    frames.send(Frames.call(1, WATCH, "", new byte[0]));
    frames.send(Frames.call(2, RANGE_STREAM, "", new byte[0]));
    Await.until("the streams have started", () -> requests.get() == 2);
    plain.drain();
    Await.until("both streams wait for the client", () -> !plain.streams().isWorking());
    assertThat(plain.streams().isIdle()).isFalse();
    plain.streams().end();
    Await.until("the unread ends do not count", () -> plain.streams().isIdle());
  }
}
