package dev.trimaran.raft.node.driver;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.AccountedLoops;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.admission.Admission;
import dev.trimaran.raft.node.apply.Applier;
import dev.trimaran.raft.node.apply.Machine;
import dev.trimaran.raft.node.healing.Healer;
import dev.trimaran.raft.node.kept.EntryFeed;
import dev.trimaran.raft.node.kept.LogRepair;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.NodeMetrics;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.model.SyncTimes;
import dev.trimaran.raft.node.requests.Event;
import dev.trimaran.raft.node.requests.Failures;
import dev.trimaran.raft.node.requests.Inbox;
import dev.trimaran.raft.node.requests.NodeContext;
import dev.trimaran.raft.node.requests.PeerRequests;
import dev.trimaran.raft.node.requests.Proposals;
import dev.trimaran.raft.node.requests.Reads;
import dev.trimaran.raft.node.requests.RejectingHandler;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.snapshot.Capture;
import dev.trimaran.raft.node.snapshot.SnapshotLoop;
import dev.trimaran.raft.node.startup.OtherGroups;
import dev.trimaran.raft.node.startup.SelfRepair;
import dev.trimaran.raft.node.startup.StartingMember;
import dev.trimaran.raft.node.startup.StartupSync;
import dev.trimaran.raft.node.startup.StoredState;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.wal.KeptLog;
import dev.trimaran.raft.node.wal.KeptLogReader;
import dev.trimaran.raft.node.wal.SegmentRewriter;
import dev.trimaran.raft.node.wal.Wal;
import dev.trimaran.raft.node.wire.Frame;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates and connects the components of a node, and starts and stops their event loops. */
public final class NodeRuntime {

  /**
   * The code that the application supplies.
   *
   * @param core creates the consensus core from the state on disk
   */
  public record Application(
      Machine machine, Function<Restored, Consensus> core, Failures failures) {}

  /** The files of a log that is never compacted. */
  public record KeptFiles(KeptLog log, KeptLogReader reader, SegmentRewriter segments) {}

  private final NodeContext context;
  private final FrameCodec codec;
  private final Wal wal;
  private final PeerRequests peerRequests;
  private final Applier applier;
  private final SnapshotLoop snapshots;
  private final @Nullable KeptFiles kept;
  private final EntryFeed feed;
  private final Admission admission;
  private final GracefulShutdown shutdown;
  private final Driver driver;
  private final Healer healer;
  private final LogMemory logMemory;
  private final FrameMemory frameMemory;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final AtomicLong framesDropped = new AtomicLong();
  private final List<Loops.Loop> loops = new ArrayList<>();

  private NodeRuntime(NodeContext context, Application application, MemoryAccount memory)
      throws IOException {
    this.context = context;
    NodeSettings config = context.config();
    World world = context.world();
    var loaded = SelfRepair.load(world, config, application.machine());
    StoredState stored = loaded.stored();
    StartingMember member = StartingMember.read(world, config, stored);
    this.codec = new FrameCodec(config.group(), member.initial().storageId());
    var recovered = loaded.machine();
    // Create the core before opening the log for writing. The application's factory may throw an
    // exception, which would otherwise leave the log files open.
    Consensus core = application.core().apply(stored.restored());
    this.wal = openLog(stored);
    if (stored.resetTo() != null) {
      wal.reset(stored.resetTo(), () -> {});
    }
    this.peerRequests = new PeerRequests(context, codec);
    this.applier = new Applier(recovered.state(), context, new ApplierListener());
    if (recovered.replayed()) {
      applier.takeSnapshot(new CompletableFuture<>()); // avoid another replay at the next start
    }
    var usable = recovered.replayed() ? null : stored.usableSnapshot();
    this.snapshots = new SnapshotLoop(context, usable, new SnapshotListener());
    this.kept = keptFiles(stored.log().kept());
    this.feed =
        new EntryFeed(
            kept == null ? null : kept.reader(),
            snapshots.inbox(),
            input -> context.inbox().execute(() -> step(input)));
    LogRepair repair = kept == null ? null : repair(kept.reader(), kept.segments());
    this.shutdown =
        new GracefulShutdown(
            world.clock(),
            context.failures(),
            Durations.nanos(config.limits().closeTimeout()),
            new GracefulShutdown.Context(this::step, wal::isIdle, () -> stop(null)));
    this.admission =
        new Admission(
            config,
            member.initial(),
            core.view(),
            new MemberFile(
                world.disk(), config.identity(), member.stored(), context.inbox(), this::stop),
            admissionContext(world, config));
    this.logMemory = new LogMemory(memory, stored.restored().entries());
    this.frameMemory = new FrameMemory(memory, config.raft().electionTicks());
    Outbound outbound = new Outbound(world.network(), codec);
    this.driver =
        new Driver(
            context,
            core,
            new Components(
                wal,
                outbound,
                applier,
                snapshots,
                feed,
                repair,
                peerRequests,
                admission,
                logMemory,
                frameMemory,
                new DelayedProposals(memory.pool(Purpose.PROPOSALS))),
            shutdown,
            new StartupSync(
                world.disk(), stored.log().tail().end(), context.inbox()::wake, this::stop));
    this.healer = healer(repair, loaded.discarded());
  }

