package dev.trimaran.events.node.group;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.group.GroupInput;
import dev.trimaran.events.core.group.GroupSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the consumer groups on this node. The leader runs all groups, and followers run none.
 * Whenever this node leads in a new Raft term, it reloads the groups from the log. It does so even
 * if it did not notice losing leadership, because another node may have led, and changed the
 * groups, in between. The methods of this class are thread-safe and may block.
 */
public final class PersistentGroups implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PersistentGroups.class);

  /** How often this node checks for a leader change. */
  private static final long POLL_INTERVAL_MS = 100;

  /** The interval of that check while this node runs no group. A request ends the wait. */
  private static final long IDLE_POLL_INTERVAL_MS = 1_000;

  private static final long CATCH_UP_TIMEOUT_MS = 5_000;

  /** How long a call waits for a new leader to load the groups. */
  private static final long READY_TIMEOUT_MS = 5_000;

  /** The maximum number of groups. */
  public static final int MAX_GROUPS = 10_000;

  private final GroupContext context;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Condition requested = lock.newCondition();
  private final AtomicLong consumers = new AtomicLong();
  private final Thread watcher;

  /** The number of groups that have consumers. */
  private final AtomicInteger activeGroups = new AtomicInteger();

  /** The sum of {@link GroupMemory#idleBytes} for the loaded groups. */
  private final Reservation idleMemory;

  // The lock guards the following fields. The map of runners is also read without the lock.
  private final Map<String, GroupRunner> runners = new ConcurrentHashMap<>();

  /** Groups that are stopping and may still write a final checkpoint. */
  private final List<GroupRunner> stopping = new ArrayList<>();

  private @Nullable GroupRegistry registry;

  /** The Raft term in which the group definitions were loaded and the groups were started. */
  private long term;

  private boolean closed;

  /** Limits the log to one warning for each outage. */
  private boolean hasLoadFailed;

  private PersistentGroups(GroupContext context) {
    this.context = context;
    this.idleMemory = context.memory().account().pool(Purpose.EVENT_DATA).newReservation();
    this.watcher = Thread.ofVirtual().name("groups").unstarted(this::watch);
  }

  /** Creates the manager and starts monitoring this node's leadership. */
  public static PersistentGroups start(GroupContext context) {
    PersistentGroups groups = new PersistentGroups(context);
    groups.watcher.start();
    return groups;
  }

  // ---- leadership

  private void watch() {
    try {
      while (true) {
        checkLeadership(context.cluster().leaderTerm());
        lock.lock();
        try {
          if (!closed) {
            awaitNextCheck();
          }
          if (closed) {
            return;
          }
        } finally {
          lock.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitNextCheck() throws InterruptedException {
    long leaderTerm = context.cluster().leaderTerm();
    GroupRegistry loaded = current(leaderTerm);
    boolean isIdle = loaded == null ? leaderTerm == 0 && registry == null : loaded.all().isEmpty();
    if (isIdle && stopping.isEmpty()) {
      requested.await(IDLE_POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    } else {
      changed.await(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
  }

  private void checkLeadership(long leaderTerm) throws InterruptedException {
    lock.lock();
    try {
      GroupRegistry loaded = current(leaderTerm);
      if (leaderTerm > 0 && loaded != null) {
        loaded.all().forEach(this::startGroup);
        return;
      }
      if (registry != null) {
        unload(GroupConsumer.CloseReason.LEADERSHIP_LOST);
      }
      stopping.removeIf(GroupRunner::stopped); // A follower must not keep their messages.
      if (leaderTerm > 0 && !closed) {
        load(leaderTerm);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the loaded registry, or null if it is outdated or was loaded in another term. */
  private @Nullable GroupRegistry current(long leaderTerm) {
    GroupRegistry loaded = registry;
    return loaded != null && term == leaderTerm && loaded.isCurrent() ? loaded : null;
  }

  /**
   * Loads the group definitions and starts all groups.
   *
   * @param leaderTerm the current Raft term. The caller must obtain the term before calling this
   *     method, so that the definitions read here include everything that leaders of earlier terms
   *     wrote
   */
  private void load(long leaderTerm) throws InterruptedException {
    try {
      // Wait for the old runners to stop. Otherwise, a group could restart before its old runner
      // has written the final checkpoint, and would then conflict with that checkpoint.
      stopping.forEach(GroupRunner::awaitStopped);
      stopping.clear();
      context.barrier().reached().get(CATCH_UP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      GroupRegistry newRegistry = new GroupRegistry(context);
      newRegistry.all().forEach(this::startGroup);
      newRegistry.discardOldLists();
      registry = newRegistry;
      idleMemory.set(newRegistry.all().stream().mapToLong(GroupMemory::idleBytes).sum());
      term = leaderTerm;
      hasLoadFailed = false;
      changed.signalAll();
      LOG.info("this node is the leader and started {} persistent subscriptions", runners.size());
    } catch (IOException | ExecutionException | TimeoutException | IllegalArgumentException e) {
      if (!hasLoadFailed) {
        LOG.warn(
            "the persistent subscriptions could not be read: {}; trying again soon", e.toString());
      }
      hasLoadFailed = true;
      unload(
          GroupConsumer.CloseReason.LEADERSHIP_LOST); // stop any groups that were already started
    }
  }

  /**
   * Starts a group unless it is already running. If the group's checkpoint cannot be read, the
   * group remains defined, and the start is retried at the next leadership check.
   */
  private void startGroup(GroupDefinition definition) {
    GroupRunner previous = runners.get(definition.key().id());
    if (previous != null && !previous.stopped()) {
      return;
    }
    try {
      GroupRunner runner = new GroupRunner(definition, context, activeGroups);
      runners.put(definition.key().id(), runner);
      runner.start();
    } catch (IOException e) {
      LOG.warn(
          "group {} could not start: {}; trying again soon", definition.key().id(), e.toString());
    }
  }

  private void unload(GroupConsumer.CloseReason reason) {
    lock.lock();
    try {
      registry = null;
      idleMemory.set(0);
      runners.values().forEach(runner -> runner.requestStop(reason));
      stopping.addAll(runners.values());
      runners.clear();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the registry, waiting for it to load if necessary. The caller must hold the lock. */
  private GroupRegistry registry(GroupKey key) throws GroupException {
    requested.signal();
    long remaining = TimeUnit.MILLISECONDS.toNanos(READY_TIMEOUT_MS);
    long leaderTerm = context.cluster().leaderTerm();
    while (leaderTerm > 0 && current(leaderTerm) == null && remaining > 0 && !closed) {
      try {
        remaining = Math.min(remaining, changed.awaitNanos(remaining));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
      leaderTerm = context.cluster().leaderTerm();
    }
    GroupRegistry loaded = current(leaderTerm);
    if (leaderTerm == 0 || closed) {
      throw new GroupException(
          GroupException.Reason.NOT_LEADER, key, "this node is not the leader");
    }
    if (loaded == null) {
      throw new GroupException(
          GroupException.Reason.NOT_READY, key, "this node has just become the leader; try again");
    }
    return loaded;
  }

  private GroupRunner runner(GroupKey key) throws GroupException {
    lock.lock();
    try {
      return running(registry(key).get(key));
    } finally {
      lock.unlock();
    }
  }

  /** Returns the runner of an existing group. The caller must hold the lock. */
  private GroupRunner running(GroupDefinition definition) throws GroupException {
    startGroup(definition);
    GroupKey key = definition.key();
    GroupRunner runner = runners.get(key.id());
    if (runner == null || runner.stopped()) {
      throw new GroupException(
          GroupException.Reason.NOT_READY,
          key,
          "this node cannot read the group " + key.id() + "; try again");
    }
    return runner;
  }

  /** A change to the registry. */
  private interface Change {
    void write() throws GroupException;
  }

  /**
   * Writes a change to the registry. If the outcome of the write is unknown, all groups are stopped
   * and later reloaded from the log.
   */
  private void change(GroupRegistry loaded, Change change) throws GroupException {
    try {
      change.write();
    } finally {
      if (loaded.isInDoubt()) {
        unload(GroupConsumer.CloseReason.LEADERSHIP_LOST);
      }
    }
  }

  // ---- client requests

  /**
   * Blocks until this node, as the leader, has applied everything that earlier leaders committed.
   */
  public void awaitReady() throws GroupException {
    lock.lock();
    try {
      registry(new GroupKey("", ""));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the revision or position that the next event in the group's source will be assigned.
   */
  public long end(GroupKey key) throws IOException {
    return GroupSource.last(key, context.reader(), context.links()) + 1;
  }

  /** Creates a group. */
  public void create(GroupDefinition definition) throws GroupException {
    GroupKey key = definition.key();
    lock.lock();
    try {
      GroupRegistry loaded = registry(key);
      if (loaded.has(key)) {
        throw new GroupException(
            GroupException.Reason.EXISTS,
            key,
            "the group " + key.name() + " already exists on " + key.stream());
      }
      if (loaded.all().size() >= MAX_GROUPS) {
        throw new GroupException(
            GroupException.Reason.FAILED,
            key,
            "the maximum of " + MAX_GROUPS + " groups has been reached");
      }
      long bytes = GroupMemory.idleBytes(definition);
      checkRoom(key, bytes);
      change(loaded, () -> loaded.create(definition));
      idleMemory.add(bytes);
      startGroup(definition);
    } finally {
      lock.unlock();
    }
  }

  /** Groups leave a quarter of the share for the store's keys and buffers. */
  private void checkRoom(GroupKey key, long bytes) throws GroupException {
    MemoryPool pool = context.memory().account().pool(Purpose.EVENT_DATA);
    if (bytes > pool.availableBytes()
        || idleMemory.bytes() + bytes > Part.IDLE.of(pool.allowanceBytes())) {
      pool.countDenial();
      throw new GroupException(
          GroupException.Reason.FULL,
          key,
          "there is no room for another group, which needs "
              + bytes
              + " bytes: "
              + pool.describeLimit()
              + ", or delete unused groups");
    }
  }

  /**
   * Updates a group's settings. The group disconnects its consumers and resumes from its
   * checkpoint.
   *
   * @param definition the new definition; its filter is ignored, because a group's filter cannot be
   *     changed
   */
  public void update(GroupDefinition definition) throws GroupException {
    GroupKey key = definition.key();
    lock.lock();
    try {
      GroupRegistry loaded = registry(key);
      GroupDefinition previous = loaded.get(key);
      // If the client requests the same start as before, keep the position that was computed
      // originally. Recomputing a start of "the end of the stream" would make a group that has no
      // checkpoint yet skip messages.
      GroupSettings settings =
          definition.startFrom().equals(previous.startFrom())
              ? definition.settings().withStart(previous.settings().start())
              : definition.settings();
      var updated = new GroupDefinition(key, settings, definition.startFrom(), previous.filter());
      change(loaded, () -> loaded.update(updated));
      drop(key);
      startGroup(updated);
    } finally {
      lock.unlock();
    }
  }

  /** Deletes a group together with its checkpoints and its parked (dead-letter) messages. */
  public void delete(GroupKey key) throws GroupException {
    lock.lock();
    try {
      GroupRegistry loaded = registry(key);
      GroupDefinition definition = loaded.get(key);
      change(loaded, () -> loaded.delete(key));
      idleMemory.release(GroupMemory.idleBytes(definition));
      drop(key);
    } finally {
      lock.unlock();
    }
  }

  private void drop(GroupKey key) {
    GroupRunner previous = runners.remove(key.id());
    if (previous != null) {
      previous.requestStop(GroupConsumer.CloseReason.DROPPED);
      // Wait for the group to stop. Otherwise, a new group with the same name could inherit this
      // group's final checkpoint.
      previous.awaitStopped();
    }
  }

  /**
   * Connects a consumer. The outcome is reported through the consumer's callbacks.
   *
   * @param buffer the maximum number of unacknowledged messages that the consumer accepts
   */
  public GroupConnection connect(GroupKey key, int buffer, GroupConsumer consumer)
      throws GroupException {
    GroupRunner runner = runner(key);
    long number = consumers.incrementAndGet();
    runner.connect(number, buffer, consumer);
    return new GroupConnection(runner, number);
  }

  /** Returns the memory that the caller must reserve for a consumer of a group. */
  public long consumerBytes(GroupKey key) throws GroupException {
    return runner(key).consumerBytes();
  }

  /** Estimates the heap for the state of the selected groups. This method never blocks. */
  public long infoBytes(Predicate<GroupKey> selection) {
    return runners.values().stream()
        .filter(runner -> selection.test(runner.definition().key()))
        .mapToLong(GroupRunner::infoBytes)
        .sum();
  }

  /** Returns the current state of a group. */
  public CompletableFuture<GroupInfo> info(GroupKey key) throws GroupException {
    return runner(key).info();
  }

  /**
   * Lists groups, ordered by id. Fails rather than returning an incomplete list.
   *
   * @param stream the stream whose groups to list, or null for all groups
   */
  public List<CompletableFuture<GroupInfo>> list(@Nullable String stream) throws GroupException {
    lock.lock();
    try {
      GroupRegistry loaded = registry(new GroupKey(stream == null ? "" : stream, ""));
      List<CompletableFuture<GroupInfo>> infos = new ArrayList<>();
      for (GroupDefinition definition : loaded.all()) {
        if (stream == null || definition.key().stream().equals(stream)) {
          infos.add(running(definition).info());
        }
      }
      return infos;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns, for each group, the age in milliseconds of its oldest message that is not yet
   * acknowledged, skipped or parked. The age is 0 if there is no such message. The map is empty if
   * this node is not the leader. This method never blocks.
   */
  public Map<GroupKey, Long> oldestMs() {
    Map<GroupKey, Long> ages = new HashMap<>();
    runners.values().forEach(runner -> ages.put(runner.definition().key(), runner.oldestMs()));
    return ages;
  }

  /**
   * Returns the metrics of all groups as of their last periodic update. The list is empty if this
   * node is not the leader. This method never blocks.
   */
  public List<GroupMetrics> metrics() {
    return runners.values().stream().map(GroupRunner::metrics).filter(Objects::nonNull).toList();
  }

  /**
   * Delivers a group's parked (dead-letter) messages again.
   *
   * @param stop the exclusive end revision in the stream of parked messages, or {@link
   *     Long#MAX_VALUE} to replay all of them
   * @return a future that completes when the replay has started; it never completes if the group
   *     stops first
   */
  public CompletableFuture<Void> replayParked(GroupKey key, long stop) throws GroupException {
    var started = new CompletableFuture<Void>();
    runner(key).submit(new GroupInput.Replay(stop), () -> started.complete(null));
    return started;
  }

  /**
   * Removes parked messages.
   *
   * @param stop as in {@link #replayParked}
   * @return a future that completes when the messages are durably removed; it never completes if
   *     this node loses leadership first
   */
  public CompletableFuture<Void> truncateParked(GroupKey key, long stop) throws GroupException {
    return runner(key).discardParked(stop);
  }

  /** Restarts all groups from their checkpoints and disconnects their consumers. */
  public void restart() throws GroupException {
    lock.lock();
    try {
      registry(new GroupKey("", ""));
      unload(GroupConsumer.CloseReason.DROPPED);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      requested.signal();
      unload(GroupConsumer.CloseReason.LEADERSHIP_LOST);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
