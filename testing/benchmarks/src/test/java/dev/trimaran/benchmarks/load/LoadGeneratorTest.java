package dev.trimaran.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveResponse;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.testsupport.Await;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.ByteBuf;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hand-encoded frames are understood by a real gRPC server. */
class LoadGeneratorTest {

  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final AtomicInteger refuseEvery = new AtomicInteger();
  private final Leases leases = new Leases();
  private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
  private Server server;

  @BeforeEach
  void start() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    var service =
        new KVGrpc.KVImplBase() {
          @Override
          public void put(PutRequest request, StreamObserver<PutResponse> reply) {
            int call = calls.incrementAndGet();
            keys.add(request.getKey().toStringUtf8() + ":" + request.getValue().size());
            resumed.join();
            if (refuseEvery.get() > 0 && call % refuseEvery.get() == 0) {
              reply.onError(Status.UNAVAILABLE.asRuntimeException());
              return;
            }
            var header = ResponseHeader.newBuilder().setRevision(call);
            reply.onNext(PutResponse.newBuilder().setHeader(header).build());
            reply.onCompleted();
          }
        };
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", FreePorts.pick()))
            .addService(service)
            .addService(leases)
            .build()
            .start();
  }

  @AfterEach
  void stop() throws Exception {
    server.shutdownNow().awaitTermination();
  }

  private LoadShape shape(int connections, int clients) {
    return new LoadShape(List.of("127.0.0.1:" + server.getPort()), connections, clients);
  }

  @Test
  @Tag("slow")
  void makesTheRequestedNumberOfCallsAndSendsEveryKey() throws Exception {
    try (var generator = new LoadGenerator()) {
      var puts = Puts.inOrder(new KeySpace(5_000), 256);
      LoadResult result = generator.runCalls(puts, shape(3, 50), 5_000, Duration.ofMinutes(1));
      assertThat(result.errors()).as(result.firstError()).isZero();
      assertThat(result.good()).isEqualTo(5_000);
      assertThat(result.micros().getTotalCount()).isEqualTo(5_000);
    }
    assertThat(keys).hasSize(5_000).contains("k0000000000:256", "k0000004999:256");
  }

  @Test
  void sendsRequestsThatExceedTheFlowControlWindow() throws Exception {
    try (var generator = new LoadGenerator()) {
      var puts = Puts.inOrder(new KeySpace(3), 1_500_000);
      LoadResult result = generator.runCalls(puts, shape(1, 2), 3, Duration.ofMinutes(1));
      assertThat(result.errors()).as(result.firstError()).isZero();
    }
    assertThat(keys).hasSize(3).contains("k0000000002:1500000");
  }

  @Test
  void countsRejectedCallsAsErrors() throws Exception {
    refuseEvery.set(10);
    try (var generator = new LoadGenerator()) {
      var puts = Puts.inOrder(new KeySpace(100), 1);
      LoadResult result = generator.runCalls(puts, shape(1, 1), 100, Duration.ofMinutes(1));
      assertThat(result.good()).isEqualTo(90);
      assertThat(result.errors()).isEqualTo(10);
      assertThat(result.firstError()).contains("grpc-status 14");
    }
  }

  @Test
  void anOpenLoopKeepsSendingWhileTheServerDoesNotRespond() throws Exception {
    resumed = new CompletableFuture<>();
    try (var generator = new LoadGenerator()) {
      List<Workload> puts = List.of(Puts.inOrder(new KeySpace(1_000_000), 1));
      var load = new OpenLoop(generator, puts, shape(1, 1).endpoints(), 1_000);
      LoadResult result =
          load.during(() -> {
            Await.until("20 calls are waiting", () -> keys.size() >= 20);
            resumed.complete(null);
          });
      assertThat(result.errors()).as(result.firstError()).isZero();
      assertThat(result.good()).isEqualTo(keys.size());
    }
  }

  @Test
  void aClientMaySendAllItsRequestsThroughOneCall() throws Exception {
    try (var generator = new LoadGenerator()) {
      LoadResult result =
          generator.runCalls(new KeepAlives(), shape(2, 10), 1_000, Duration.ofMinutes(1));
      assertThat(result.errors()).as(result.firstError()).isZero();
      assertThat(result.good()).isEqualTo(1_000);
    }
    assertThat(leases.kept.get()).isEqualTo(1_000);
    assertThat(leases.calls.get()).isEqualTo(10);
    assertThat(leases.ended.get()).as("calls that the client ended").isEqualTo(10);
  }

  /** Each client uses the lease ID {@code client + 1}. */
  private static final class KeepAlives implements Workload {

    @Override
    public String path() {
      return "/etcdserverpb.Lease/LeaseKeepAlive";
    }

    @Override
    public boolean usesStreamingCall() {
      return true;
    }

    /** The lease ID follows the protobuf field tag. */
    @Override
    public int checkedByteOffset() {
      return 1;
    }

    @Override
    public void write(ByteBuf out, int client) {
      int begun = GrpcMessage.begin(out);
      Protobuf.number(out, 1, client + 1);
      GrpcMessage.end(out, begun);
    }

    @Override
    public boolean isCorrect(int client, int told, int bytes) {
      return told == client + 1 && bytes == GrpcMessage.PREFIX_BYTES + 2;
    }
  }

  private static final class Leases extends LeaseGrpc.LeaseImplBase {

    final AtomicInteger calls = new AtomicInteger();
    final AtomicInteger kept = new AtomicInteger();
    final AtomicInteger ended = new AtomicInteger();

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
        StreamObserver<LeaseKeepAliveResponse> answers) {
      calls.incrementAndGet();
      return new StreamObserver<>() {
        @Override
        public void onNext(LeaseKeepAliveRequest request) {
          kept.incrementAndGet();
          answers.onNext(LeaseKeepAliveResponse.newBuilder().setID(request.getID()).build());
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
          ended.incrementAndGet();
          answers.onCompleted();
        }
      };
    }
  }
}