  private Healer healer(@Nullable LogRepair repair, boolean discardedAtStart) throws IOException {
    var parts =
        new Healer.Parts(
            wal,
            snapshots,
            admission,
            driver::view,
            applier::takeSnapshot,
            repair == null ? null : repair::onDamagedBatch,
            this::failed);
    Healer created = new Healer(context, parts, discardedAtStart);
    snapshots.runInBackground(created);
    if (kept != null && repair != null) {
      kept.reader()
          .onDamage(segment -> {
            repair.onDamagedSegment(segment);
            created.onDamagedSegment(segment);
          });
    }
    return created;
  }

  private Admission.Context admissionContext(World world, NodeSettings config) {
    return new Admission.Context(
        world.network(),
        codec,
        world.randomness(),
        this::stop,
        () -> OtherGroups.haveAdmitted(world.disk(), config.identity()));
  }

  private Wal openLog(StoredState stored) throws IOException {
    NodeSettings config = context.config();
    boolean acknowledgeEarly =
        context.config().bugs().contains(PlantedBug.ACKNOWLEDGE_BEFORE_FSYNC);
    var walContext =
        new Wal.Context(
            context.world(), config.wal(), config.identity(), context.inbox(), acknowledgeEarly);
    return new Wal(walContext, stored.log(), new LogListener());
  }

  private @Nullable KeptFiles keptFiles(@Nullable KeptLog log) {
    if (log == null) {
      return null;
    }
    var reader = new KeptLogReader(context.world().disk(), context.config().identity(), log);
    var rewriterContext =
        new SegmentRewriter.Context(
            context.world(), context.config().wal(), context.config().identity(), this::failed);
    return new KeptFiles(log, reader, new SegmentRewriter(rewriterContext, log, reader));
  }

  private LogRepair repair(KeptLogReader reader, SegmentRewriter segments) {
    World world = context.world();
    return new LogRepair(
        new LogRepair.LocalLog(reader, segments, applier::applied),
        new LogRepair.Context(world.clock(), world.network(), codec, () -> driver().view()),
        snapshots.inbox());
  }

  /** Starts a node from the state on its disk. */
  public static NodeRuntime start(World world, NodeSettings config, Application application)
      throws IOException {
    MemoryAccount memory = AccountedLoops.accountOf(world);
    Proposals proposals =
        new Proposals(
            world.randomness().nextLong(),
            config,
            world.clock(),
            memory.pool(Purpose.PROPOSALS),
            application.failures());
    Inbox<Event> inbox = new Inbox<>(config.limits().inboxCapacity());
    Reads reads = new Reads(config.limits(), world.clock(), application.failures());
    NodeContext context =
        new NodeContext(world, config, inbox, proposals, reads, application.failures());
    NodeRuntime runtime = new NodeRuntime(context, application, memory);
    View found = runtime.driver.view();
    config
        .logger()
        .info(
            "recovered from disk: term {}, snapshot up to entry {}, log up to entry {}",
            found.term(),
            found.snapshotIndex(),
            found.lastIndex());
    runtime.run();
    return runtime;
  }

