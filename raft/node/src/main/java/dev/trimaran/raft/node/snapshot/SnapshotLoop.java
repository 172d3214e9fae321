package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.model.Counter;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import dev.trimaran.raft.node.requests.Inbox;
import dev.trimaran.raft.node.requests.NodeContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The event loop that reads and writes snapshot files, so that the node's main event loop never
 * blocks on them.
 */
public final class SnapshotLoop implements Poller, SnapshotStore.Listener {

  /** Callbacks that run on the snapshot loop. */
  public interface Listener {

    /** Passes the result of a snapshot file operation to the consensus core. */
    void input(Input input);

    /**
     * Called when a snapshot taken by this node has been written, or is no longer needed because a
     * newer snapshot exists.
     */
    void written(SnapshotMeta meta);

    /** Called when a local snapshot has failed because the disk is full. */
    void onAbandoned(IOException cause);

    /** Called when a snapshot from the leader is durable. */
    void received(SnapshotMeta meta, String path);

    void failed(IOException cause);

    /** Called when a snapshot that a follower needs turns out to be damaged. */
    void damaged(DamagedFileException damage);

    /** Requests a new snapshot because the stored snapshot has become unreadable. */
    void requestNewSnapshot(CompletableFuture<Long> call);
  }

  private final Inbox<Runnable> inbox = new Inbox<>(Integer.MAX_VALUE);
  private final SnapshotStore store;
  private final Listener listener;
  private final GroupLog logger;
  private final Disk disk;
  private Poller background = nowNanos -> IDLE;

  /**
   * Requests for snapshot chunks that could not be served because the snapshot is unreadable, keyed
   * by follower. These requests wait until a new snapshot is available.
   */
  private final Map<NodeId, Effect.ReadSnapshotChunk> waitingRequests = new TreeMap<>();

  private CompletableFuture<Long> replacementSnapshot = CompletableFuture.completedFuture(0L);
  public final Counter taken = new Counter();
  public final Counter installed = new Counter();

  public SnapshotLoop(
      NodeContext context, SnapshotStore.@Nullable Stored latest, Listener listener) {
    this.listener = listener;
    this.disk = context.world().disk();
    this.logger = context.config().logger();
    this.store =
        new SnapshotStore(context.world().disk(), context.config().identity(), latest, inbox, this);
  }

  public Inbox<Runnable> inbox() {
    return inbox;
  }

  public void write(Capture capture) {
    inbox.execute(() -> store.write(capture.meta(), capture.sessions(), capture.machine()));
  }

  public void read(Effect.ReadSnapshotChunk request) {
    inbox.execute(() -> {
      Input chunk = chunk(request);
      if (chunk == null) {
        waitingRequests.put(request.to(), request);
      } else {
        listener.input(chunk);
      }
    });
  }

  public void write(Effect.WriteSnapshotChunk chunk) {
    inbox.execute(() -> store.writeChunk(chunk.meta(), chunk.offset(), chunk.data()));
  }

  public void install(SnapshotMeta meta) {
    inbox.execute(() -> store.install(meta));
  }

  /** Retries operations that failed because the disk was full. Called periodically. */
  public void checkSpace() {
    inbox.execute(() -> {
      store.checkSpace();
      if (!waitingRequests.isEmpty()) {
        requestNewSnapshot(); // the disk may have been full at the last attempt
      }
    });
  }

  private void requestNewSnapshot() {
    if (replacementSnapshot.isDone()) {
      replacementSnapshot = new CompletableFuture<>();
      listener.requestNewSnapshot(replacementSnapshot);
    }
  }

  @Override
  public long poll(long nowNanos) {
    inbox.drain(Runnable::run);
    return background.poll(nowNanos);
  }

  /** Sets the work that this loop polls after its own. Must be called before the loop starts. */
  public void runInBackground(Poller work) {
    background = work;
  }

  /**
   * Returns the snapshot files for the scrub. A damaged file is replaced by a new snapshot of the
   * state machine. The methods must be called on this loop.
   */
  public ScrubbedFiles files() {
    return new ScrubbedFiles() {
      @Override
      public List<String> list() throws IOException {
        return SnapshotFile.list(disk).stream().map(SnapshotFile::path).toList();
      }

      @Override
      public String describe(String path) {
        return disk.describe(path);
      }

      @Override
      public FileCheck check(String path) throws IOException {
        return store.check(path);
      }

      @Override
      public void repair(String path) {
        if (store.markDamaged(path)) {
          requestNewSnapshot();
        }
      }
    };
  }

  /** Closes the snapshot files. Must be called after the loop has stopped. */
  public void close() {
    store.close();
  }

  @Override
  public void taken(SnapshotMeta meta) {
    taken.add(1);
    listener.written(meta);
    for (Effect.ReadSnapshotChunk request : waitingRequests.values()) {
      listener.input(new Input.SnapshotChunkFailed(request.to(), request.snapshotIndex()));
    }
    waitingRequests.clear();
  }

  @Override
  public void onAbandoned(IOException cause) {
    listener.onAbandoned(cause);
  }

  @Override
  public void received(SnapshotMeta meta, String path) {
    installed.add(1);
    listener.received(meta, path);
  }

  @Override
  public void chunkWritten(long snapshotIndex, long nextOffset) {
    listener.input(new Input.SnapshotChunkWritten(snapshotIndex, nextOffset));
  }

  @Override
  public void failed(IOException cause) {
    listener.failed(cause);
  }

  /**
   * Reads a snapshot chunk and returns the outcome as an input for the consensus core. Returns null
   * if the request must wait for a new snapshot.
   */
  private @Nullable Input chunk(Effect.ReadSnapshotChunk request) {
    NodeId to = request.to();
    try {
      SnapshotStore.Chunk chunk =
          store.read(request.snapshotIndex(), request.offset(), request.maxBytes());
      if (chunk != null) {
        return new Input.SnapshotChunkRead(
            to, chunk.meta(), request.offset(), chunk.data(), chunk.last());
      }
    } catch (IOException e) {
      logger.error("cannot send the snapshot because it is unreadable; taking a new one", e);
      if (e instanceof DamagedFileException damage) {
        listener.damaged(damage);
      }
      requestNewSnapshot();
      return null;
    }
    return waitingRequests.isEmpty()
        ? new Input.SnapshotChunkFailed(to, request.snapshotIndex())
        : null; // the snapshot may be the unreadable one, so wait for its replacement
  }
}
