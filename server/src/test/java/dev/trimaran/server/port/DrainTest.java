package dev.trimaran.server.port;

import static dev.trimaran.server.InProcessCluster.join;
import static dev.trimaran.server.InProcessCluster.single;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.events.client.log.AwaitEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.HttpGuard;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The outcome of each kind of call whose port stops before the service has replied. */
@Tag("slow")
class DrainTest {

  @TempDir private Path directory = Path.of("");

  static Stream<Arguments> finishedCalls() {
    return Stream.of(
        Arguments.of(KVGrpc.getPutMethod(), PutRequest.getDefaultInstance()),
        Arguments.of(KVGrpc.getRangeStreamMethod(), RangeRequest.getDefaultInstance()),
        Arguments.of(StreamsGrpc.getReadMethod(), ReadReq.getDefaultInstance()),
        Arguments.of(
            LeaseGrpc.getLeaseKeepAliveMethod(), LeaseKeepAliveRequest.getDefaultInstance()),
        Arguments.of(
            StreamsGrpc.getBatchAppendMethod(),
            BatchAppendReq.newBuilder().setIsFinal(true).build()));
  }

  static Stream<Arguments> openEndedCalls() {
    var subscription =
        ReadReq.Options.newBuilder()
            .setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance());
    return Stream.of(
        Arguments.of(WatchGrpc.getWatchMethod(), WatchRequest.getDefaultInstance()),
        Arguments.of(EventLogGrpc.getAwaitEventsMethod(), AwaitEventsRequest.getDefaultInstance()),
        Arguments.of(StreamsGrpc.getBatchAppendMethod(), BatchAppendReq.getDefaultInstance()),
        Arguments.of(
            StreamsGrpc.getReadMethod(), ReadReq.newBuilder().setOptions(subscription).build()));
  }

  @ParameterizedTest
  @MethodSource("finishedCalls")
  void anAcceptedRequestGetsItsReply(MethodDescriptor<Message, Message> method, Message request)
      throws IOException {
    try (var call = new HeldCall(method, request)) {
      Await.pause(Duration.ofMillis(400)); // A port that does not wait would close meanwhile.
      call.reply();
      boolean endsItself = method.getType().clientSendsOneMessage();
      assertThat(join(call.end)).isEqualTo(endsItself ? Status.Code.OK : Status.Code.UNAVAILABLE);
      assertThat(call.replies).hasValue(1);
    }
  }

  @ParameterizedTest
  @MethodSource("openEndedCalls")
  void drainingClosesAnOpenEndedCallAsUnavailable(
      MethodDescriptor<Message, Message> method, Message request) throws IOException {
    try (var call = new HeldCall(method, request)) {
      assertThat(call.wasIdle).isTrue();
      assertThat(join(call.end)).isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  @Test
  @SuppressWarnings("unchecked")
  void aCallThatNeverCompletesDoesNotBlockShutdown() throws IOException {
    var put = (MethodDescriptor<Message, Message>) (MethodDescriptor<?, ?>) KVGrpc.getPutMethod();
    try (var call = new HeldCall(put, PutRequest.getDefaultInstance())) {
      assertThat(join(call.end)).isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  /** A call whose request has reached the service, on a port that has begun to stop. */
  private final class HeldCall implements AutoCloseable {
    final CompletableFuture<Status.Code> end = new CompletableFuture<>();
    final AtomicInteger replies = new AtomicInteger();

    /** Whether the call was closed as soon as the port began to stop. */
    final boolean wasIdle;

    private final CompletableFuture<ServerCall<Message, Message>> held = new CompletableFuture<>();
    private final MethodDescriptor<Message, Message> method;
    private final ManagedChannel channel;
    private final CompletableFuture<Void> stopped;

    HeldCall(MethodDescriptor<Message, Message> method, Message request) throws IOException {
      this.method = method;
      Ports ports = open();
      channel =
          NettyChannelBuilder.forAddress("127.0.0.1", ports.clientPorts().getFirst())
              .usePlaintext()
              .build();
      send(request);
      ServerCall<Message, Message> accepted = join(held);
      ports.drain();
      wasIdle = accepted.isCancelled();
      stopped =
          CompletableFuture.runAsync(
              () -> {
                ports.awaitCalls(List.of(), new CompletableFuture<>());
                ports.close();
              },
              Thread.ofVirtual()::start);
    }

    private Ports open() throws IOException {
      var service = ServerServiceDefinition.builder(requireNonNull(method.getServiceName()));
      service.addMethod(
          method,
          (call, headers) -> {
            call.request(1);
            return new ServerCall.Listener<>() {
              @Override
              public void onMessage(Message message) {
                held.complete(call);
              }
            };
          });
      ServerConfig config = single(directory);
      var addresses = Ports.Address.ofClients(config, ServerTls.load(config));
      return Ports.open(
          ClientLoops.start(),
          new Ports.PortOptions(
              MemoryAccount.forRoles(),
              "",
              addresses,
              Optional.empty(),
              false,
              1024,
              9,
              Optional.empty()),
          List.of(service.build()),
          new HttpRoutes(Map.of(), HttpGuard.OPEN));
    }

    private void send(Message request) {
      ClientCall<Message, Message> call = channel.newCall(method, CallOptions.DEFAULT);
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onMessage(Message message) {
              replies.incrementAndGet();
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              end.complete(status.getCode());
            }
          },
          new Metadata());
      call.request(2);
      call.sendMessage(request);
      if (method.getType().clientSendsOneMessage()) {
        call.halfClose();
      }
    }

    void reply() {
      ServerCall<Message, Message> call = join(held);
      var marshaller = (MethodDescriptor.PrototypeMarshaller<?>) method.getResponseMarshaller();
      call.sendHeaders(new Metadata());
      call.sendMessage((Message) requireNonNull(marshaller.getMessagePrototype()));
      if (method.getType().clientSendsOneMessage()) {
        call.close(Status.OK, new Metadata());
      }
    }

    @Override
    public void close() {
      join(stopped);
      channel.shutdownNow();
    }
  }
}