  private void run() {
    World world = context.world();
    if (admission.isStorageIdPending()) {
      peerRequests.hold();
    }
    context.inbox().execute(() -> admission.start(peerRequests::release));
    // The network opens afterwards, so that no frame precedes the start in the inbox.
    world.network().open(new FrameReceiver());
    synchronized (loops) {
      Loops.Loop applying = world.loops().start("apply", applier, this::failed);
      applier.inbox().setLoop(applying);
      loops.add(applying);
      Loops.Loop writing = world.loops().start("snapshot", snapshots, this::failed);
      snapshots.inbox().setLoop(writing);
      loops.add(writing);
      Loops.Loop driving = world.loops().start("raft", driver, this::stop);
      context.inbox().setLoop(driving);
      loops.add(driving);
    }
  }

  public NodeContext context() {
    return context;
  }

  public Driver driver() {
    return driver;
  }

  public Healer healer() {
    return healer;
  }

  public Applier applier() {
    return applier;
  }

  public PeerRequests peerRequests() {
    return peerRequests;
  }

  /** Returns the files of the log, or null if the group compacts its log. */
  public @Nullable KeptFiles kept() {
    return kept;
  }

  /** Seals the active segment of a kept log, unless a full segment has the entry {@code index}. */
  public CompletableFuture<Void> sealThrough(long index) {
    SegmentRewriter segments = Objects.requireNonNull(kept).segments();
    var sealed = new CompletableFuture<Void>();
    context
        .inbox()
        .execute(() -> {
          if (segments.lastFull(Long.MAX_VALUE) >= index) {
            sealed.complete(null);
          } else if (!wal.maySealEarly()) {
            sealed.completeExceptionally(
                new IOException("the disk has no room for another log segment"));
          } else {
            wal.leaveActiveSegment(() -> sealed.complete(null));
          }
        });
    return sealed;
  }

  public GracefulShutdown shutdown() {
    return shutdown;
  }

  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  public boolean isStopped() {
    return shutdown.isStopped();
  }

  public NodeMetrics metrics() {
    SyncTimes syncs = wal.syncTimes();
    return new NodeMetrics(
        context.proposals().accepted.get(),
        driver.refused.get(),
        context.proposals().reproposed.get(),
        context.proposals().pending(),
        context.proposals().failed(),
        context.reads().accepted.get(),
        driver.view().committed(),
        applier.applied(),
        syncs.total(),
        SyncTimes.boundsMicros(),
        syncs.counts(),
        syncs.totalNanos(),
        driver.leaderChanges.get(),
        driver.inboxDepth.get(),
        framesDropped.get(),
        snapshots.taken.get(),
        snapshots.installed.get(),
        feed.entriesRead.get());
  }

  /**
   * Stops all components. Called on the driver's loop, which is the node's main event loop.
   *
   * @param cause the failure, or null if the stop was requested
   */
  public void stop(@Nullable Throwable cause) {
    if (shutdown.isStopped()) {
      return;
    }
    shutdown.markStopped();
    if (cause == null) {
      context.config().logger().info("stopped");
    } else {
      context.config().logger().error("stopping because of a fault", cause);
    }
    context.world().network().close();
    synchronized (loops) {
      loops.forEach(Loops.Loop::stop);
    }
    String message = cause == null ? "the node has stopped" : "the node has stopped: " + cause;
    context.inbox().drain(new RejectingHandler(context, message));
    context.proposals().stop(message);
    context.reads().stop(message);
    applier.stop(message);
    driver.stop(message);
    peerRequests.stop(message);
    healer.close();
    wal.close();
    snapshots.close();
    feed.close();
    logMemory.close();
    frameMemory.close();
    if (cause == null) {
      stopped.complete(null);
    } else {
      stopped.completeExceptionally(cause);
    }
  }

