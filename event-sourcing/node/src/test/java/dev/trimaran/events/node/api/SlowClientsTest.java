package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that take or finish nothing use up what there is for them, and never the heap. */
final class SlowClientsTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final int LARGE = 900_000;

  /** Room for two large events, not for three. */
  private static final long HELD = 2 * LARGE + 100_000;

  /**
   * What is sent to a client that takes nothing: less than a large event. With one in its buffers,
   * gRPC would not tell the client that its call has ended until it takes that event.
   */
  private static final int WINDOW = 65_535;

  private final BlockingQueue<Status> ended = new LinkedBlockingQueue<>();
  private final AtomicInteger events = new AtomicInteger();
  private ApiFixture node;
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new ApiFixture(directory);
    EventServices with = node.services();
    ApiConfig config =
        new ApiConfig(
            ApiConfig.PROTOCOL_VERSION,
            with.config().writeTimeout(),
            with.config().pageEvents(),
            with.config().pageBytes(),
            HELD,
            with.config().packMark());
    var services =
        new EventServices(
            with.reader(),
            with.links(),
            with.writer(),
            with.barrier(),
            with.cluster(),
            with.clock(),
            with.randomness(),
            with.limits(),
            with.callers(),
            config);
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addServices(services.definitions(List.of()))
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
            .usePlaintext()
            .flowControlWindow(WINDOW)
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
    node.close();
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

  /** A subscription that takes so many messages. */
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

  @Test
  void readersThatTakeNothingAreBounded() {
    GroupClients groups = new GroupClients(node);
    for (int i = 0; i < 4; i++) {
      groups.append("large", 1, "{}", "x".repeat(LARGE));
    }
    groups.append("small", 3);
    List<ClientCall<ReadReq, ReadResp>> calls = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      calls.add(subscribe(1)); // the confirmation
    }
    for (int i = 0; i < 3; i++) {
      Status status = next();
      assertThat(status.getCode()).isEqualTo(Code.UNAVAILABLE);
      assertThat(status.getDescription()).contains("too busy");
    }
    assertThat(ended).isEmpty();
    List<ReadResp> small = new ArrayList<>();
    StreamsGrpc.newBlockingStub(channel).read(read("small", false)).forEachRemaining(small::add);
    assertThat(small).filteredOn(ReadResp::hasEvent).hasSize(3);

    calls.forEach(call -> call.cancel("it has seen enough", null));
    next();
    next();
    subscribe(100);
    Await.until(
        "a new subscriber receives the events",
        () -> {
          // The node rejects subscribers until it has noticed the cancellations.
          if (ended.poll() != null) {
            events.set(0);
            subscribe(100);
          }
          return events.get() >= 4;
        });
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

  /** An append of one event that is not finished yet; how it ends comes to {@link #ended}. */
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
  void appendsThatAreNotFinishedAreBounded() {
    List<StreamObserver<AppendReq>> calls = List.of(append(LARGE), append(LARGE), append(LARGE));
    Status refused = next();
    assertThat(refused.getCode()).isEqualTo(Code.UNAVAILABLE);
    assertThat(refused.getDescription()).contains("too busy");
    append(10).onCompleted();
    assertThat(next().isOk()).isTrue();
    assertThat(ended).isEmpty();

    calls.forEach(StreamObserver::onCompleted); // nobody hears that of the one that was refused
    assertThat(next().isOk()).isTrue();
    assertThat(next().isOk()).isTrue();
    append(LARGE).onCompleted();
    assertThat(next().isOk()).isTrue();
  }
}
