package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.ClusterView;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import dev.trimaran.cache.node.persistence.SnapshotSource;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The behavior that differs between a standalone node ({@link Standalone}) and a member of a
 * cluster ({@link ClusterLoop}). {@link EngineLoop} does everything that the two have in common.
 * Methods are called on the event loop, unless their documentation says otherwise.
 */
public sealed interface Role permits Standalone, ClusterLoop {

  /** Creates the engine and its store. */
  interface EngineFactory {

    /**
     * Creates the engine.
     *
     * @param versions supplies the version of each entry that changes
     * @param journal receives the changes
     */
    ClusterNode.EngineParts create(StoreConfig config, LongSupplier versions, Journal journal);
  }

  /** Returns the engine and its store. */
  ClusterNode.EngineParts parts();

  /** Returns the data that is written to snapshots. */
  SnapshotSource snapshotSource();

  /** Returns this node's view of its cluster, or null for a standalone node. */
  @Nullable ClusterView view();

  /** Accepts connections from other nodes. Blocks, so it must not be called on the event loop. */
  void listen() throws IOException;

  /**
   * Checks that the data directory suits this role. Called before the stored data is loaded.
   *
   * @param disk the disk, or null if nothing is persisted
   */
  void start(@Nullable Disk disk) throws IOException;

  /**
   * Verifies the stored data, and returns a future that completes when {@link #replay} may begin.
   *
   * @param yieldToLoop lets the event loop run other tasks
   */
  default CompletableFuture<Void> verify(Runnable yieldToLoop) throws IOException {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Loads the stored data.
   *
   * @param check called before each stored request; it can throw to abort the replay
   * @param yieldToLoop lets the event loop run other tasks
   */
  void replay(Persistence from, Runnable check, Runnable yieldToLoop) throws IOException;

  /** Called when the stored data has been loaded. */
  void loaded(@Nullable Persistence active);

  /** Creates the client for a new connection. */
  Client open(Connection connection, Outbox outbox);

  /** Starts a request. Returns whether the client's next request may run. */
  boolean request(Client client, Arguments request, Reply reply, long nowMs);

  /** Returns whether the client is waiting for replies from other nodes. */
  boolean owesReplies(Client client);

  /** Called when a client has disconnected. */
  void close(Client client);

  /** Called after the engine's timer has run, which may have expired or evicted keys. */
  void changed();

  /** Called after the wall clock has jumped. */
  default void clockJumped() {}

  /**
   * Called when the append-only log has advanced or has found its disk full. Returns the number of
   * logged requests for which output no longer needs to wait.
   */
  long logChanged(Persistence log);

  /** Returns the recent cluster status, or an empty optional. May be called from any thread. */
  Optional<RingStatus> status();

  /**
   * Starts handing this node's data over before a planned shutdown. May be called from any thread.
   *
   * @return a future that completes when the handover has finished or timed out
   */
  CompletableFuture<Void> leave();

  /** Stops all communication with other nodes. May be called more than once. */
  void stop();

  /** Returns whether the replicas, if any, have this much memory for the running command. */
  default boolean haveReplicasRoom(long bytes) {
    return true;
  }
}
