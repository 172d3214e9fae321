package dev.trimaran.raft.node.membership.runtime;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.membership.rules.ListState;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.raft.node.requests.SharedFuture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The membership of one node. It publishes the latest list and passes requests to the event loop.
 * Any thread may call the public methods, which {@code Membership} documents.
 */
public final class MemberRuntime {

  private final World world;
  private final MemberSettings settings;
  private final ListState state;
  private final LocalGroups groups;
  private final MemberLoop loop;
  private final ListFile file;
  private final ReplicatedList replicated;
  private final LocalMember local;
  private final MemberDuties duties;
  private final MemberRequests requests;
  private final List<Consumer<MemberList>> listeners = new ArrayList<>();
  private final Map<CompletableFuture<MemberList>, Predicate<MemberList>> waits =
      new LinkedHashMap<>();
  private final Queue<CompletableFuture<?>> pending = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> removed = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final SharedFuture<Void> sharedRemoved = new SharedFuture<>(removed);
  private final SharedFuture<Void> sharedStopped = new SharedFuture<>(stopped);

  /** The newest list that this node has seen. Its version never decreases, even during replay. */
  private volatile MemberList list;

  private boolean isRecheckScheduled;

  /**
   * Reads this node's copy of the list. This constructor blocks.
   *
   * @param world the environment of the list's group
   * @param known a list from the application, which is used unless the stored list is newer
   */
  public MemberRuntime(
      World world, MemberSettings settings, MemberList known, ListState state, LocalGroups groups)
      throws IOException {
    this.world = world;
    this.settings = settings;
    this.state = state;
    this.groups = groups;
    this.loop = new MemberLoop(world.clock());
    this.file = new ListFile(world.disk(), loop, settings.logger());
    MemberList stored = file.read();
    this.list = stored != null && stored.version() > known.version() ? stored : known;
    this.replicated = new ReplicatedList(state, groups, loop, list);
    this.local = new LocalMember(settings, groups, loop, world.clock());
    this.duties = new MemberDuties(settings, groups, replicated, local, loop, this::dutyFailed);
    this.requests = new MemberRequests(settings, replicated, local, loop, world.randomness());
    updatePeers();
  }

  /** Starts the event loop. The list's group must be running. */
  public void start() {
    loop.execute(this::checkPeriodically);
    loop.start(world.loops(), this::stop);
  }

  /** Stops the event loop and fails all pending requests. */
  public void stop(@Nullable Throwable failure) {
    loop.stop();
    if (failure == null) {
      stopped.complete(null);
    } else {
      stopped.completeExceptionally(failure);
    }
    pending.forEach(request -> request.completeExceptionally(interrupted("has stopped")));
  }

  /** Reports that the list's state machine has applied commands or restored a snapshot. */
  public void applied() {
    loop.execute(this::check);
  }

  /** Reports that a peer has rejected this node as removed. */
  public void rejectedAsRemoved() {
    loop.execute(this::onRemoved);
  }

  /** Answers a member's probe. */
  public CompletableFuture<byte[]> answer(byte[] probe) {
    return CompletableFuture.completedFuture(probe)
        .thenComposeAsync(_ -> local.answer(list, probe), loop);
  }

  public MemberList list() {
    return list;
  }

  public CompletableFuture<MemberList> read() {
    return submit(_ -> replicated.read());
  }

  public void onChange(Consumer<MemberList> listener) {
    loop.execute(() -> {
      listeners.add(listener);
      listener.accept(list);
    });
  }

  public CompletableFuture<MemberList> await(Predicate<MemberList> condition) {
    return submit(request -> waitFor(condition, request));
  }

  public CompletableFuture<List<MemberStatus>> status() {
    return submit(_ -> requests.status(list));
  }

  public CompletableFuture<Map<NodeId, Long>> clocks() {
    return submit(_ -> local.clocks(list));
  }

  public CompletableFuture<Void> checkReleases(Set<NodeId> running) {
    return submit(_ -> new ReleaseCheck(settings, local, loop, this::list).start(running));
  }

  public CompletableFuture<ClusterMember> add(NewMember member, @Nullable NodeId replaces) {
    return submit(_ -> requests.add(member, replaces));
  }

  public CompletableFuture<MemberList> promote(NodeId id) {
    return submit(request -> requests.promote(id).thenCompose(next -> followed(next, request)));
  }

  public CompletableFuture<MemberList> remove(Set<NodeId> ids) {
    return submit(request -> {
      if (ids.contains(settings.self())) {
        // Peers may disconnect this node before it has applied the last report of a group.
        var _ = removed.isDone() ? removed : removed.thenRun(() -> request.complete(list));
      }
      return requests.remove(ids).thenCompose(next -> followed(next, request));
    });
  }

  public CompletableFuture<MemberList> update(NodeId id, List<String> addresses) {
    return submit(_ -> requests.update(id, addresses));
  }

