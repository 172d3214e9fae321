package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that stop reading or sending use only their memory budget, and only until other work
 * needs it.
 */
@Tag("slow")
final class SlowClientsTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final int LARGE = 900_000;

  /**
   * The amount sent to a client that does not read, which is less than a large event. If a whole
   * event were buffered, gRPC would not report the end of the call until the client had read that
   * event.
   */
  private static final int WINDOW = 65_535;

  private final BlockingQueue<Status> ended = new LinkedBlockingQueue<>();
  private final AtomicInteger events = new AtomicInteger();
  private ApiFixture node;
  private final SmallMemory memory = new SmallMemory();
  private ManagedChannel channel;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = memory.start(directory);
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", node.port())
            .usePlaintext()
            .flowControlWindow(WINDOW)
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    try {
      memory.awaitReleased();
    } finally {
      node.close();
    }
  }

  // ---- reads

  private static ReadReq read(String stream, boolean subscription) {
    var options =
        ReadReq.Options.newBuilder()
            .setStream(
                ReadReq.Options.StreamOptions.newBuilder()
                    .setStreamIdentifier(GroupClients.stream(stream))
                    .setStart(EMPTY))
            .setNoFilter(EMPTY)
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setStructured(EMPTY));
    return ReadReq.newBuilder()
        .setOptions(
            subscription
                ? options.setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance())
                : options.setCount(Long.MAX_VALUE))
        .build();
  }

  /** A subscription that requests the given number of messages. */
  private ClientCall<ReadReq, ReadResp> subscribe(int messages) {
    ClientCall<ReadReq, ReadResp> call =
        channel.newCall(StreamsGrpc.getReadMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(ReadResp message) {
            events.addAndGet(message.hasEvent() ? 1 : 0);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            ended.add(status);
          }
        },
        new Metadata());
    call.request(messages);
    call.sendMessage(read("large", true));
    call.halfClose();
    return call;
  }

  private Status next() {
    return Await.value("a call ends", () -> Optional.ofNullable(ended.poll(1, TimeUnit.SECONDS)));
  }

  private void writeEvents() {
    GroupClients groups = new GroupClients(node);
    for (int i = 0; i < 4; i++) {
      groups.append("large", 1, "{}", "x".repeat(LARGE));
    }
    groups.append("small", 3);
  }

  private List<ClientCall<ReadReq, ReadResp>> stallSubscribers() {
    writeEvents();
    var calls = Stream.generate(() -> subscribe(1)).limit(20).toList();
    memory.awaitDenial(Purpose.SEND_BUFFERS);
    return calls;
  }

  @Test
  void stalledSubscribersDelayLargeEventsButLoseNone() {
    var calls = stallSubscribers();
    assertThat(memory.used(Purpose.SEND_BUFFERS)).isLessThan(SmallMemory.BYTES * 3 / 4);
    assertThat(StreamsGrpc.newBlockingStub(channel).read(read("small", false)))
        .toIterable()
        .hasSize(3);
    calls.forEach(call -> call.request(100));
    Await.until("all events arrive", () -> events.get() == 4 * calls.size());
    assertThat(ended).isEmpty();
  }

  @Test
  void aReadIsRejectedIfItsMemoryDoesNotBecomeFree() {
    writeEvents();
    try (var _ = memory.exhaust(Purpose.SEND_BUFFERS)) {
      subscribe(100);
      Await.until(
          "the call ends",
          () -> {
            memory.pass(Duration.ofMinutes(1));
            return !ended.isEmpty();
          });
      assertBusy(Code.UNAVAILABLE, "send_buffers");
    }
  }

  private void assertBusy(Code code, String text) {
    Status status = next();
    assertThat(status.getCode()).isEqualTo(code);
    assertThat(status.getDescription()).contains("Server Is Too Busy", text);
  }

  @Test
  void aStreamCanBeDeletedWhileAppendsAreRejected() {
    writeEvents();
    try (var _ = memory.exhaust(Purpose.EVENT_CALLS)) {
      append(10).onCompleted();
      assertBusy(Code.ABORTED, "event_calls");
      var request = DeleteReq.newBuilder();
      request.getOptionsBuilder().setStreamIdentifier(GroupClients.stream("large")).setAny(EMPTY);
      assertThat(StreamsGrpc.newBlockingStub(channel).delete(request.build()).hasPosition())
          .isTrue();
    }
  }

  // ---- appends

  private static AppendReq event(int bytes) {
    return AppendReq.newBuilder()
        .setProposedMessage(
            AppendReq.ProposedMessage.newBuilder()
                .setId(UUID.newBuilder().setString(java.util.UUID.randomUUID().toString()))
                .putMetadata("type", "t")
                .putMetadata("content-type", "application/octet-stream")
                .setData(ByteString.copyFrom(new byte[bytes])))
        .build();
  }

  /** Starts an unfinished append of one event. Its outcome is reported to {@link #ended}. */
  private StreamObserver<AppendReq> append(int bytes) {
    StreamObserver<AppendReq> call =
        StreamsGrpc.newStub(channel)
            .append(
                new StreamObserver<>() {
                  @Override
                  public void onNext(AppendResp message) {}

                  @Override
                  public void onError(Throwable failure) {
                    ended.add(Status.fromThrowable(failure));
                  }

                  @Override
                  public void onCompleted() {
                    ended.add(Status.OK);
                  }
                });
    call.onNext(
        AppendReq.newBuilder()
            .setOptions(
                AppendReq.Options.newBuilder()
                    .setStreamIdentifier(GroupClients.stream("appended"))
                    .setAny(EMPTY))
            .build());
    call.onNext(event(bytes));
    return call;
  }

  @Test
  void unfinishedAppendsAreBoundedAndFailWhenTheirMemoryIsNeeded() {
    for (int held = 1; held <= 4; held++) {
      append(LARGE);
      awaitHeld(held);
    }
    append(LARGE);
    assertBusy(Code.ABORTED, "for an append");
    append(10).onCompleted();
    assertThat(next().isOk()).isTrue();

    Await.until(
        "a stalled append fails",
        () -> {
          memory.pass(Duration.ofSeconds(10));
          memory.account.pool(Purpose.KV_CALLS).countDenial();
          return !ended.isEmpty();
        });
    assertBusy(Code.ABORTED, "has stopped reading or sending");
  }

  @Test
  void aReceivedAppendWaitsForMemoryToCopyItsEvents() {
    StreamObserver<AppendReq> call = append(LARGE);
    awaitHeld(1);
    try (var _ = memory.exhaust(Purpose.KV_CALLS)) {
      call.onCompleted();
      memory.awaitDenial(Purpose.EVENT_CALLS);
      assertThat(ended).isEmpty();
    }
    assertThat(next().isOk()).isTrue();
  }

  private void awaitHeld(int appends) {
    Await.until(
        "the events have arrived",
        () -> memory.used(Purpose.EVENT_CALLS) >= (long) appends * LARGE);
  }
}
