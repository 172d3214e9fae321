package dev.trimaran.server.node;

import dev.trimaran.cache.core.ring.OwnershipTable;
import dev.trimaran.cache.core.ring.RingRules;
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

/** The Raft group of the cache's ownership table, on a voter. For any thread. */
final class RaftTable implements TableGroup, AutoCloseable {

  static final long GROUP = 4;

  private static final int HEARTBEATS_IN_FAILURE_TIMEOUT = 20;
  private static final int HEARTBEATS_IN_ELECTION = 6;

  /**
   * The log is small, so it goes on where the stores refuse writes for want of room: without it no
   * dead node is replaced.
   */
  private static final WalConfig LOG = new WalConfig(4 << 20, 1 << 20, 0, 16L << 20);

  private static final SnapshotPolicy SNAPSHOTS = new SnapshotPolicy(1_000, 4 << 20, 100);

  private final Object lock = new Object();
  private final RaftNode raft;
  private OwnershipTable table = OwnershipTable.EMPTY;
  private boolean leads;
  private @Nullable Listener listener;

  /**
   * Starts from the state on the disk; a directory without this group begins it.
   *
   * @throws IOException as {@link RaftNode#start}
   */
  RaftTable(RaftHost host, RingRules rules) throws IOException {
    Duration heartbeat = heartbeat(rules);
    RaftNodeConfig config =
        host.nodeConfig(heartbeat, heartbeat.multipliedBy(HEARTBEATS_IN_ELECTION))
            .withGroup(GROUP)
            .withWal(LOG)
            .withSnapshots(SNAPSHOTS);
    raft = host.groups().start(config, new TableMachine(this::applied));
    raft.onRoleChange(_ -> roleChanged());
    roleChanged();
  }

  /** 50 ms; longer where a longer failure timeout tells of a slow network. */
  static Duration heartbeat(RingRules rules) {
    long timeoutMs = Math.max(rules.timeoutMs(), RingRules.USUAL.timeoutMs());
    return Duration.ofMillis(timeoutMs / HEARTBEATS_IN_FAILURE_TIMEOUT);
  }

  private void applied(OwnershipTable next) {
    synchronized (lock) {
      if (next.version() != table.version()) {
        table = next;
        tell(to -> to.changed(next));
      }
    }
  }

  private void roleChanged() {
    synchronized (lock) {
      boolean is = raft.view().role() == Role.LEADER;
      if (is != leads) {
        leads = is;
        tell(to -> to.leads(is));
      }
    }
  }

  private void tell(Consumer<Listener> news) {
    try {
      if (listener != null) {
        news.accept(listener);
      }
    } catch (RejectedExecutionException _) {
      listener = null; // The cache's loop has ended, which is no fault of this group.
    }
  }

  @Override
  public void listen(Listener next) {
    synchronized (lock) {
      listener = next;
      tell(to -> to.changed(table));
      tell(to -> to.leads(leads));
    }
  }

  @Override
  public void propose(byte[] command) {
    var unused = raft.propose(command); // The cache repeats what does not show in the table.
  }

  /** Completes when the group has stopped; exceptionally when a fault stopped it. */
  CompletableFuture<Void> stopped() {
    return raft.stopped();
  }

  /** Begins to stop, as {@link #close} does, and returns. */
  void shutdown() {
    raft.shutdown();
  }

  /** Hands leadership over, and stops. */
  @Override
  public void close() {
    raft.close();
  }
}
