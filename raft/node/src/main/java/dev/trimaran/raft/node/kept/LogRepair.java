package dev.trimaran.raft.node.kept;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Network;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.wal.KeptLogReader;
import dev.trimaran.raft.node.wal.SegmentRewriter;
import dev.trimaran.raft.node.wire.Frame;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repairs corrupt entries in a log that is never compacted. The log is split into segment files,
 * and only full segments, which are no longer appended to, can be repaired. This class requests the
 * unreadable entries from the peers, trying one peer at a time, and then rewrites the segment.
 * Copying entries from a peer is safe because committed entries are the same on every node (Raft
 * paper, section 5.3). Only one segment is repaired at a time.
 *
 * <p>Repairs run on the same event loop as snapshot file operations, because that loop is allowed
 * to block.
 */
public final class LogRepair {

  /** The log of this node. */
  public record LocalLog(KeptLogReader reader, SegmentRewriter segments, LongSupplier applied) {}

  /** The parts of the node that a repair uses. */
  public record Context(Clock clock, Network network, FrameCodec codec, Supplier<View> view) {}

  /** The timeout for a peer's response. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * The minimum time between repair attempts. Once this time has passed, the next read of a damaged
   * entry starts a new attempt.
   */
  private static final long RETRY_DELAY_NANOS = Duration.ofSeconds(2).toNanos();

  private static final int MAX_RESPONSE_ENTRIES = 1000;
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  private final LocalLog stored;
  private final Context context;
  private final Executor loop;
  private final AtomicBoolean repairing = new AtomicBoolean();
  private volatile long notBefore;
  private volatile @Nullable RepairAttempt attempt;
  private long lastId;

  public LogRepair(LocalLog stored, Context context, Executor loop) {
    this.stored = stored;
    this.context = context;
    this.loop = loop;
    this.notBefore = context.clock().nanoTime();
  }

  /**
   * The state of one repair: the entries that are still missing, the entries received so far, and
   * the peers that remain to be asked.
   */
  private static final class RepairAttempt {
    final long segment;
    final TreeSet<Long> missing;
    final TreeMap<Long, Entry> found = new TreeMap<>();

    /**
     * The peers that may still have the entries. The pending request was sent to the first peer in
     * this queue.
     */
    final Deque<NodeId> peers;

    long requestId;
    long deadlineNanos;

    RepairAttempt(long segment, List<Long> missing, Deque<NodeId> peers) {
      this.segment = segment;
      this.missing = new TreeSet<>(missing);
      this.peers = peers;
    }
  }

  /** Starts a repair of a segment that could not be read. Thread-safe. */
  public void onDamagedSegment(long segment) {
    if (context.clock().nanoTime() - notBefore >= 0 && repairing.compareAndSet(false, true)) {
      loop.execute(() -> begin(segment, false));
    }
  }

  /**
   * Starts a repair of a segment in which the scrub has found a damaged batch, unless a repair is
   * running. The segment is rewritten even if all of its entries are readable. Thread-safe.
   */
  public void onDamagedBatch(long segment) {
    if (repairing.compareAndSet(false, true)) {
      loop.execute(() -> begin(segment, true));
    }
  }

  private void begin(long segment, boolean isBatchDamaged) {
    View view = context.view().get();
    Deque<NodeId> peers = new ArrayDeque<>(view.configuration().members());
    peers.remove(view.self());
    if (peers.isEmpty() && !isBatchDamaged) {
      end(); // there is no peer to ask; the read error already explains the remedy
      return;
    }
    long applied = stored.applied().getAsLong();
    boolean canRewrite = stored.segments().canRewrite(segment, applied);
    List<Long> missing;
    try {
      missing = stored.segments().unreadable(segment, applied);
    } catch (IOException e) {
      giveUp(segment, e.getMessage());
      return;
    }
    if (missing.isEmpty() && isBatchDamaged && canRewrite) {
      write(new RepairAttempt(segment, missing, peers));
      return;
    }
    if (missing.isEmpty()) {
      end(); // the segment is already repaired, or is not full yet
      return;
    }
    stored
        .reader()
        .logger()
        .warn(
            "{} entries of segment {} of the log are unreadable, starting at entry {}; requesting"
                + " them from the other nodes",
            missing.size(),
            segment,
            missing.getFirst());
    RepairAttempt started = new RepairAttempt(segment, missing, peers);
    attempt = started;
    request(started);
  }

