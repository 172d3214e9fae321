package dev.trimaran.raft.kv.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.io.SystemClock;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.SnapshotRequest;
import dev.trimaran.raft.client.etcd.SnapshotResponse;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.api.LocalNode;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.Headers;
import dev.trimaran.raft.kv.api.call.Proposer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.config.EtcdVersion;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SnapshotDownloadsTest {

  private final ApiFixture fixture = new ApiFixture();

  SnapshotDownloadsTest() throws IOException {}

  @AfterAll
  void close() {
    fixture.close();
  }

  @Test
  void theStreamEndsWithTheChecksumOfTheDatabase() throws NoSuchAlgorithmException {
    ByteString large = ByteString.copyFrom(new byte[200_000]);
    var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setValue(large).build();
    long revision = KVGrpc.newBlockingStub(fixture.channel).put(put).getHeader().getRevision();

    List<SnapshotResponse> chunks = new ArrayList<>();
    MaintenanceGrpc.newBlockingStub(fixture.channel)
        .snapshot(SnapshotRequest.getDefaultInstance())
        .forEachRemaining(chunks::add);

    ByteString checksum = chunks.removeLast().getBlob();
    ByteString database = ByteString.copyFrom(chunks.stream().map(c -> c.getBlob()).toList());
    assertThat(checksum.toByteArray())
        .isEqualTo(MessageDigest.getInstance("SHA-256").digest(database.toByteArray()));
    assertThat(chunks.getFirst().getHeader().getRevision()).isEqualTo(revision);
    assertThat(chunks.getFirst().getRemainingBytes() + chunks.getFirst().getBlob().size())
        .isEqualTo(database.size());
    assertThat(chunks.getLast().getRemainingBytes()).isZero();
  }

  private SnapshotDownloads downloads(Duration stallTimeout) {
    var limits = new ApiLimits(1024, 1, 1024, Duration.ofSeconds(1), ApiFixture.NOTICES);
    return new SnapshotDownloads(
        new ServiceContext(
            fixture.node,
            fixture.machine.reader(),
            new Headers(1, LocalNode.SELF, fixture.node),
            new Proposer(fixture.node, limits),
            limits,
            fixture.api.members(),
            new Authorizer(fixture.node, fixture.machine.reader()),
            new CallMemory(fixture.machine.memory(), fixture.machine.reader(), new SystemClock())),
        new EtcdVersion("3.6.14"),
        stallTimeout);
  }

  @Test
  void aClientThatStopsReadingIsDisconnected() {
    StalledClient client = new StalledClient();
    downloads(Duration.ofMillis(1)).start(client);

    assertThat(client.status.join().getDescription()).contains("has not read the snapshot");
  }

  @Test
  void downloadsAreLimitedUntilAClientCancels() {
    SnapshotDownloads downloads = downloads(SnapshotDownloads.STALL_TIMEOUT);
    for (int round = 0; round < 2; round++) {
      List<StalledClient> clients = new ArrayList<>();
      for (int i = 0; i <= SnapshotDownloads.MAX_DOWNLOADS; i++) {
        clients.add(new StalledClient());
        downloads.start(clients.getLast());
      }
      assertThat(clients.removeLast().status.join().getCode())
          .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
      for (StalledClient client : clients) {
        client.canceled.complete(null);
        assertThat(client.status.join().getDescription()).contains("canceled");
      }
    }
  }

  /** A client that never reads. */
  private static final class StalledClient extends ServerCallStreamObserver<SnapshotResponse> {

    final CompletableFuture<Status> status = new CompletableFuture<>();
    final CompletableFuture<Void> canceled = new CompletableFuture<>();

    @Override
    public boolean isCancelled() {
      return canceled.isDone();
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
      var _ = canceled.thenRun(handler);
    }

    @Override
    public boolean isReady() {
      return false;
    }

    @Override
    public void onError(Throwable failure) {
      status.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
      status.complete(Status.OK);
    }

    @Override
    public void onNext(SnapshotResponse response) {}

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void request(int count) {}

    @Override
    public void setMessageCompression(boolean enable) {}
  }
}
