package dev.trimaran.raft.node.apply;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.requests.CommandCodec;
import dev.trimaran.raft.node.requests.Failure;
import dev.trimaran.raft.node.requests.Failures;
import dev.trimaran.raft.node.requests.Inbox;
import dev.trimaran.raft.node.requests.NodeContext;
import dev.trimaran.raft.node.requests.Proposals;
import dev.trimaran.raft.node.requests.Reads;
import dev.trimaran.raft.node.snapshot.Capture;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed entries to the state machine, completes the proposals and reads that are
 * waiting for those entries, and captures snapshots.
 *
 * <p>The applier has its own event loop, so a slow state machine never blocks the driver (the
 * node's main event loop) and never delays heartbeats. A node without peers sends no heartbeats, so
 * in such a node the entries are applied directly on the driver's loop.
 */
public final class Applier implements Poller {

  /** Work for the applier. */
  sealed interface Work {}

  /** Consecutive committed entries to apply. */
  public record Apply(List<Entry> entries) implements Work {}

  /** Reads that may be served once {@code index} is applied. */
  public record Await(long index, List<Reads.Call> calls) implements Work, Comparable<Await> {
    @Override
    public int compareTo(Await other) {
      return Long.compare(index, other.index);
    }
  }

  /** A request to restore the state machine from the snapshot at {@code path}. */
  public record Restore(SnapshotMeta meta, String path) implements Work {}

  /** Callbacks that run on whichever event loop is applying entries. */
  public interface Listener {

    /** Called after the state machine has been restored from a snapshot. */
    void restored(SnapshotMeta meta);

    /** Called with a captured snapshot that must be written to disk. */
    void captured(Capture capture);

    /** Called when a stored snapshot cannot be read. */
    void failed(IOException cause);
  }

  private static final long SMALL_SNAPSHOT_BYTES = 16L << 20;
  private static final int MAX_JOINED_ENTRIES = 256;

  /** A batch of this many entries takes no further ones, so that its first replies are not late. */
  private static final int MAX_MERGED_ENTRIES = 256;

  private final ReplicatedState machine;
  private final Disk disk;
  private final StorageIdentity identity;
  private final SnapshotPolicy policy;
  private final Proposals proposals;
  private final Reads reads;
  private final Failures failures;
  private final Listener listener;
  private final Inbox<Work> inbox = new Inbox<>(Integer.MAX_VALUE);

  /** Held by the event loop that is applying entries, either the applier's or the driver's. */
  private final ReentrantLock applyLock = new ReentrantLock();

  /**
   * Whether the applier's loop may have found {@code applyLock} held by the driver's loop. If so,
   * the driver's loop must wake the applier's loop after releasing the lock. Only the applier's
   * loop writes this field.
   */
  private volatile boolean needsWake;

  /**
   * The entries taken from the inbox that form the next batch; empty between polls. A state machine
   * may do a slice of background work after each batch. If every small batch of a backlog paid for
   * its own slice, the backlog would grow until all of that work was done.
   */
  private List<Entry> merged = new ArrayList<>();

  /** The entries that the state machine has postponed, in log order. */
  private final Deque<List<Entry>> postponed = new ArrayDeque<>();

  private final Runnable wake = inbox::wake;

  private final PriorityQueue<Await> waiting = new PriorityQueue<>();
  private final List<Object> results = new ArrayList<>();
  private final List<Long> sequences = new ArrayList<>();
  private long entriesSinceSnapshot;
  private long bytesSinceSnapshot;
  private volatile boolean writingSnapshot;

  /**
   * The pending requests to take a snapshot, oldest first. The snapshot that is currently being
   * written will complete the first {@code capturedRequests} requests.
   */
  private final Queue<CompletableFuture<Long>> snapshotRequests = new ConcurrentLinkedQueue<>();

  /** A durable snapshot that must be restored but could not be opened yet. */
  private @Nullable Restore postponedRestore;

  private int capturedRequests;
  private volatile long applied;

  /** Term of the last entry that was applied. */
  private volatile long appliedTerm;

  /**
   * The index of the last entry applied from the log. Unlike {@code applied}, this index does not
   * advance when a snapshot is restored, because a restore is reported to the consensus core
   * separately.
   */
  private volatile long appliedFromLog;

  private volatile boolean postponesSnapshots;

  public Applier(ReplicatedState machine, NodeContext context, Listener listener) {
    this.machine = machine;
    this.disk = context.world().disk();
    this.identity = context.config().identity();
    this.policy = context.config().snapshots();
    this.proposals = context.proposals();
    this.reads = context.reads();
    this.failures = context.failures();
    this.listener = listener;
    this.applied = machine.index();
  }

  /** Suspends or resumes the policy's snapshots. {@link #takeSnapshot} is not affected. */
  public void postponeSnapshots(boolean postpones) {
    postponesSnapshots = postpones;
  }

  public Inbox<Work> inbox() {
    return inbox;
  }

  /** Returns the configuration of the recovered state. Call this method before the loops start. */
  public Configuration initialConfiguration() {
    return machine.configuration();
  }

  /** Returns the applied index. Thread-safe. */
  public long applied() {
    return applied;
  }

  /**
   * Returns the term of the last entry applied since startup, or 0 if there is none. Thread-safe.
   */
  public long appliedTerm() {
    return appliedTerm;
  }

  /**
   * Returns the index of the last entry applied from the log, ignoring restored snapshots.
   * Thread-safe.
   */
  public long appliedFromLog() {
    return appliedFromLog;
  }

  /**
   * Fails the reads that have timed out while waiting for entries to be applied, which can happen
   * when the disk is full. Also retries postponed entries and a postponed restore. Thread-safe.
   */
  public void checkReads() {
    inbox.execute(() -> {
      waiting.removeIf(await -> reads.failIfOverdue(await.calls()));
      Restore retry = postponedRestore;
      if (retry != null) {
        restore(retry);
      }
    });
  }

  /** Returns whether a snapshot has been captured and is not yet durable. Thread-safe. */
  public boolean isWritingSnapshot() {
    return writingSnapshot;
  }

  /** Requests a new snapshot and completes the future with its index. Thread-safe. */
  public void takeSnapshot(CompletableFuture<Long> call) {
    snapshotRequests.add(call);
    inbox.execute(this::captureWhenDue);
  }

  /**
   * Records that the snapshot at {@code index} is durable. The next snapshot may now be captured.
   */
  public void snapshotWritten(long index) {
    inbox.execute(() -> {
      writingSnapshot = false;
      completeCaptured(index);
      captureWhenDue();
    });
  }

  /**
   * Records that writing a snapshot failed because the disk is full. The next attempt is made after
   * the usual snapshot interval.
   */
  public void snapshotAbandoned() {
    inbox.execute(() -> {
      writingSnapshot = false;
      RuntimeException reason =
          failures.of(
              Failure.DISK_FULL,
              "the disk of this node has no room for a snapshot; free space on it, then try again");
      finishCapturedRequests(call -> call.completeExceptionally(reason));
      captureWhenDue();
    });
  }

  private void completeCaptured(long index) {
    finishCapturedRequests(call -> call.complete(index));
  }

  private void finishCapturedRequests(Consumer<CompletableFuture<Long>> finisher) {
    for (; capturedRequests > 0; capturedRequests--) {
      CompletableFuture<Long> call = snapshotRequests.poll();
      if (call != null) { // null if a shutdown has already failed the request
        finisher.accept(call);
      }
    }
  }

  /**
   * Processes queued work on the applier's own loop. If the driver's loop holds the lock, this
   * method returns immediately, and the driver's loop wakes the applier's loop later.
   *
   * <p>Waiting for the lock could deadlock. While the driver's loop holds the lock, it may run a
   * callback that stops the node and waits for the applier's loop to exit.
   */
  @Override
  public long poll(long nowNanos) {
    needsWake = true; // set first, so the lock holder sees it after unlocking
    if (applyLock.tryLock()) {
      try {
        needsWake = false;
        applyPostponed();
        drainInbox();
      } finally {
        applyLock.unlock();
      }
    }
    return IDLE;
  }

  /**
   * Applies entries directly on the driver's loop, after processing any queued work. If the
   * applier's loop is busy, the entries are added to its queue instead, so that neither loop
   * blocks.
   */
  public void applyNow(List<Entry> entries) {
    if (!applyLock.tryLock()) {
      inbox.add(new Apply(List.copyOf(entries)));
      return;
    }
    try {
      drainInbox();
      apply(entries);
    } finally {
      applyLock.unlock();
    }
    if (needsWake) {
      inbox.wake();
    }
  }

  /** Fails all pending calls. Called after the loop has stopped. */
  public void stop(String reason) {
    for (var call = snapshotRequests.poll(); call != null; call = snapshotRequests.poll()) {
      call.completeExceptionally(failures.of(Failure.STOPPED, reason));
    }
    for (Await await : waiting) {
      await.calls().forEach(call -> reads.fail(call, Failure.STOPPED, reason));
    }
    waiting.clear();
  }

  private void drainInbox() {
    inbox.drain(this::work);
    applyMerged();
  }

  private void work(Work work) {
    switch (work) {
      case Apply apply -> {
        merged.addAll(apply.entries());
        if (merged.size() >= MAX_MERGED_ENTRIES) {
          applyMerged();
        }
      }
      case Await await -> {
        waiting.add(await);
        serveReads();
      }
      case Restore restore -> {
        applyMerged();
        restore(restore);
      }
    }
  }

  private void applyMerged() {
    if (!merged.isEmpty()) {
      List<Entry> entries = merged;
      merged = new ArrayList<>();
      apply(entries);
    }
  }

  private void apply(List<Entry> entries) {
    List<Entry> rest = postponed.isEmpty() ? applyPrepared(entries) : entries;
    if (!rest.isEmpty()) {
      postponed.add(List.copyOf(rest));
    }
  }

  private void applyPostponed() {
    if (!postponed.isEmpty()) {
      List<Entry> rest = applyPrepared(takePostponed());
      if (!rest.isEmpty()) {
        postponed.addFirst(rest);
      }
    }
  }

  /** Joins short lists, so that a machine can read the state for many entries concurrently. */
  private List<Entry> takePostponed() {
    List<Entry> entries = postponed.remove();
    if (entries.size() < MAX_JOINED_ENTRIES && !postponed.isEmpty()) {
      entries = new ArrayList<>(entries);
      while (entries.size() < MAX_JOINED_ENTRIES && !postponed.isEmpty()) {
        entries.addAll(postponed.remove());
      }
    }
    return entries;
  }

  /**
   * Applies at most one batch, and returns the remaining entries. Further batches need further
   * polls, so that reads, snapshots and a stop do not wait for a long backlog.
   */
  private List<Entry> applyPrepared(List<Entry> entries) {
    int count = machine.prepare(entries, wake);
    if (count > 0) {
      applyBatch(entries.subList(0, count));
      if (count < entries.size() || !postponed.isEmpty()) {
        inbox.wake();
      }
    }
    return entries.subList(count, entries.size());
  }

  private void applyBatch(List<Entry> entries) {
    long session = proposals.session();
    for (Entry entry : entries) {
      Object result = machine.apply(entry);
      bytesSinceSnapshot += entry.data().length;
      if (result != null && CommandCodec.session(entry.data()) == session) {
        results.add(result);
        sequences.add(CommandCodec.sequence(entry.data()));
      }
    }
    entriesSinceSnapshot += entries.size();
    machine.batchApplied();
    applied = machine.index();
    appliedTerm = entries.getLast().term();
    appliedFromLog = applied;
    for (int i = 0; i < results.size(); i++) {
      proposals.complete(sequences.get(i), results.get(i));
    }
    results.clear();
    sequences.clear();
    serveReads();
    captureWhenDue();
  }

  private void serveReads() {
    while (!waiting.isEmpty() && waiting.element().index() <= applied) {
      reads.complete(waiting.remove().calls(), applied);
    }
  }

  private void captureWhenDue() {
    int calls = snapshotRequests.size();
    if (writingSnapshot || (calls == 0 && !isDue())) {
      return;
    }
    capturedRequests = calls;
    if (machine.index() == 0) {
      completeCaptured(0); // an empty state machine needs no snapshot
      return;
    }
    writingSnapshot = true;
    entriesSinceSnapshot = 0;
    bytesSinceSnapshot = 0;
    listener.captured(machine.capture());
  }

  /**
   * Returns whether a snapshot is due. After a large snapshot, the next one is not due until the
   * log has grown by the size of that snapshot. This keeps the volume of snapshot writes in
   * proportion to the volume of log writes, no matter how large the state is.
   */
  private boolean isDue() {
    boolean due =
        entriesSinceSnapshot >= policy.everyEntries()
            || bytesSinceSnapshot >= policy.everyLogBytes();
    long last = machine.snapshotBytes();
    return due
        && !postponesSnapshots
        && (last <= SMALL_SNAPSHOT_BYTES || bytesSinceSnapshot >= last);
  }

  private void restore(Restore restore) {
    postponedRestore = null;
    try {
      machine.restore(disk, restore.path(), identity);
    } catch (FileSystemException e) {
      postponedRestore = restore; // too many files are open; checkReads tries again
      return;
    } catch (IOException e) {
      listener.failed(e);
      return;
    }
    entriesSinceSnapshot = 0;
    bytesSinceSnapshot = 0;
    applied = machine.index();
    postponed.clear(); // The snapshot includes them.
    listener.restored(restore.meta());
    serveReads();
  }
}