  private void step(Input input) {
    driver.step(input);
  }

  /**
   * Stops the node because of a failure. Unlike {@link #stop}, this method may be called from any
   * thread.
   */
  public void failed(Throwable cause) {
    context.inbox().execute(() -> stop(cause));
  }

  /** Receives frames on network threads. */
  private final class FrameReceiver implements Network.Receiver {

    @Override
    public void received(NodeId from, ByteBuffer frame) {
      int bytes = frame.remaining();
      if (!frameMemory.admit(bytes)) {
        framesDropped.incrementAndGet();
      } else if (!enqueue(from, frame, bytes)) {
        frameMemory.release(bytes);
        framesDropped.incrementAndGet();
      }
    }

    private boolean enqueue(NodeId from, ByteBuffer frame, int bytes) {
      try {
        Frame decoded = codec.decode(frame);
        long storage = FrameCodec.storageId(frame);
        return context.inbox().offer(new Event.Received(from, storage, decoded, bytes));
      } catch (DecodeException e) {
        return false;
      }
    }

    @Override
    public void unreachable(NodeId peer) {
      context.inbox().offer(new Event.Unreachable(peer));
    }
  }

  /** Receives the results of log writes. The methods run on the node's main event loop. */
  private final class LogListener implements Wal.Listener {

    @Override
    public void persisted(long sequence) {
      step(new Input.Persisted(sequence));
    }

    @Override
    public void failed(IOException cause) {
      stop(cause);
    }
  }

  /** Receives the applier's callbacks on the event loop that is applying entries. */
  private final class ApplierListener implements Applier.Listener {

    @Override
    public void restored(SnapshotMeta meta) {
      context.inbox().execute(() -> driver.onSnapshotInstalled(meta));
    }

    @Override
    public void captured(Capture capture) {
      snapshots.write(capture);
    }

    @Override
    public void failed(IOException cause) {
      NodeRuntime.this.failed(cause);
    }
  }

  /** Receives the results of snapshot file operations. The methods run on the snapshot loop. */
  private final class SnapshotListener implements SnapshotLoop.Listener {

    @Override
    public void input(Input input) {
      context.inbox().execute(() -> step(input));
    }

    @Override
    public void written(SnapshotMeta meta) {
      context.config().logger().info("took a snapshot up to entry {}", meta.index());
      SnapshotPolicy policy = context.config().snapshots();
      long from = Math.max(1, meta.index() + 1 - policy.retainedEntries());
      context
          .inbox()
          .execute(() -> {
            // Compact the log before completing the request, because the caller of takeSnapshot()
            // expects the log to be compacted by then.
            driver.onSnapshotTaken(meta, from, policy.everyLogBytes());
            applier.snapshotWritten(meta.index());
          });
    }

    @Override
    public void onAbandoned(IOException cause) {
      context
          .config()
          .logger()
          .warn("not enough disk space for a snapshot: {}", cause.getMessage());
      applier.snapshotAbandoned();
    }

    @Override
    public void damaged(DamagedFileException damage) {
      healer.onDamagedSnapshot(damage);
    }

    @Override
    public void requestNewSnapshot(CompletableFuture<Long> call) {
      applier.takeSnapshot(call);
    }

    @Override
    public void received(SnapshotMeta meta, String path) {
      context.config().logger().info("installing a snapshot up to entry {}", meta.index());
      // The order matters: make the snapshot durable, reset the log, then restore the state
      // machine. After a crash between these steps, the next start finds the new snapshot and
      // discards the old log.
      context
          .inbox()
          .execute(() -> {
            Runnable restore = () -> applier.inbox().add(new Applier.Restore(meta, path));
            if (context.config().bugs().contains(PlantedBug.SNAPSHOT_WITHOUT_LOG_RESET)) {
              restore.run();
            } else {
              wal.reset(meta, restore);
            }
          });
    }

    @Override
    public void failed(IOException cause) {
      NodeRuntime.this.failed(cause);
    }
  }
}
