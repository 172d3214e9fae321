package dev.trimaran.events.node.repair;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.machine.MachineContext;
import dev.trimaran.events.node.machine.ScratchMachine;
import dev.trimaran.events.node.model.LazyLoop;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.SegmentRefill;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a damaged table and damaged index segments, one at a time, on an event loop that blocks
 * during each replay. While the table is damaged, the node applies no entries, and hands its
 * leadership to another voter.
 */
public final class Repairs implements Poller {

  private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);

  private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

  private final RaftNode raft;
  private final EventMachine machine;
  private final EventIndex index;
  private final MachineContext context;
  private final World world;
  private final Loops.Loop loop;

  /** The first positions of the segments whose repair is running or waiting. */
  private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();

  private CompletableFuture<Void> handover = CompletableFuture.completedFuture(null);
  private long nextReportNanos;
  private volatile boolean isStopped;

  /** Starts to observe the index and the table. */
  public Repairs(RaftNode raft, EventMachine machine, EventIndex index, MachineContext context) {
    this.raft = raft;
    this.machine = machine;
    this.index = index;
    this.context = context;
    this.world = context.table().world();
    this.loop = new LazyLoop(() -> world.loops().start("event-repair", this, raft::fail));
    index.onDamage(first -> {
      segments.add(first);
      loop.wake();
    });
    observeTable();
  }

  private void observeTable() {
    machine.table().follow(() -> raft.view().snapshotIndex());
    machine
        .table()
        .damage()
        .thenAccept(damage -> {
          LOG.error("{}", damage.getMessage());
          loop.wake();
        });
  }

  @Override
  public long poll(long nowNanos) {
    if (machine.table().isDamaged()) {
      return repairTable() ? nowNanos : world.clock().nanoTime() + RETRY_NANOS;
    }
    if (segments.isEmpty()) {
      return IDLE;
    }
    repairSegment(segments.first());
    return nowNanos;
  }

  private boolean repairTable() {
    machine.table().discard();
    long last = machine.appliedIndex();
    nextReportNanos = world.clock().nanoTime();
    try (var scratch = new ScratchMachine(context, (entry, number, event) -> {}, last)) {
      raft.replay(
          scratch,
          () -> {
            handOver();
            report(scratch.applied(), last);
            return isStopped || scratch.applied() == last;
          });
      if (machine.replaceTable(scratch)) {
        LOG.info("rebuilt the table of streams");
        observeTable();
        raft.takeSnapshot(); // The last checkpoint names the deleted files.
      }
      return true;
    } catch (IOException | UncheckedIOException e) {
      LOG.error("cannot rebuild the table of streams; trying again soon: {}", e.getMessage());
      return false;
    }
  }

  private void report(long applied, long last) {
    if (world.clock().nanoTime() - nextReportNanos >= 0) {
      nextReportNanos = world.clock().nanoTime() + RETRY_NANOS;
      LOG.info("rebuilding the table of streams: replayed {} of {} entries", applied, last);
    }
  }

  private void handOver() {
    View view = raft.view();
    if (view.self().equals(view.leader()) && handover.isDone()) {
      List<NodeId> others =
          view.configuration().voters().stream()
              .filter(voter -> !voter.equals(view.self()))
              .toList();
      if (!others.isEmpty()) {
        handover = raft.transferLeadership(others.get(world.randomness().nextInt(others.size())));
      }
    }
  }

  /** Damage to the table interrupts this repair, because the node serves nothing without it. */
  private void repairSegment(long first) {
    LOG.warn(
        "rebuilding the index segment at position {} from the log; reads that need it will fail"
            + " until it is rebuilt",
        first);
    SegmentRefill refill = index.refill(first);
    BooleanSupplier isInterrupted = () -> isStopped || machine.table().isDamaged();
    try (var scratch = new ScratchMachine(context, refill, Long.MAX_VALUE)) {
      raft.replay(scratch, () -> refill.isFull() || isInterrupted.getAsBoolean());
      if (isInterrupted.getAsBoolean()) {
        return;
      }
      refill.finish();
      LOG.info("rebuilt the index segment at position {}", first);
    } catch (IOException | UncheckedIOException e) {
      LOG.error(
          "cannot rebuild the index segment at position {} until the next scrub or restart: {}",
          first,
          e.getMessage());
    }
    segments.remove(first);
  }

  /** Abandons a running repair, and waits for it. */
  public void stop() {
    isStopped = true;
    loop.stop();
  }
}
