package dev.trimaran.raft.node.driver;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.core.engine.IdleTicks;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.admission.Admission;
import dev.trimaran.raft.node.apply.Applier;
import dev.trimaran.raft.node.kept.LogRepair;
import dev.trimaran.raft.node.model.Counter;
import dev.trimaran.raft.node.model.DiskPriority;
import dev.trimaran.raft.node.requests.Event;
import dev.trimaran.raft.node.requests.Failure;
import dev.trimaran.raft.node.requests.NodeContext;
import dev.trimaran.raft.node.requests.Pending;
import dev.trimaran.raft.node.requests.Reads;
import dev.trimaran.raft.node.startup.StartupSync;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.raft.node.wire.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The node's main event loop. It takes events from its queue (the inbox) and passes them to the
 * consensus core. It then executes, in order, the effects (actions) that the core returns. In a
 * node with peers, the driver never blocks on the disk, the network or the state machine.
 *
 * <pre>
 *   inbox -> core.step -> effects -+-> Outbound:     messages, grouped by peer
 *                                  +-> Wal:          log writes, as one batch with one sync
 *                                  +-> Applier:      committed entries, as one batch
 *                                  +-> SnapshotLoop: snapshot file operations
 * </pre>
 */
public final class Driver implements Poller {

  private static final int SPACE_CHECK_TICKS = 50;

  /**
   * The maximum number of entries to apply directly on this loop. Larger batches, such as those
   * from replaying the log after a restart, are passed to the applier's loop.
   */
  private static final int MAX_INLINE_ENTRIES = 1024;

  private final NodeContext context;
  private final SnapshotTransfers transfers = new SnapshotTransfers();
  private final Consensus core;
  private final Components components;
  private final GracefulShutdown shutdown;
  private final StartupSync startupSync;
  private final List<Consumer<View>> listeners = new ArrayList<>();
  private final List<Entry> toApply = new ArrayList<>();
  private final MemberChanges memberChanges;
  private final TickSchedule schedule;
  private final int maxApplyLag;
  private int ticksUntilSpaceCheck = 1;
  private long reportedApplied;
  private boolean roleChanged;
  private @Nullable NodeId knownLeader;
  private long knownTerm;

  /** The last snapshot that was requested in order to free memory. */
  private CompletableFuture<Long> earlySnapshot = CompletableFuture.completedFuture(0L);

  private volatile boolean lowOnSpace;
  private volatile View view;

  /**
   * The last log index at the time when this node became a leader without followers, or {@code
   * Long.MAX_VALUE} while it is not one. A former follower may have served entries up to that
   * index.
   */
  private volatile long aloneSince = Long.MAX_VALUE;

  final Counter leaderChanges = new Counter();
  final Counter refused = new Counter();
  final Counter inboxDepth = new Counter();

  Driver(
      NodeContext context,
      Consensus core,
      Components components,
      GracefulShutdown shutdown,
      StartupSync startupSync) {
    this.context = context;
    this.core = core;
    this.components = components;
    this.shutdown = shutdown;
    this.startupSync = startupSync;
    long tickNanos = Durations.nanos(context.config().tick());
    this.maxApplyLag = context.config().limits().maxApplyLag();
    this.schedule = new TickSchedule(tickNanos, context.world().clock().nanoTime());
    this.reportedApplied = components.applier().applied();
    this.view = core.view();
    this.memberChanges = new MemberChanges(components.applier().initialConfiguration());
  }

  public View view() {
    return view;
  }

  public boolean isLowOnSpace() {
    return lowOnSpace;
  }

  public Configuration committedConfiguration() {
    return memberChanges.committed();
  }

  /**
   * Returns whether this node leads a group without other members, and has applied every entry that
   * a former member could have shown to a client.
   */
  public boolean isAlone() {
    return components.applier().applied() >= aloneSince;
  }

