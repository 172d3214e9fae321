package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.failover.Controller;
import dev.trimaran.cache.cluster.failover.WaitReports;
import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.gossip.GossipTimes;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Effects;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.replication.Primaries;
import dev.trimaran.cache.cluster.replication.ReplicaReceiver;
import dev.trimaran.cache.cluster.replication.ReplicaStore;
import dev.trimaran.cache.cluster.routing.Router;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.store.Store;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node of a cache cluster. It performs no I/O, and its shell calls it on a single thread.
 *
 * <p>The shell works in batches. It sets the time, passes inputs to {@link #step} and client
 * requests to the {@link #router}, and ends the batch with {@link Input.Flush}. Everything that a
 * batch writes to a peer then leaves in as few frames as possible.
 *
 * <p>The node is <em>idle</em> while the cluster is healthy, every shard is where the plan puts it,
 * and only heartbeats arrive. An idle node sleeps until its next heartbeat or gossip probe. Any
 * other input, or one unanswered ping, restores the normal tick interval, so timeouts keep their
 * precision.
 */
public final class ClusterNode {
  /** The time between two ticks, unless the node is idle. */
  public static final long TICK_MS = 20;

  /** The time between two full ticks of an idle node, which release buffers and update metrics. */
  private static final long IDLE_FULL_TICK_MS = 1000;

  /**
   * Limits the work of one flush, so that a chain of unblocked clients cannot starve the sockets.
   */
  private static final int MAX_PASSES = 8;

  private final NodeSettings settings;
  private final Effects effects = new Effects();
  private final Peers peers;
  private final EngineParts parts;
  private final CacheEngine engine;

  private final ReplicaStore replicaStore;
  private final Primaries primaries;
  private final ReplicaReceiver receiver;
  private final Router router;
  private final Controller controller;
  private final WaitReports waits;
  private final NodeLifecycle lifecycle;
  private final Randomness randomness;
  private final ClusterView view;
  private @Nullable Gossip gossip;
  private long factsMs;
  private long fullTickMs;
  private long sleepsUntilMs;

  public ClusterNode(
      NodeSettings settings, ClusterHost host, Randomness randomness, EngineFactory factory) {
    this.settings = settings;

    this.randomness = randomness;
    LateJournal journal = new LateJournal();
    parts = factory.make(this::stamp, journal);
    engine = parts.engine();
    Store store = parts.store();
    peers = new Peers(effects, settings.facts().bus(), settings.rules());
    RoutedEngine routed = engine.routed();
    replicaStore =
        new ReplicaStore(
            store.shards(), routed, host.storage(), host.memory(), settings.rules().backlogBytes());

    lifecycle = new NodeLifecycle(this, effects, peers, host, randomness.nextLong());
    primaries =
        new Primaries(
            peers,
            replicaStore,
            parts.snapshots(),
            new Primaries.Context(lifecycle::propose, this::isDead, this::primaryLost, effects));
    journal.to(primaries.units());
    receiver = new ReplicaReceiver(peers, replicaStore, primaries, effects);
    router =
        new Router(
            engine,
            store.shards(),
            peers,
            primaries,
            new Router.Context(
                settings.defaultConsistency(),
                randomness,
                host::newReply,
                lifecycle::propose,
                effects));
    controller = new Controller(peers, lifecycle::propose, this::isDead, effects);
    waits = new WaitReports(peers, effects);
    view = new ClusterView(this, peers, store, waits);
    peers.listen(receiver, router, this::received);
    // Until the table has given this start its number, ids begin with a random one that it never
    // gives.
    routed.setNextClientId((long) ((1 << 19) + randomness.nextInt(1 << 19)) << 32);
    engine.counters().addInfoSection("ring", view::info);
  }

  /** Creates the engine of a node. */
  public interface EngineFactory {

    /** Creates an engine whose store takes the versions of its entries from {@code versions}. */
    EngineParts make(LongSupplier versions, Journal journal);
  }

  /**
   * An engine and its store.
   *
   * @param snapshots is notified before each change, so that a running snapshot stays consistent
   */
  public record EngineParts(CacheEngine engine, Store store, Journal snapshots) {}

  private long stamp() {
    return replicaStore.stamp();
  }

  public EngineParts parts() {
    return parts;
  }

  public ReplicaStore replicaStore() {
    return replicaStore;
  }

  /** Returns the heap that the backlog and the links use. */
  public long bufferedBytes() {
    return replicaStore.backlogBytes() + peers.heapBytes();
  }

  public Peers peers() {
    return peers;
  }

  public Primaries primaries() {
    return primaries;
  }

  public Router router() {
    return router;
  }

  public ClusterView view() {
    return view;
  }

  NodeSettings settings() {
    return settings;
  }

  boolean hasUnsavedReplicas() {
    return receiver.saves().hasUnsaved();
  }

  boolean isController() {
    return controller.leads();
  }

  boolean isAdmitted() {
    return lifecycle.isAdmitted();
  }

  @Nullable Gossip gossip() {
    return gossip;
  }

  private boolean isDead(int run) {
    return gossip != null && gossip.health(run) == Gossip.Health.DEAD;
  }

  private void primaryLost() {
    router.primaryLost();
  }

  /**
   * Sets the node's clocks, which do not advance until the next call.
   *
   * @param monotonicMs a monotonic time, greater than 0
   * @param wallMs the time since the Unix epoch
   */
  public void time(long monotonicMs, long wallMs) {
    peers.time(monotonicMs, wallMs);
  }

  /**
   * Handles an input. Returns its effects, preceded by those of client requests since the last
   * step.
   */
  public List<Effect> step(Input input) {
    switch (input) {
      case Input.Started(long clusterId) -> lifecycle.started(clusterId);
      case Input.Loaded _ -> loaded();
      case Input.Received(String address, byte[] frame) -> received(address, frame);
      case Input.Unreachable(String address) -> unreachable(address);
      case Input.TableChanged(OwnershipTable table) -> table(table);
      case Input.LeadershipChanged(boolean isLeader) -> leads(isLeader);
      case Input.ProposalRejected(byte[] command) -> lifecycle.relay(command);
      case Input.Tick _ -> tick();
      case Input.Stopping _ -> lifecycle.leave();
      case Input.Flush _ -> flush();
      case Input.BackgroundStep _ -> backgroundStep();
    }
    return effects.drain();
  }

  private void leads(boolean isLeader) {
    controller.leads(isLeader);
    if (isLeader && !peers.hasJoined()) {
      advanceMembership(true); // The other founders may be waiting for this node to join first.
    }
  }

  private void loaded() {
    lifecycle.loaded();
    advanceMembership(true);
  }

  private void received(String address, byte[] frame) {
    try {
      if (!lifecycle.isOver()) {
        peers.received(address, frame);
      }
    } catch (DecodeException e) {
      warnMalformed(e);
    }
  }

  private void warnMalformed(DecodeException e) {
    effects.warn("dropped a malformed frame from another node: " + e.getMessage());
  }

  /** A node that has not joined yet may only send tables and proposals. */
  private void received(@Nullable Peer from, Message message) {
    if (!(message instanceof Message.Acknowledgements || message instanceof Message.Gossip)) {
      peers.markBusy();
    }
    if (message instanceof Message.Table(OwnershipTable table)) {
      table(table);
    } else if (message instanceof Message.Proposal(byte[] command) && settings.facts().voter()) {
      effects.add(new Effect.ProposeRelayed(command));
    } else if (from != null) {
      fromPeer(from, message);
    }
  }

  private void fromPeer(Peer from, Message message) {
    switch (message) {
      case Message.Acknowledgements report -> primaries.acknowledged(from, report);
      case Message.DiskReport report -> from.diskReported(report.disk());
      case Message.Missing report -> controller.missing(report);
      case Message.Fence fence -> {
        if (!lifecycle.isWithheld()) {
          receiver.fenced(from, fence);
        }
      }
      case Message.Fenced answer -> controller.fenced(from, answer);
      case Message.FailoverWaits(List<String> reasons) -> waits.received(reasons);
      case Message.ReplicaRequests requests -> primaries.redundancy().requested(from, requests);
      case Message.ReplicaDecisions decisions -> primaries.decided(from, decisions);
      case Message.LimitRaised _ -> primaries.limitRaised(from);
      case Message.Unused(int shard) -> primaries.offered(from, shard);
      case Message.Convert request -> primaries.convert(request);
      case Message.Query query -> router.queries().received(from, query);
      case Message.Answer answer -> router.queries().received(from, answer);
      case Message.Busy report -> router.queries().received(from, report);
      case Message.Gossip(byte[] payload) -> receivedGossip(from, payload);
      case Message.Ping _ -> {}
      case Message.Pong _ -> {}
      case Message.MemoryReport _ -> {}
      case Message.Alive _ -> {}
      case Message.Segment _ -> {}
      case Message.Hello _ -> {}
      case Message.Table _ -> {}
      case Message.Proposal _ -> {}
    }
  }

  private void receivedGossip(Peer from, byte[] payload) {
    try {
      requireNonNull(gossip).received(from.run(), payload, peers.now());
      if (view.runsOlderRelease(from, gossip)) {
        lifecycle.olderReleaseRunning(from);
      }
      if (!gossip.isSettled()) {
        peers.markBusy();
      }
    } catch (DecodeException e) {
      warnMalformed(e);
    }
  }

  private void unreachable(String address) {
    for (Peer peer : peers.all()) {
      if (gossip != null && !peer.isLost() && peer.facts().bus().equals(address)) {
        gossip.unreachable(peer.run(), peers.now());
      }
    }
    peers.unreachable(address);
    controller.unreachable(address);
    receiver.tick();
  }

  /** Adopts a table from the Raft group or from another node, unless it is outdated. */
  private void table(OwnershipTable next) {
    OwnershipTable before = peers.table();
    if (next.version() <= before.version() || (before.id() != 0 && next.id() != before.id())) {
      return;
    }
    Member self = lifecycle.find(next);
    if (lifecycle.isOver()) {
      return;
    }
    peers.table(next, self);
    if (gossip == null && peers.hasJoined()) {
      engine.routed().setNextClientId(((long) self.run() << 32) + 1);
      gossip = new Gossip(self.run(), GossipTimes.LAN, randomness, this::sendGossip);
    }
    if (gossip != null) {
      gossip.members(
          peers.all().stream().map(Peer::run).collect(Collectors.toCollection(TreeSet::new)),
          peers.now());
    }
    advanceMembership(true);
    controller.tableChanged();
    if (controller.leads()) {
      Stream.concat(before.nodes().values().stream(), next.nodes().values().stream())
          .map(node -> node.facts().bus())
          .filter(address -> !address.equals(settings.facts().bus()))
          .distinct()
          .forEach(peers::sendTable);
    }
  }

  /** Divides the loaded data into the shards of the table. Clients wait meanwhile. */
  void divide() {
    primaries.replaced(0);
    replicaStore.divideAs(peers.table());
    receiver.divided();
    router.divided();
    if (lifecycle.isAdmitted()) {
      replicaStore.join(peers.table().id());
      effects.info("the cluster now has " + peers.table().shape().shards() + " shards");
    }
  }

  private void advanceMembership(boolean isNew) {
    boolean was = lifecycle.isAdmitted();
    lifecycle.step(isNew);
    if (lifecycle.isAdmitted() && (isNew || !was)) {
      receiver.loaded();
      primaries.tableChanged();
      router.tableChanged();
    }
  }

  private void sendGossip(int run, byte[] message) {
    Peer peer = peers.of(run);
    if (peer != null) {
      peer.send(new Message.Gossip(message));
    }
  }

  /** Returns the monotonic time by which the node needs a tick. Any input can make it earlier. */
  public long nextTickMs() {
    return peers.isIdle() ? sleepsUntilMs : peers.now() + TICK_MS;
  }

  /** Returns the time of the last tick that did more than send heartbeats. */
  public long fullTickMs() {
    return fullTickMs;
  }

  private boolean isSettled() {
    return lifecycle.isSettled()
        && requireNonNull(gossip).isSettled()
        && view.moving().isEmpty()
        && controller.isSettled()
        && router.isSettled()
        && receiver.isSettled()
        && primaries.isSettled();
  }

  private void tick() {
    boolean wasIdle = peers.isIdle();
    peers.updateIdle(this::isSettled);
    if (peers.isIdle() && peers.now() >= primaries.nextHeartbeatMs()) {
      peers.pingEarly(); // Pings and probes share one wakeup from here on.
    }
    replicaStore.limitMemory(peers);
    peers.tick();
    advanceMembership(false);
    if (wasIdle && peers.isIdle() && peers.now() - fullTickMs < IDLE_FULL_TICK_MS) {
      peers.renewNeeds(fullTickMs);
      requireNonNull(gossip).tick(peers.now());
      primaries.probe();
    } else {
      fullTick();
    }
    if (peers.isIdle()) {
      long heartbeatMs = Math.min(primaries.nextHeartbeatMs(), peers.nextPingMs());
      sleepsUntilMs = requireNonNull(gossip).sleep(Math.max(heartbeatMs, peers.now() + 1));
    }
  }

  private void fullTick() {
    fullTickMs = peers.now();
    if (gossip != null) {
      if (peers.now() - factsMs >= settings.rules().timeoutMs()) {
        factsMs = peers.now();
        gossip.facts(view.encodedMetrics());
        waits.log(view.waits());
      }
      gossip.tick(peers.now());
      for (Peer peer : peers.all()) {
        if (gossip.health(peer.run()) != Gossip.Health.ALIVE) {
          peer.need(); // Pings find out whether this node can reach it.
        }
      }
    }
    if (lifecycle.isAdmitted()) {
      primaries.tick();
      receiver.tick();
    }
    router.tick();
  }

  /**
   * Completes a batch, in this order:
   *
   * <ol>
   *   <li>Replicas acknowledge the writes that they have applied.
   *   <li>Primaries count acknowledgements and request changes of the table.
   *   <li>The router releases replies that have reached their quorum, and runs the requests that
   *       waited for them.
   *   <li>Primaries replicate the writes of those requests.
   *   <li>The controller advances failovers and the placement plan.
   *   <li>The links send their frames, and frames to this node itself are delivered.
   * </ol>
   *
   * Steps 3 and 6 can create more work, such as a write that unblocks another client. The pass is
   * then repeated.
   */
  private void flush() {
    if (lifecycle.isOver()) {
      return;
    }
    boolean hasMore = true;
    for (int pass = 0; pass < MAX_PASSES && hasMore; pass++) {
      receiver.flush();
      if (receiver.saves().pollNewUnsaved()) {
        lifecycle.step(true); // Proposes the mark at once, because replicas wait for it.
      }
      primaries.flush();
      hasMore = router.flush();
      primaries.flush();
      controller.flush();
      hasMore |= peers.flush();
    }
    if (hasMore) {
      effects.add(new Effect.FlushAgain());
    }
    scheduleBackgroundStep();
  }

  private void backgroundStep() {
    if (!lifecycle.isOver()) {
      receiver.backgroundStep();
      scheduleBackgroundStep();
    }
  }

  private void scheduleBackgroundStep() {
    if (receiver.hasBackgroundWork()) {
      effects.add(new Effect.ScheduleBackgroundStep());
    }
  }

  /** Returns the frame that tells other nodes that this node is busy but alive. */
  public byte[] aliveFrame() {
    return peers.encode(0, new Message.Alive());
  }

  /** Returns the bus addresses of all other reachable nodes. */
  public List<String> addresses() {
    return peers.addresses();
  }

  /** Returns whether the node may exit after {@link Input.Stopping}. */
  public boolean hasLeft() {
    return lifecycle.hasLeft();
  }
}