  public void setAttribute(String name, String value) {
    local.setAttribute(name, value);
  }

  public void addGate(Function<ClusterMember, @Nullable String> gate) {
    local.addGate(gate);
  }

  public CompletableFuture<Void> removed() {
    return sharedRemoved.get();
  }

  public CompletableFuture<Void> stopped() {
    return sharedStopped.get();
  }

  /** Runs a request on the loop. The request receives the future that the caller gets. */
  private <T> CompletableFuture<T> submit(
      Function<CompletableFuture<T>, CompletableFuture<T>> action) {
    CompletableFuture<T> request = new CompletableFuture<>();
    pending.add(request);
    var _ = request.whenComplete((result, failure) -> pending.remove(request));
    if (stopped.isDone()) {
      request.completeExceptionally(interrupted("has stopped"));
    }
    var _ =
        CompletableFuture.completedFuture(request)
            .thenComposeAsync(action, loop)
            .whenComplete((result, failure) -> {
              publish(); // a caller that has the result must not see an older list
              if (failure == null) {
                request.complete(result);
              } else {
                request.completeExceptionally(Futures.cause(failure));
              }
            });
    return request;
  }

  /** Waits until every group has committed the voters of {@code changed} or of a later list. */
  private CompletableFuture<MemberList> followed(MemberList changed, CompletableFuture<?> request) {
    return waitFor(
        later ->
            later.version() >= changed.version()
                && later.groupsBehind(changed.changedAt()).isEmpty(),
        request);
  }

  /** Waits for a list that satisfies the condition, for as long as the request is pending. */
  private CompletableFuture<MemberList> waitFor(
      Predicate<MemberList> condition, CompletableFuture<?> request) {
    CompletableFuture<MemberList> satisfied = new CompletableFuture<>();
    waits.put(satisfied, condition);
    var _ = request.whenCompleteAsync((result, failure) -> waits.remove(satisfied), loop);
    loop.execute(this::completeWaits);
    return satisfied;
  }

  private void completeWaits() {
    for (var wait : new LinkedHashMap<>(waits).entrySet()) {
      try {
        if (wait.getValue().test(list)) {
          wait.getKey().complete(list);
        } else if (removed.isDone()) {
          wait.getKey().completeExceptionally(interrupted("has been removed"));
        }
      } catch (RuntimeException e) {
        wait.getKey().completeExceptionally(e);
      }
    }
  }

  private void checkPeriodically() {
    check();
    loop.schedule(settings.electionTimeout(), this::checkPeriodically);
  }

  private void check() {
    publish();
    file.save(list);
    if (list.removed().contains(settings.self())) {
      onRemoved();
    }
    if (!removed.isDone()) {
      duties.check(list);
    }
    if (!isRecheckScheduled && !(file.has(list) && duties.isIdle(list))) {
      isRecheckScheduled = true;
      loop.schedule(settings.checkInterval(), this::recheck);
    }
  }

  private void recheck() {
    isRecheckScheduled = false;
    check();
  }

  private void publish() {
    MemberList applied = state.list();
    if (applied == null || applied.version() < list.version() || applied.equals(list)) {
      return;
    }
    logChanges(list, applied);
    list = applied;
    updatePeers();
    // A separate task, so that a listener's exception stops the loop instead of failing a future.
    List<Consumer<MemberList>> notified = List.copyOf(listeners);
    loop.execute(() -> {
      notified.forEach(listener -> listener.accept(applied));
      completeWaits();
    });
  }

  private void updatePeers() {
    Map<NodeId, List<String>> addresses = new TreeMap<>();
    for (ClusterMember member : list.members()) {
      if (member.state() != ClusterMember.State.REMOVED && !member.addresses().isEmpty()) {
        addresses.put(member.id(), member.addresses());
      }
    }
    world.network().updatePeers(addresses, list.removed());
  }

  private void logChanges(MemberList before, MemberList after) {
    for (ClusterMember member : after.members()) {
      if (before.member(member.id()).filter(old -> old.state() == member.state()).isEmpty()) {
        settings
            .logger()
            .info(
                "the member {} with the ID {} is now in the state {}",
                member.label(),
                member.id(),
                member.state().name().toLowerCase(Locale.ROOT));
      }
    }
  }

  private void onRemoved() {
    if (removed.complete(null)) {
      completeWaits();
    }
  }

  /** Timeouts and rejections are expected and retried. Any other failure stops the node. */
  private void dutyFailed(Throwable failure) {
    if (!groups.isRejection(failure)) {
      stop(failure);
    }
  }

  private static MembershipException interrupted(String event) {
    return new MembershipException(
        Reason.OUTCOME_UNKNOWN,
        "this node "
            + event
            + " before the request completed; check the member list on another node");
  }
}
