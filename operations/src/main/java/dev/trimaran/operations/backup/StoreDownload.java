package dev.trimaran.operations.backup;

import com.google.protobuf.ByteString;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.operations.connection.kv.KeyWitness;
import dev.trimaran.operations.connection.kv.KvConnection;
import dev.trimaran.operations.format.BackupManifest;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.model.ProgressListener.Unit;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.SnapshotRequest;
import dev.trimaran.raft.client.etcd.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Downloads a snapshot of the key-value store from the first node that can provide one. */
final class StoreDownload {

  static final String PHASE = "copying the key-value store";

  /** The minimum time to wait for each message. A node sorts its versions before it sends any. */
  private static final Duration MIN_STALL_TIMEOUT = Duration.ofMinutes(1);

  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final RangeRequest FIRST_KEY =
      RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setLimit(1).build();

  private final KvConnection connection;
  private final ProgressListener progress;
  private final Optional<KeyWitness> previous;
  private boolean hasOtherHistory;

  /** The most bytes that an attempt has received. Each attempt starts from the beginning. */
  private long maxBytes;

  /** Takes the witness of the previous backup. */
  StoreDownload(ServiceConfig config, ProgressListener progress, Optional<KeyWitness> previous) {
    this.previous = previous;
    this.connection = new KvConnection(config);
    this.progress = progress;
  }

  /** Writes the snapshot to a file, verifies its checksum and syncs the file. */
  BackupManifest.Store saveTo(Path file) throws IOException, InterruptedException {
    return Failover.run(
        connection.config(), () -> maxBytes, () -> true, nodes -> saveTo(file, nodes));
  }

  private BackupManifest.Store saveTo(Path file, ServiceConfig nodes)
      throws IOException, InterruptedException {
    try {
      return new KvConnection(nodes).onOneNode(channel -> download(channel, file));
    } catch (KvException e) {
      throw connection.error(e);
    }
  }

  private BackupManifest.Store download(Channel channel, Path file)
      throws IOException, InterruptedException, StatusException {
    // A node sends its local state even without a quorum. After a linearizable read on the same
    // node, that state includes every write that was acknowledged before the backup began.
    RangeResponse first = read(channel, FIRST_KEY).orElseThrow();
    ResponseHeader header = first.getHeader();
    hasOtherHistory =
        previous.isPresent() && previous.get().isContradictedBy(request -> read(channel, request));
    BlockingClientCall<?, SnapshotResponse> call =
        ClientCalls.blockingV2ServerStreamingCall(
            channel,
            MaintenanceGrpc.getSnapshotMethod(),
            CallOptions.DEFAULT,
            SnapshotRequest.getDefaultInstance());
    long revision = header.getRevision();
    MessageDigest digest = Digests.sha256();
    ByteString last = ByteString.EMPTY;
    try (FileChannel out = DurableFiles.create(file)) {
      for (var chunk = next(call); chunk != null; chunk = next(call)) {
        digest.update(last.asReadOnlyByteBuffer()); // The last message is the checksum itself.
        last = chunk.getBlob();
        last.writeTo(Channels.newOutputStream(out));
        revision = Math.max(revision, chunk.getHeader().getRevision());
        maxBytes = Math.max(maxBytes, out.position());
        progress.count(
            PHASE, out.position(), out.position() + chunk.getRemainingBytes(), Unit.BYTES);
      }
      if (!last.equals(ByteString.copyFrom(digest.digest()))) {
        throw Status.DATA_LOSS
            .withDescription("the snapshot does not match its checksum")
            .asException();
      }
      out.force(true);
    }
    String witness =
        first.getKvsCount() == 0 ? "" : KeyWitness.of(first.getKvs(0), header.getRevision()).text();
    return new BackupManifest.Store(header.getClusterId(), revision, first.getCount(), witness);
  }

  /** Returns whether the downloaded store contradicts the witness of the previous backup. */
  boolean hasOtherHistory() {
    return hasOtherHistory;
  }

  /** Returns empty if the store does not have the request's revision. */
  private Optional<RangeResponse> read(Channel channel, RangeRequest request) {
    try {
      return Optional.of(
          KVGrpc.newBlockingStub(channel)
              .withMaxInboundMessageSize(Integer.MAX_VALUE)
              .withDeadlineAfter(connection.config().timeout().toMillis(), TimeUnit.MILLISECONDS)
              .range(request));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private @Nullable SnapshotResponse next(BlockingClientCall<?, SnapshotResponse> call)
      throws InterruptedException, StatusException {
    try {
      long timeoutMs =
          Math.max(MIN_STALL_TIMEOUT.toMillis(), connection.config().timeout().toMillis());
      return call.read(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw Status.DEADLINE_EXCEEDED
          .withDescription("the node stopped sending the snapshot")
          .asException();
    }
  }
}