  private void request(RepairAttempt current) {
    long first = current.missing.first();
    long last = first;
    while (current.missing.contains(last + 1)) {
      last++;
    }
    current.requestId = ++lastId;
    current.deadlineNanos = context.clock().nanoTime() + TIMEOUT_NANOS;
    var wanted = new Frame.EntriesWanted(current.requestId, first, last);
    while (!current.peers.isEmpty()) {
      if (context.network().send(current.peers.getFirst(), context.codec().encode(wanted))) {
        return;
      }
      current.peers.removeFirst();
    }
    giveUp(current.segment, "no other node has entry " + first);
  }

  /**
   * Handles a peer's request for entries that are corrupt on that peer's disk. Called on the node's
   * main event loop.
   */
  public void wanted(NodeId from, Frame.EntriesWanted wanted) {
    long last = Math.min(wanted.last(), context.view().get().committed());
    loop.execute(() -> {
      List<Entry> entries = wanted.first() < 1 ? List.of() : read(wanted.first(), last);
      var found = new Frame.EntriesFound(wanted.id(), wanted.first(), entries);
      context.network().send(from, context.codec().encode(found));
    });
  }

  private List<Entry> read(long first, long last) {
    try {
      return first > last
          ? List.of()
          : stored.reader().read(first, last, MAX_RESPONSE_ENTRIES, MAX_RESPONSE_BYTES);
    } catch (IOException e) {
      return List.of(); // the peer will try another node
    }
  }

  /** Handles a peer's response. Called on the node's main event loop. */
  public void found(NodeId from, Frame.EntriesFound response) {
    loop.execute(() -> {
      RepairAttempt current = attempt;
      if (current != null
          && response.id() == current.requestId
          && from.equals(current.peers.peekFirst())) {
        acceptEntries(current, response.entries());
      }
    });
  }

  private void acceptEntries(RepairAttempt current, List<Entry> entries) {
    int missingBefore = current.missing.size();
    for (Entry entry : entries) {
      if (current.missing.remove(entry.index())) {
        current.found.put(entry.index(), entry);
      }
    }
    if (current.missing.isEmpty()) {
      write(current);
      return;
    }
    if (current.missing.size() == missingBefore) {
      current.peers.removeFirst();
    }
    request(current);
  }

  private void write(RepairAttempt current) {
    current.requestId = 0;
    try {
      stored
          .segments()
          .repair(current.segment, stored.applied().getAsLong(), current.found)
          .whenComplete((result, failure) -> loop.execute(() -> onWritten(current, failure)));
    } catch (IOException | IllegalStateException e) { // another rewrite may be running
      giveUp(current.segment, e.getMessage());
    }
  }

  private void onWritten(RepairAttempt current, @Nullable Throwable failure) {
    if (failure != null) {
      giveUp(current.segment, failure.getMessage());
      return;
    }
    stored
        .reader()
        .logger()
        .info(
            "repaired segment {} of the log with {} entries from other nodes",
            current.segment,
            current.found.size());
    end();
  }

  /** Checks whether the pending request has timed out. Called on the node's main event loop. */
  public void tick() {
    if (attempt != null) {
      loop.execute(this::checkTimeout);
    }
  }

  private void checkTimeout() {
    RepairAttempt current = attempt;
    if (current != null
        && current.requestId != 0
        && context.clock().nanoTime() - current.deadlineNanos >= 0) {
      current.peers.removeFirst();
      request(current);
    }
  }

  private void giveUp(long segment, @Nullable String reason) {
    stored
        .reader()
        .logger()
        .warn(
            "cannot repair segment {} of the log; the repair will be retried. Cause: {}",
            segment,
            reason);
    end();
  }

  private void end() {
    attempt = null;
    notBefore = context.clock().nanoTime() + RETRY_DELAY_NANOS;
    repairing.set(false);
  }
}
