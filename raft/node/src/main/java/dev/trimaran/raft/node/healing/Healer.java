package dev.trimaran.raft.node.healing;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.admission.Admission;
import dev.trimaran.raft.node.healing.DiscardedFiles.Standing;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.Healing;
import dev.trimaran.raft.node.model.HealingMetrics;
import dev.trimaran.raft.node.model.ScrubPolicy;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import dev.trimaran.raft.node.requests.Failure;
import dev.trimaran.raft.node.requests.NodeContext;
import dev.trimaran.raft.node.snapshot.SnapshotLoop;
import dev.trimaran.raft.node.wal.LogFiles;
import dev.trimaran.raft.node.wal.Wal;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the scrub of a running node, and deletes discarded files after a rejoin. Both tasks run on
 * the snapshot loop, which may block on the disk.
 */
public final class Healer implements Healing, Poller {

  /**
   * The parts of the node that repairs use.
   *
   * @param rewriteSegment starts to repair a full segment of a kept log; null for a compacted log
   * @param fail stops the node after a failed write; may be called on any thread
   */
  public record Parts(
      Wal wal,
      SnapshotLoop snapshots,
      Admission admission,
      Supplier<View> view,
      Consumer<CompletableFuture<Long>> takeSnapshot,
      @Nullable LongConsumer rewriteSegment,
      Consumer<IOException> fail) {}

  private static final long OBSERVE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final NodeContext context;
  private final Parts parts;
  private final Executor loop;
  private final Scrub scrub;
  private final DiscardedFiles discarded;
  private final ScrubbedFiles groupFiles;
  private final ScrubbedFiles snapshotFiles;
  private final Set<CompletableFuture<Integer>> calls = ConcurrentHashMap.newKeySet();
  private long nextObservationNanos;
  private volatile boolean stopped;

  /**
   * Creates the healer. This constructor blocks briefly.
   *
   * @param discardedAtStart whether this start has discarded damaged files
   */
  public Healer(NodeContext context, Parts parts, boolean discardedAtStart) throws IOException {
    World world = context.world();
    this.context = context;
    this.parts = parts;
    this.loop = parts.snapshots().inbox();
    this.scrub = new Scrub(world.clock(), context.config().logger());
    this.discarded = new DiscardedFiles(world.disk(), context.config().logger());
    this.groupFiles = new GroupFiles(context, parts);
    this.snapshotFiles = parts.snapshots().files();
    this.nextObservationNanos = world.clock().nanoTime();
    scrub.include(snapshotFiles);
    scrub.include(groupFiles);
    if (discardedAtStart) {
      scrub.countDiscard();
    }
  }

  @Override
  public void schedule(ScrubPolicy policy) {
    loop.execute(() -> scrub.schedule(policy));
  }

  @Override
  public CompletableFuture<Integer> scrub() {
    CompletableFuture<Integer> call = new CompletableFuture<>();
    calls.add(call);
    var _ = call.whenComplete((result, failure) -> calls.remove(call));
    loop.execute(() -> scrub.requestPass(call));
    if (stopped) {
      failCalls();
    }
    return call;
  }

  @Override
  public void include(ScrubbedFiles files) {
    loop.execute(() -> scrub.include(files));
  }

  @Override
  public HealingMetrics metrics() {
    return scrub.metrics(discarded.isWaiting());
  }

  /** Reports a segment of a kept log in which a reader has found damage. Thread-safe. */
  public void onDamagedSegment(long segment) {
    loop.execute(() -> scrub.onDamage(groupFiles, LogFiles.pathOf(segment)));
  }

  /** Reports a snapshot that could not be sent to a follower. Called on the snapshot loop. */
  public void onDamagedSnapshot(DamagedFileException damage) {
    scrub.onDamage(snapshotFiles, damage.file());
  }

  @Override
  public long poll(long nowNanos) {
    if (discarded.isWaiting() && nowNanos - nextObservationNanos >= 0) {
      nextObservationNanos = nowNanos + OBSERVE_NANOS;
      context
          .inbox()
          .execute(() -> {
            Standing standing = standing();
            loop.execute(() -> observe(standing));
          });
    }
    return scrub.poll(nowNanos);
  }

  private Standing standing() {
    if (!parts.admission().participates()) {
      return parts.admission().quorumLoss() != null ? Standing.QUORUM_LOST : Standing.WAITING;
    }
    View view = parts.view().get();
    Configuration configuration = view.configuration();
    NodeId self = view.self();
    if (configuration.members().stream().filter(configuration::isVoter).allMatch(self::equals)) {
      return Standing.ALONE;
    }
    return view.leader() == null ? Standing.WAITING : Standing.REJOINED;
  }

  private void observe(Standing standing) {
    try {
      discarded.observe(standing);
    } catch (IOException e) {
      context.config().logger().warn("cannot access the discarded files: {}", e.getMessage());
    }
  }

  /** Stops the scrub. Must be called after the snapshot loop has stopped. */
  public void close() {
    stopped = true;
    scrub.closeCheck();
    failCalls();
  }

  private void failCalls() {
    for (CompletableFuture<Integer> call : calls) {
      call.completeExceptionally(context.failures().of(Failure.STOPPED, "the node has stopped"));
    }
  }
}
