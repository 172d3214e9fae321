package dev.trimaran.server.cache;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.failover.Departures;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.node.cluster.TableGroup;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.host.RaftHost;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The Raft group that replicates the cache's cluster table ({@link OwnershipTable}), which records
 * which nodes store which keys. The group runs on the cluster's members, but not on nodes that join
 * through seeds. The group's leader takes departing members out of the table. This class is
 * thread-safe.
 */
final class RaftTable implements TableGroup, AutoCloseable {

  /** The delay before the leader checks again whether a departing member needs a command. */
  private static final long DEPARTURE_RETRY_MS = 50;

  private final Object lock = new Object();
  private final RaftNode raft;
  private final Membership members;
  private final AtomicBoolean isProposingDeparture = new AtomicBoolean();
  private volatile OwnershipTable table = OwnershipTable.EMPTY;
  private volatile boolean leads;
  private @Nullable Listener listener;

  /**
   * Starts the group from its state on disk, or creates the group if the directory has no such
   * state.
   *
   * @throws IOException under the same conditions as {@link RaftNode#start}
   */
  RaftTable(RaftHost host, ClusterRules rules) throws IOException {

    members = host.members();
    raft =
        host.groups().start(host.cacheTableConfig(rules), new TableMachine(this::onTableApplied));
    raft.onRoleChange(view -> roleChanged());
    roleChanged();
    members.onChange(_ -> proposeDeparture());
    host.memberService().useCacheTable(() -> table);
  }

  private void onTableApplied(OwnershipTable next) {
    synchronized (lock) {
      if (next.version() != table.version()) {
        table = next;
        notifyListener(target -> target.changed(next));
      }
    }
    proposeDeparture();
  }

  private void roleChanged() {
    synchronized (lock) {
      boolean isLeader = raft.view().role() == Role.LEADER;
      if (isLeader != leads) {
        leads = isLeader;
        notifyListener(target -> target.leads(isLeader));
      }
    }
    proposeDeparture();
  }

  /** Proposes one command at a time. See {@link Departures} for the order of the two reads. */
  private void proposeDeparture() {
    OwnershipTable seen = table;
    if (!leads
        || raft.stopped().isDone()
        || RingMembership.next(members.list(), seen) == null
        || isProposingDeparture.getAndSet(true)) {
      return;
    }
    var _ =
        members
            .read()
            .thenCompose(list -> commit(RingMembership.next(list, seen)))
            .whenCompleteAsync(
                (result, failure) -> {
                  isProposingDeparture.set(false);
                  proposeDeparture();
                },
                CompletableFuture.delayedExecutor(DEPARTURE_RETRY_MS, TimeUnit.MILLISECONDS));
  }

  private CompletableFuture<Void> commit(@Nullable TableCommand command) {
    return command == null
        ? CompletableFuture.completedFuture(null)
        : raft.propose(TableCodec.encode(command)).thenRun(() -> {});
  }

  /**
   * Declares lost the data of which the named member has the only replica, like {@code RING REMOVE
   * name LOST}.
   */
  CompletableFuture<Void> declareLost(String name) {
    return raft.readIndex()
        .thenCompose(_ -> {
          NodeEntry node = table.nodes().get(name);
          return commit(
              node == null ? null : new TableCommand.SetState(node.member(), NodeEntry.State.LOST));
        });
  }

  /** Describes the event that a leaving member waits for, or returns null if there is none. */
  @Nullable String departureWaitsFor(String name) {
    return Departures.waitsFor(table, name);
  }

  /** Returns the number of voters of this group. */
  int voters() {
    return raft.view().configuration().voters().size();
  }

  /** Returns whether this node is leaving the cluster or has been removed from it. */
  boolean isDeparting() {
    return members.list().member(raft.view().self()).filter(self -> !self.isActive()).isPresent();
  }

  private void notifyListener(Consumer<Listener> notification) {
    try {
      if (listener != null) {
        notification.accept(listener);
      }
    } catch (RejectedExecutionException e) {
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
    if (!isPrematureJoin(command)) {
      var _ = raft.propose(command);
    }
  }

  @Override
  public void proposeRelayed(byte[] command) {
    var _ = raft.propose(command);
  }

  @Override
  public boolean needsRelay(byte[] command) {
    return raft.isDiskFull() && !isPrematureJoin(command);
  }

  private boolean isPrematureJoin(byte[] command) {
    try {
      return TableCodec.decodeCommand(command) instanceof TableCommand.Join join
          && join.facts().voter()
          && !RingMembership.mayJoin(
              members.list(), table, raft.view().self(), join.facts().name());
    } catch (DecodeException e) {
      throw new IllegalArgumentException("the cache proposed a malformed command", e);
    }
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