  /** Begins a membership change. Must be called on the driver's loop. */
  public void changeMembers(View seen, Configuration target, CompletableFuture<Void> future) {
    if (shutdown.isClosing()) {
      future.completeExceptionally(context.failures().of(Failure.STOPPED, "the node is closing"));
      return;
    }
    try {
      core.changeMembers(seen, target).forEach(this::execute);
    } catch (MemberChangeException rejection) {
      future.completeExceptionally(rejection);
      return;
    }
    if (target.equals(seen.configuration())) {
      future.complete(null);
      return;
    }
    context
        .config()
        .logger()
        .info(
            "changing the members to voters {} and learners {}",
            target.voters(),
            target.learners());
    aloneSince = Long.MAX_VALUE; // before the first learner can receive anything
    long timeout = Durations.nanos(context.config().limits().proposalTimeout());
    long deadline = context.world().clock().nanoTime() + timeout;
    memberChanges.await(new MemberChanges.Call(target, core.view().lastIndex(), deadline, future));
  }

  /** Fails the membership changes that are still pending when the node stops. */
  void stop(String reason) {
    components.delayed().close();
    memberChanges.stop(context.failures().of(Failure.STOPPED, reason));
  }

  /** Adds a listener and reports the current view to it. Must be called on the driver's loop. */
  public void listen(Consumer<View> listener) {
    if (!shutdown.isStopped()) {
      listeners.add(listener);
      listener.accept(view);
    }
  }

  @Override
  public long poll(long nowNanos) {
    if (shutdown.isStopped() || !startupSync.isSynced()) {
      return IDLE;
    }
    skipTicks(schedule.takeSkipped(nowNanos));
    inboxDepth.set(context.inbox().drain(this::event));
    reportApplied();
    // After a pause of the process, the inbox may hold heartbeats. Handling them before the tick
    // avoids a needless election.
    if (schedule.isDue(nowNanos)) {
      tick();
      schedule.ticked(nowNanos);
    }
    propose();
    if (shutdown.isStopped()) {
      return IDLE;
    }
    flush();
    shutdown.advance(view);
    return shutdown.isStopped() ? IDLE : schedule.sleep(idleTicks());
  }

  /** Returns true: every poll is short, because slow work runs on other event loops. */
  @Override
  public boolean isShort() {
    return true;
  }

  /** Passes one input to the core and executes the resulting effects. */
  void step(Input input) {
    if (shutdown.isStopped()) {
      return; // an earlier event in this batch stopped the node
    }
    for (Effect effect : core.step(input)) {
      execute(effect);
    }
  }

  /**
   * Notifies the core that a snapshot taken by this node is durable. The core is not notified if a
   * newer snapshot from the leader has arrived in the meantime, because {@link
   * #onSnapshotInstalled} reports that snapshot.
   */
  void onSnapshotTaken(SnapshotMeta meta, long from, long retainedBytes) {
    reportApplied();
    if (meta.index() <= reportedApplied) {
      long first = Math.max(from, components.logMemory().retainFrom(meta.index()));
      step(new Input.SnapshotTaken(meta, first, retainedBytes));
      components.logMemory().update(core.view(), components.wal().bufferBytes());
    }
  }

  /** Reports that a snapshot from the leader has been restored into the state machine. */
  void onSnapshotInstalled(SnapshotMeta meta) {
    reportedApplied = meta.index();
    step(new Input.SnapshotInstalled(meta));
    memberChanges.onCommitted(meta.index(), meta.configuration());
    // This node's pending proposals may be included in the snapshot, in which case this node will
    // never apply their entries. Propose them again, so that duplicate detection returns their
    // stored results.
    context.proposals().retryAll();
  }

  private void event(Event event) {
    switch (event) {
      case Event.Received onReceived -> onReceived(onReceived);
      case Event.Unreachable hint -> step(new Input.Unreachable(hint.peer()));
      case Event.Propose propose -> submit(propose.pending());
      case Event.Read read -> submit(read.call());
    }
  }

