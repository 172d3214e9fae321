package dev.trimaran.raft.kv.api.admin;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.SnapshotResponse;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.EtcdVersion;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.backup.EtcdSnapshotWriter;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.machine.StoreCapture;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the {@code Snapshot} call. Each download encodes a capture of the store on a thread of its
 * own, at the pace of the client, so it delays no write and needs no disk space.
 *
 * <p>A download keeps its versions in memory even if they are compacted meanwhile. The number of
 * downloads is therefore limited, and so is the time for which a client may stop reading. A
 * download is aborted if the compacted versions do not fit into the memory for calls.
 *
 * <p>The caller is checked again after the capture. {@code AuthGuard} admits anonymous callers at a
 * node that has not yet applied AuthEnable, and that node catches up before it captures the store.
 */
final class SnapshotDownloads {

  static final int MAX_DOWNLOADS = 4;
  static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);
  private static final int CHUNK_BYTES = 64 << 10;
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownloads.class);

  private final ServiceContext services;
  private final EtcdVersion version;
  private final Duration stallTimeout;
  private final Semaphore slots = new Semaphore(MAX_DOWNLOADS);

  SnapshotDownloads(ServiceContext services, EtcdVersion version, Duration stallTimeout) {
    this.version = version;
    this.services = services;
    this.stallTimeout = stallTimeout;
  }

  /** Starts a download. Must be called on the gRPC handler's thread. */
  void start(StreamObserver<SnapshotResponse> observer) {
    Download download = new Download((ServerCallStreamObserver<SnapshotResponse>) observer);
    if (slots.tryAcquire()) {
      Thread.ofPlatform().name("kv-snapshot").daemon().start(download::run);
    } else {
      observer.onError(
          Status.RESOURCE_EXHAUSTED
              .withDescription(
                  "trimaran: this node is already sending "
                      + MAX_DOWNLOADS
                      + " snapshots; try again later, or use another node")
              .asRuntimeException());
    }
  }

  /**
   * Waits until this node has applied all acknowledged writes. Like etcd, a node without a quorum
   * still serves the data that it has, because that data may be all that is left.
   */
  private void catchUp() throws InterruptedException {
    try {
      services.node().readIndex().get(CATCH_UP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("sending a snapshot that may lack recent writes, because no leader has answered");
    }
  }

  private final class Download extends OutputStream {

    private final ServerCallStreamObserver<SnapshotResponse> observer;
    private final Caller caller = Authorizer.caller();
    private final Semaphore wakeUps = new Semaphore(0);
    private ResponseHeader header = ResponseHeader.getDefaultInstance();
    private long remainingBytes;
    private volatile @Nullable Status aborted;

    Download(ServerCallStreamObserver<SnapshotResponse> observer) {
      this.observer = observer;
      observer.setOnCancelHandler(wakeUps::release);
      observer.setOnReadyHandler(wakeUps::release);
    }

    void run() {
      Status status = Status.INTERNAL.withDescription("trimaran: the snapshot failed; see the log");
      CallMemory memory = services.memory();
      try (CallMemory.Hold hold = memory.hold(this::abort)) {
        catchUp();
        KvReader reader = services.reader();
        hold.retain(reader.sizeBytes());
        // A capture has a few references for each version, and encodes the leases and the users.
        long bytes = reader.sizeBytes() / 12 + reader.overheadBytes() / 2 + 4 * CHUNK_BYTES;
        status =
            hold.tryReserve(bytes)
                ? sendIfPermitted(reader.capture())
                : memory.rejection(memory.pool()).getStatus();
      } catch (IOException | InterruptedException e) {
        LOG.info("a snapshot was not sent completely: {}", e.getMessage());
        status =
            Objects.requireNonNullElse(
                aborted, Status.ABORTED.withDescription("trimaran: " + e.getMessage()));
      } finally {
        slots.release();
        if (status.isOk()) {
          observer.onCompleted();
        } else {
          observer.onError(status.asRuntimeException());
        }
      }
    }

    private void abort(Status reason) {
      aborted = reason;
      wakeUps.release();
    }

    private Status sendIfPermitted(StoreCapture capture) throws IOException {
      KvError denied = services.authorizer().check(caller, Access::checkRoot);
      if (denied != null) {
        return Statuses.asStatus(denied);
      }
      sendSnapshot(capture);
      return Status.OK;
    }

    private void sendSnapshot(StoreCapture capture) throws IOException {
      EtcdSnapshotWriter writer = new EtcdSnapshotWriter(capture);
      header = services.headers().at(capture.revision());
      remainingBytes = writer.databaseBytes();
      var chunks = new BufferedOutputStream(this, CHUNK_BYTES);
      byte[] checksum = writer.writeDatabase(chunks);
      chunks.flush();
      // As in etcd, the checksum is a message of its own, and the remaining bytes exclude it.
      send(ByteString.copyFrom(checksum));
      LOG.info(
          "sent a snapshot of revision {}, {} bytes", capture.revision(), writer.databaseBytes());
    }

    @Override
    public void write(int single) throws IOException {
      write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
        int size = Math.min(CHUNK_BYTES, length - sent);
        remainingBytes -= size;
        send(ByteString.copyFrom(bytes, offset + sent, size));
      }
    }

    private void send(ByteString blob) throws IOException {
      while (aborted == null && !observer.isCancelled() && !observer.isReady()) {
        awaitClient();
      }
      if (aborted != null) {
        throw new IOException("the node needs the memory of the download");
      }
      if (observer.isCancelled()) {
        throw new IOException("the client has canceled the download");
      }
      observer.onNext(
          SnapshotResponse.newBuilder()
              .setHeader(header)
              .setRemainingBytes(remainingBytes)
              .setBlob(blob)
              .setVersion(version.cluster())
              .build());
    }

    private void awaitClient() throws IOException {
      try {
        if (!wakeUps.tryAcquire(stallTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new IOException(
              "the client has not read the snapshot for " + stallTimeout.toSeconds() + " seconds");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("the node is stopping", e);
      }
    }
  }
}
