package dev.trimaran.server.node;

import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.node.cluster.TableGroup;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The Raft group that replicates the cache's cluster table ({@link OwnershipTable}), which records
 * which nodes store which keys. The group runs only on the cache nodes that are listed in {@code
 * --initial-cluster}. This class is thread-safe.
 */
final class RaftTable implements TableGroup, AutoCloseable {

  static final long GROUP = 4;

  private static final int HEARTBEATS_IN_FAILURE_TIMEOUT = 20;
  private static final int HEARTBEATS_PER_ELECTION_TIMEOUT = 6;

  /**
   * The configuration of this group's write-ahead log. The log is small and needs little free disk
   * space. It therefore keeps accepting writes on a nearly full disk, after the key-value store and
   * the event store have started to reject them. Without these writes, a failed cache node could
   * not be replaced.
   */
  private static final WalConfig WAL_CONFIG = new WalConfig(4 << 20, 1 << 20, 0, 16L << 20);

  private static final SnapshotPolicy SNAPSHOTS = new SnapshotPolicy(1_000, 4 << 20, 100);

  private final Object lock = new Object();
  private final RaftNode raft;
  private OwnershipTable table = OwnershipTable.EMPTY;
  private boolean leads;
  private @Nullable Listener listener;

  /**
   * Starts the group from its state on disk, or creates the group if the directory has no such
   * state.
   *
   * @throws IOException under the same conditions as {@link RaftNode#start}
   */
  RaftTable(RaftHost host, RingRules rules) throws IOException {
    Duration heartbeat = heartbeat(rules);
    RaftNodeConfig config =
        host.nodeConfig(heartbeat, heartbeat.multipliedBy(HEARTBEATS_PER_ELECTION_TIMEOUT))
            .withGroup(GROUP)
            .withWal(WAL_CONFIG)
            .withSnapshots(SNAPSHOTS);
    raft = host.groups().start(config, new TableMachine(this::onTableApplied));
    raft.onRoleChange(_ -> roleChanged());
    roleChanged();
  }

  /**
   * Returns the heartbeat interval of this group, which is 50 ms by default. A longer failure
   * timeout suggests a slow network, so the interval grows in proportion to that timeout.
   */
  static Duration heartbeat(RingRules rules) {
    long timeoutMs = Math.max(rules.timeoutMs(), RingRules.DEFAULT.timeoutMs());
    return Duration.ofMillis(timeoutMs / HEARTBEATS_IN_FAILURE_TIMEOUT);
  }

  private void onTableApplied(OwnershipTable next) {
    synchronized (lock) {
      if (next.version() != table.version()) {
        table = next;
        notifyListener(target -> target.changed(next));
      }
    }
  }

  private void roleChanged() {
    synchronized (lock) {
      boolean isLeader = raft.view().role() == Role.LEADER;
      if (isLeader != leads) {
        leads = isLeader;
        notifyListener(target -> target.leads(isLeader));
      }
    }
  }

  private void notifyListener(Consumer<Listener> notification) {
    try {
      if (listener != null) {
        notification.accept(listener);
      }
    } catch (RejectedExecutionException _) {
      listener = null; // The cache's event loop has stopped, which is not an error here.
    }
  }

  @Override
  public void listen(Listener next) {
    synchronized (lock) {
      listener = next;
      notifyListener(target -> target.changed(table));
      notifyListener(target -> target.leads(leads));
    }
  }

  @Override
  public void propose(byte[] command) {
    // The result can be ignored, because the cache proposes a command again if the table does not
    // change.
    var unused = raft.propose(command);
  }

  /**
   * Returns a future that completes when the group has stopped, or fails if a fatal error stopped
   * it.
   */
  CompletableFuture<Void> stopped() {
    return raft.stopped();
  }

  /** Starts the same shutdown as {@link #close}, without waiting for it. */
  void shutdown() {
    raft.shutdown();
  }

  /** Transfers leadership and stops. */
  @Override
  public void close() {
    raft.close();
  }
}