  private void onReceived(Event.Received onReceived) {
    components.frameMemory().release(onReceived.bytes());
    NodeId from = onReceived.from();
    Admission admission = components.admission();
    if (!admission.shouldAccept(from, onReceived.storage(), onReceived.frame())) {
      return;
    }
    switch (onReceived.frame()) {
      case Frame.Messages messages -> {
        for (Message message : messages.messages()) {
          // A node that is low on disk space declines a leadership transfer.
          boolean declined = lowOnSpace && message instanceof Message.TimeoutNow;
          if (admission.shouldDeliver(from, message) && !declined) {
            deliver(from, message);
          }
        }
      }
      case Frame.Handshake handshake -> admission.onHandshake(from, handshake);
      case Frame.HandshakeResponse handshakeResponse ->
          admission.onHandshakeResponse(from, handshakeResponse);
      case Frame.StartCheck found -> admission.onStartCheck(from, found);
      case Frame.StartCheckReply startCheckReply ->
          admission.onStartCheckReply(from, startCheckReply);
      case Frame.Ask ask -> components.peerRequests().answer(from, ask);
      case Frame.Answer answer -> components.peerRequests().onResponse(from, answer);
      case Frame.EntriesWanted _ -> repair(from, onReceived.frame());
      case Frame.EntriesFound _ -> repair(from, onReceived.frame());
    }
  }

  /** Passes a message to the core, except for the entries and proposals that do not fit. */
  private void deliver(NodeId from, Message message) {
    if (message instanceof Message.ForwardedProposals forwarded) {
      admit(from, message.term(), forwarded.proposals());
    } else if (!(message instanceof Message.AppendRequest request)
        || request.entries().isEmpty()
        || components.logMemory().acceptsEntries(view)) {
      step(new Input.Received(from, message));
    }
  }

  /** Passes proposals to the core. A leader whose log is full delays or rejects them. */
  private void admit(NodeId origin, long term, List<Proposal> proposals) {
    if (components.delayed().isEmpty() && hasRoom()) {
      step(input(origin, term, proposals));
    } else if (context.config().retention() == Retention.KEEP) {
      long deadline =
          context.world().clock().nanoTime()
              + Durations.nanos(context.config().limits().proposalTimeout());
      if (!components.delayed().offer(input(origin, term, proposals), proposals, deadline)) {
        refuse(origin, proposals.stream().map(Proposal::id).toList());
      }
    } else {
      LogMemory.Admitted admitted = components.logMemory().admitSmall(view, proposals);
      refuse(origin, admitted.refusedIds());
      if (!admitted.accepted().isEmpty()) {
        step(input(origin, term, admitted.accepted()));
      }
    }
  }

  private boolean hasRoom() {
    return !view.self().equals(knownLeader) || components.logMemory().acceptsProposals(view);
  }

  private Input input(NodeId origin, long term, List<Proposal> proposals) {
    return origin.equals(view.self())
        ? new Input.Proposed(proposals)
        : new Input.Received(origin, new Message.ForwardedProposals(term, proposals));
  }

  private void refuse(NodeId origin, List<Long> ids) {
    if (origin.equals(view.self())) {
      context.proposals().onRejected(ids, Refusal.OVERLOADED);
    } else if (!ids.isEmpty()) {
      var refusal =
          new Message.ProposalsRefused(view.term(), ids, Refusal.OVERLOADED, view.leader());
      components.outbound().add(origin, refusal);
    }
  }

  private void repair(NodeId from, Frame frame) {
    LogRepair repair = components.repair();
    if (repair != null && frame instanceof Frame.EntriesWanted wanted) {
      repair.wanted(from, wanted);
    } else if (repair != null && frame instanceof Frame.EntriesFound found) {
      repair.found(from, found);
    }
  }

  private void submit(Pending pending) {
    String quorumLoss = components.admission().quorumLoss();
    if (shutdown.isClosing()) {
      context.proposals().fail(pending, Failure.STOPPED, "the node is closing");
    } else if (quorumLoss != null) {
      context.proposals().fail(pending, Failure.NO_LEADER, quorumLoss);
    } else if (lowOnSpace && !components.wal().tryUseReserve(pending.priority, pending.bytes)) {
      reject(pending, Failure.DISK_FULL, diskFullMessage(pending.priority));
    } else if (view.committed() - components.applier().applied() > maxApplyLag) {
      reject(
          pending,
          Failure.OVERLOADED,
          "more than "
              + maxApplyLag
              + " committed entries are waiting to be applied; try again later");
    } else {
      context.proposals().add(pending);
    }
  }

