package dev.trimaran.raft.kv.api;

import static dev.trimaran.raft.kv.api.ApiFixture.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each reply is larger than half of what all may take. */
class ReplyMemoryTest {

  private static final int REPLY = 600_000;

  private static final class Large extends KVGrpc.KVImplBase {
    private final CompletableFuture<Void> asked = new CompletableFuture<>();

    /** Told of a call that is answered only when that has ended. */
    private @Nullable CompletableFuture<Runnable> late;

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
      CompletableFuture<Runnable> later = late;
      if (later != null) {
        late = null;
        ((ServerCallStreamObserver<RangeResponse>) client)
            .setOnCancelHandler(() -> later.complete(() -> answer(client)));
        asked.complete(null);
        return;
      }
      answer(client);
    }

    private void answer(StreamObserver<RangeResponse> client) {
      ByteString value = ByteString.copyFrom(new byte[REPLY]);
      client.onNext(
          RangeResponse.newBuilder().addKvs(KeyValue.newBuilder().setValue(value)).build());
      client.onCompleted();
      asked.complete(null);
    }
  }

  private final Large service = new Large();
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(ServerInterceptors.intercept(service, new ReplyMemory(1_000_000)))
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
            .usePlaintext()
            .flowControlWindow(65_535)
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  private long ask() {
    return KVGrpc.newBlockingStub(channel)
        .range(RangeRequest.getDefaultInstance())
        .getSerializedSize();
  }

  /** The server hears a little later than the client that a reply has left. */
  private void assertGiven() {
    Await.until(
        "the memory of the last reply is released",
        () -> {
          try {
            assertThat(ask()).isGreaterThan(REPLY);
            return true;
          } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
          }
        });
  }

  @Test
  void aReplyThatComesAfterItsClientHasGoneTakesNothing() {
    var late = new CompletableFuture<Runnable>();
    service.late = late;
    ClientCall<RangeRequest, RangeResponse> impatient =
        channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
    impatient.start(new ClientCall.Listener<>() {}, new Metadata());
    impatient.sendMessage(RangeRequest.getDefaultInstance());
    impatient.halfClose();
    service.asked.join();
    impatient.cancel("too late", null);
    late.join().run();
    for (int i = 0; i < 5; i++) {
      assertGiven();
    }
  }

  @Test
  void whoDoesNotTakeItsReplyLeavesNoRoomForAnotherUntilItGoes() {
    var ended = new CompletableFuture<Status>();
    ClientCall<RangeRequest, RangeResponse> slow =
        channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
    slow.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            ended.complete(status);
          }
        },
        new Metadata());
    slow.sendMessage(RangeRequest.getDefaultInstance());
    slow.halfClose();
    service.asked.join();

    assertRefused(Status.Code.RESOURCE_EXHAUSTED, "etcdserver: too many requests", () -> ask());

    slow.request(1);
    assertThat(ended.join().isOk()).isTrue();
    for (int i = 0; i < 5; i++) {
      assertGiven();
    }
  }
}
