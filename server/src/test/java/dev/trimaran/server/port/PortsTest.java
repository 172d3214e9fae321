package dev.trimaran.server.port;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortsTest {

  private static final int STREAMS = 50;

  @TempDir Path directory;

  /** Counts down at the first response, and records the stream's final status. */
  private record Stream<T>(CountDownLatch begun, CompletableFuture<Status> end)
      implements StreamObserver<T> {

    @Override
    public void onNext(T message) {
      begun.countDown();
    }

    @Override
    public void onError(Throwable failure) {
      end.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
      end.complete(Status.OK);
    }
  }

  /** Clients fail over to another node after UNAVAILABLE, and treat any other status as final. */
  @Test
  void shutdownClosesStreamsWithUnavailable() throws Exception {

    List<CompletableFuture<Status>> ends = new ArrayList<>();
    CountDownLatch begun = new CountDownLatch(2 * STREAMS);
    ManagedChannel channel;
    try (RunningRoles store = startReady(single(directory))) {
      int port = kv(store).clientPorts().getFirst();
      channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
      for (int i = 0; i < STREAMS; i++) {
        ends.add(new CompletableFuture<>());
        var create = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"));
        WatchGrpc.newStub(channel)
            .watch(new Stream<>(begun, ends.getLast()))
            .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
        ends.add(new CompletableFuture<>());
        LeaseGrpc.newStub(channel)
            .leaseKeepAlive(new Stream<>(begun, ends.getLast()))
            .onNext(LeaseKeepAliveRequest.newBuilder().setID(7).build());
      }
      Await.until("all streams have begun", () -> begun.getCount() == 0);
    }
    for (CompletableFuture<Status> end : ends) {
      assertThat(end.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join().getCode())
          .isEqualTo(Status.Code.UNAVAILABLE);
    }
    channel.shutdownNow();
  }
}