  private String diskFullMessage(DiskPriority priority) {
    WalConfig wal = context.config().wal();
    return "the disk of this node is nearly full"
        + (priority == DiskPriority.NORMAL ? "" : ", and its reserve has no room for this command")
        + "; try again when more than "
        + Math.ceilDiv(Math.max(wal.lowWaterBytes(), wal.segmentBytes()), 1 << 20)
        + " MiB are free";
  }

  private void submit(Reads.Call call) {
    String quorumLoss = components.admission().quorumLoss();
    if (shutdown.isStopped()) {
      context.reads().fail(call, Failure.STOPPED, "the node has stopped");
    } else if (quorumLoss != null) {
      context.reads().fail(call, Failure.NO_LEADER, quorumLoss);
    } else {
      context.reads().add(call);
    }
  }

  private void reject(Pending pending, Failure reason, String message) {
    refused.add(1);
    context.proposals().fail(pending, reason, message);
  }

  private int idleTicks() {
    boolean isIdle =
        schedule.maySleep()
            && !shutdown.isClosing()
            && memberChanges.isEmpty()
            && context.proposals().pending() == 0
            && context.reads().isEmpty()
            && components.isIdle(view, schedule.horizonNanos());
    return isIdle ? Math.min(IdleTicks.of(core).idleTicks(), ticksUntilSpaceCheck - 1) : 0;
  }

  private void skipTicks(int count) {
    if (count > 0) {
      IdleTicks.of(core).skipTicks(count);
      for (int i = 0; i < count; i++) {
        components.admission().tick();
        components.frameMemory().tick();
      }
      runTimers(count);
    }
  }

  private void tick() {
    components.admission().tick();
    if (components.admission().participates()) {
      step(new Input.Tick());
    }
    components.frameMemory().tick();
    runTimers(1);
  }

  private void runTimers(int elapsedTicks) {
    ticksUntilSpaceCheck -= elapsedTicks;
    context.proposals().tick(knownLeader != null);
    context.reads().tick();
    freeMemory();
    memberChanges.expire(context.world().clock().nanoTime());
    components.peerRequests().tick();
    if (components.repair() != null) {
      components.repair().tick();
    }
    if (ticksUntilSpaceCheck <= 0 || (!lowOnSpace && components.wal().isBelowLowWater())) {
      ticksUntilSpaceCheck = SPACE_CHECK_TICKS;
      components.wal().checkSpace();
      components.admission().checkSpace();
      components.snapshots().checkSpace();
      boolean low = components.wal().isLowOnSpace();
      if (low != lowOnSpace) {
        context
            .config()
            .logger()
            .warn(
                low
                    ? "the disk is nearly full; this node rejects writes until space is freed"
                    : "the disk is no longer full");
      }
      lowOnSpace = low;
      if (low) {
        shutdown.transferOnFullDisk(view);
      }
      components.applier().checkReads();
    }
  }

  private void freeMemory() {
    components.delayed().expire(context.world().clock().nanoTime());
    boolean isSending = transfers.isActive(context.world().clock().nanoTime());
    components.applier().postponeSnapshots(isSending);
    components.logMemory().updateTarget(isSending);
    // A snapshot fails if the disk is full, so the next attempt waits for the check of the space.
    boolean mayStart =
        earlySnapshot.isCompletedExceptionally()
            ? ticksUntilSpaceCheck <= 0
            : earlySnapshot.isDone();
    if (mayStart
        && !components.applier().isWritingSnapshot()
        && components.logMemory().needsSnapshot(view)) {
      earlySnapshot = new CompletableFuture<>();
      components.applier().takeSnapshot(earlySnapshot);
    }
  }

  private void propose() {
    while (!components.delayed().isEmpty() && hasRoom()) {
      step(components.delayed().remove());
    }
    List<Proposal> proposals = context.proposals().takeNext();
    while (!proposals.isEmpty()) {
      admit(view.self(), knownTerm, proposals);
      proposals = context.proposals().takeNext();
    }
    long read = context.reads().takeNext();
    if (read != 0) {
      step(new Input.ReadRequested(read));
    }
  }

  private void reportApplied() {
    long applied = components.applier().appliedFromLog();
    if (applied > reportedApplied) {
      reportedApplied = applied;
      step(new Input.Applied(applied));
    }
  }

  private void flush() {
    components.outbound().flush();
    components.wal().flush();
    // Publish the view first, so that any entry visible in the state machine can also be read from
    // the log.
    view = core.view();
    components.logMemory().update(view, components.wal().bufferBytes());
    if (!components.delayed().isEmpty() && hasRoom()) {
      context.inbox().wake();
    }
    boolean alone =
        view.role() == Role.LEADER && view.followers().isEmpty() && view.configuration().single();
    if (alone != (aloneSince != Long.MAX_VALUE)) {
      aloneSince = alone ? view.lastIndex() : Long.MAX_VALUE;
    }
    handToApplier();
    components.admission().observe(view);
    if (roleChanged) {
      roleChanged = false;
      View currentView = view;
      listeners.forEach(listener -> listener.accept(currentView));
    }
  }

  /**
   * Passes committed entries to the applier. A node without peers sends no heartbeats that could be
   * delayed, so it applies the entries directly on this loop, which saves a thread handoff.
   */
  private void handToApplier() {
    if (toApply.isEmpty()) {
      return;
    }
    memberChanges.onCommitted(toApply);
    boolean caughtUp = components.applier().applied() + 1 == toApply.getFirst().index();
    if (aloneSince != Long.MAX_VALUE && caughtUp && toApply.size() <= MAX_INLINE_ENTRIES) {
      components.applier().applyNow(toApply);
    } else {
      components.applier().inbox().add(new Applier.Apply(List.copyOf(toApply)));
    }
    toApply.clear();
  }

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.Persist e -> {
        components.logMemory().appended(e.entries());
        components.wal().append(e.sequence(), e.hardState(), e.entries());
      }
      case Effect.Send e -> components.outbound().add(e.to(), e.message());
      case Effect.Apply e -> toApply.addAll(e.entries());
      case Effect.ReadReady e -> readReady(e.id(), e.index());
      case Effect.ReadRefused e -> context.reads().refused(e.id());
      case Effect.ProposalsRefused e -> context.proposals().onRejected(e.ids(), e.why());
      case Effect.TransferEnded e -> shutdown.transferEnded(e.id(), e.failure());
      case Effect.ReadSnapshotChunk e -> {
        transfers.onRequest(e, context.world().clock().nanoTime());
        components.snapshots().read(e);
      }
      case Effect.WriteSnapshotChunk e -> components.snapshots().write(e);
      case Effect.InstallSnapshot e -> components.snapshots().install(e.meta());
      case Effect.ReadEntries e -> components.feed().read(e);
      case Effect.CompactLog e -> components.wal().compact(e.firstIndex());
      case Effect.RoleChanged e -> roleChanged(e);
    }
  }

  private void readReady(long id, long index) {
    List<Reads.Call> calls = context.reads().takeReady(id);
    if (calls == null) {
      return;
    }
    long applied = components.applier().applied();
    if (applied >= index) {
      context.reads().complete(calls, applied);
    } else {
      components.applier().inbox().add(new Applier.Await(index, calls));
    }
  }

  private void roleChanged(Effect.RoleChanged change) {
    context
        .config()
        .logger()
        .info(
            "this node is {} in term {}, leader {}",
            change.role(),
            change.term(),
            Objects.toString(change.leader(), "unknown"));
    roleChanged = true;
    boolean newLeader =
        change.leader() != null
            && (change.term() != knownTerm || !Objects.equals(change.leader(), knownLeader));
    knownLeader = change.leader();
    knownTerm = change.term();
    if (newLeader) {
      leaderChanges.add(1);
      context.proposals().retryAll();
    }
  }
}
