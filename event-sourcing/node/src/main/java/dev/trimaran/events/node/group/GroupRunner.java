package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.Group;
import dev.trimaran.events.core.group.GroupEffect;
import dev.trimaran.events.core.group.GroupInput;
import dev.trimaran.events.core.group.GroupStart;
import dev.trimaran.events.core.group.GroupStatistics;
import dev.trimaran.events.core.model.EventId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one consumer group on two threads. The <em>stepping thread</em> drives the group's state
 * machine: it calls {@link Group#step} and carries out the actions that the call returns. The
 * <em>reading thread</em> reads events from the source stream and waits at the end for new events.
 * If a read or write fails, both threads stop and the consumers are disconnected. The group can
 * then be restarted from its durable state.
 */
final class GroupRunner {

  private static final Logger LOG = LoggerFactory.getLogger(GroupRunner.class);

  /** The maximum interval between ticks, which notify the state machine that time has passed. */
  private static final long TICK_MS = 250;

  private static final long RETRY_MS = 1_000;

  /** A write that parks a message is several times as large as the message's header. */
  private static final int MAX_PARKS_IN_FLIGHT = 64;

  /** The statistics of a group or of a consumer, as objects and as a protobuf message. */
  private static final int INFO_BYTES = 1 << 10;

  /** The recent timings of a consumer, if its group has extra statistics. */
  private static final int TIMINGS_BYTES = 24 << 10;

  private final GroupDefinition definition;
  private final GroupContext context;
  private final GroupSource source;
  private final GroupWrites writes;
  private final Group group;
  private final GroupMemory memory;

  /**
   * Tasks for the stepping thread. The queue stays bounded in practice, because each caller waits
   * until its task has been processed.
   */
  private final LinkedBlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();

  private final LinkedBlockingQueue<GroupEffect.Read> reads = new LinkedBlockingQueue<>();
  private final Map<Long, Deliveries> consumers = new ConcurrentHashMap<>();

  /**
   * Calls that are waiting for parked (dead-letter) messages to be removed. Accessed only by the
   * stepping thread.
   */
  private final List<CompletableFuture<Void>> pendingDiscards = new ArrayList<>();

  private final Thread stepping;
  private final Thread reading;
  private volatile GroupConsumer.@Nullable CloseReason stopReason;

  /** Set when the group accepts no more consumers. */
  private volatile boolean closed;

  private volatile boolean stopped;

  /** The value of {@link Group#oldestCreated} at the last tick. */
  private volatile long oldestCreatedMillis = -1;

  /** The metrics as of the last tick, or null before the first tick. */
  private volatile @Nullable GroupMetrics metrics;

  // The last revision or position in the source stream, and the length of the log when that value
  // was read. Only the stepping thread accesses these fields.
  private long last = -1;
  private long logEndAtLastCheck = -1;
  private long delivered;
  private final List<EventId> deferred = new ArrayList<>();
  private final Deque<GroupEffect.Park> parks = new ArrayDeque<>();
  private int parksInFlight;

  GroupRunner(GroupDefinition definition, GroupContext context, AtomicInteger activeGroups)
      throws IOException {
    this.memory = new GroupMemory(context.memory(), activeGroups);
    this.definition = definition;
    this.context = context;
    this.source = new GroupSource(definition, context, memory);
    this.writes = new GroupWrites(definition.key(), context, this::isRunning);
    GroupStart start = StoredGroup.start(definition, context.reader());
    this.group = new Group(definition.settings(), start, context.now());
    String name = "group-" + definition.key().id();
    this.stepping = Thread.ofVirtual().name(name).unstarted(this::run);
    this.reading = Thread.ofVirtual().name(name + "-reader").unstarted(this::read);
  }

  void start() {
    stepping.start();
    reading.start();
  }

  GroupDefinition definition() {
    return definition;
  }

  private boolean isRunning() {
    return stopReason == null;
  }

  /** Returns whether the group has stopped and will write nothing more. */
  boolean stopped() {
    return stopped;
  }

  /**
   * Returns the age in milliseconds of the oldest message that is not yet acknowledged, skipped or
   * parked. Returns 0 if there is no such message.
   */
  long oldestMs() {
    long created = oldestCreatedMillis;
    return created < 0 ? 0 : Math.max(0, context.clock().currentTimeMillis() - created);
  }

  /** Returns the group's metrics, or null before the first tick. */
  @Nullable GroupMetrics metrics() {
    return metrics;
  }

  /** Waits up to five seconds for the group to stop. Call {@link #requestStop} first. */
  void awaitStopped() {
    try {
      stepping.join(Duration.ofSeconds(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Requests that the group stop. If this is called more than once, the first reason applies. */
  void requestStop(GroupConsumer.CloseReason reason) {
    inbox.add(() -> stopReason = stopReason == null ? reason : stopReason);
  }

  // ---- requests, from any thread

  /** Returns the memory that a consumer needs in this group, however few messages it holds. */
  long consumerBytes() {
    return GroupMemory.MIN_BYTES_PER_CONSUMER
        + (definition.settings().extraStatistics() ? TIMINGS_BYTES : 0);
  }

  /** Estimates the heap for the result of {@link #info} and for its response. */
  long infoBytes() {
    return INFO_BYTES
        + (long) consumers.size()
            * (INFO_BYTES + (definition.settings().extraStatistics() ? TIMINGS_BYTES : 0));
  }

  void connect(long number, int buffer, GroupConsumer consumer) {
    consumers.put(
        number,
        new Deliveries(
            consumer, source, memory, context.memory().pages(), input -> submit(input, () -> {})));
    inbox.add(() -> stepWithinLimit(new GroupInput.Connect(number, buffer)));
    if (closed) {
      closeConsumer(number, GroupConsumer.CloseReason.LEADERSHIP_LOST);
    }
  }

  /**
   * Removes a consumer.
   *
   * @param done runs when no more events will be sent to the consumer
   */
  void disconnect(long number, Runnable done) {
    inbox.add(() -> {
      Deliveries removed = consumers.remove(number);
      step(new GroupInput.Disconnect(number));
      if (removed != null) {
        removed.close();
        done.run();
      }
    });
  }

  /**
   * Queues a request or notification for the group's state machine.
   *
   * @param onProcessed runs when the state machine has processed {@code input}
   */
  void submit(GroupInput input, Runnable onProcessed) {
    inbox.add(() -> {
      step(input);
      onProcessed.run();
    });
  }

  /**
   * Removes parked messages.
   *
   * @param stop the exclusive end revision in the stream of parked messages
   * @return a future that completes when the messages are durably removed; it never completes if
   *     the group stops first
   */
  CompletableFuture<Void> discardParked(long stop) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    inbox.add(() -> {
      pendingDiscards.add(done);
      step(new GroupInput.DiscardParked(stop));
      completeDiscards();
    });
    return done;
  }

  private void completeDiscards() {
    if (group.isDiscardComplete()) {
      pendingDiscards.forEach(done -> done.complete(null));
      pendingDiscards.clear();
    }
  }

  /** Returns the group's current state. The future never completes if the group stops first. */
  CompletableFuture<GroupInfo> info() {
    CompletableFuture<GroupInfo> info = new CompletableFuture<>();
    inbox.add(() -> {
      try {
        GroupStatistics statistics = group.measure(context.now());
        Map<Long, GroupConsumer.Identity> identities = new HashMap<>();
        consumers.forEach((number, each) -> identities.put(number, each.consumer.identity()));
        boolean stored = StoredGroup.hasCheckpoint(definition.key(), context.reader());
        long end = source.last();
        info.complete(
            new GroupInfo(definition, statistics, stored, end, group.isBehind(end), identities));
      } catch (IOException e) {
        info.completeExceptionally(e);
      }
    });
    return info;
  }

  // ---- the stepping thread

  private void run() {
    try {
      long lastTickMillis = context.now();
      step(new GroupInput.Tick());
      while (isRunning()) {
        Runnable next = inbox.poll(millisUntilTick(), TimeUnit.MILLISECONDS);
        if (next != null) {
          next.run();
        }
        if (next == null || context.now() - lastTickMillis >= TICK_MS) {
          lastTickMillis = context.now();
          stepWithinLimit(new GroupInput.Tick());
          restartIfTooLarge();
          oldestCreatedMillis = group.oldestCreated();
          measure();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      failNode(e);
    } finally {
      finish();
    }
  }

  private void restartIfTooLarge() {
    if (memory.mustRestart()) {
      LOG.info(
          "restarting group {} from its checkpoint to free the memory of its messages",
          definition.key().id());
      requestStop(GroupConsumer.CloseReason.LEADERSHIP_LOST);
    }
  }

  private void measure() {
    long logEnd = context.reader().nextPosition();
    try {
      if (logEnd != logEndAtLastCheck) {
        last = source.last();
        logEndAtLastCheck = logEnd;
      }
    } catch (IOException e) {
      LOG.debug("cannot determine the end of the source of group {}", definition.key().id(), e);
    }
    metrics =
        new GroupMetrics(
            definition.key(),
            consumers.size(),
            group.inFlight(),
            group.parked(),
            delivered,
            group.checkpointed(),
            last);
  }

  private long millisUntilTick() {
    long deadline = group.deadline();
    return deadline < 0 ? TICK_MS : Math.clamp(deadline - context.now(), 1, TICK_MS);
  }

  private void finish() {
    GroupConsumer.CloseReason reason =
        stopReason == null ? GroupConsumer.CloseReason.LEADERSHIP_LOST : stopReason;
    stopReason = reason;
    closed = true;
    reading.interrupt();
    consumers.keySet().forEach(number -> closeConsumer(number, reason));
    memory.close();
    writes.awaitCheckpoint();
    stopped = true;
  }

  private void closeConsumer(long number, GroupConsumer.CloseReason reason) {
    Deliveries removed = consumers.remove(number);
    if (removed != null) {
      removed.close();
      removed.consumer.ended(reason);
    }
  }

  private void restartAfterFailure(String description, Throwable reason) {
    if (isRunning()) {
      LOG.warn("restarting group {}: {}", definition.key().id(), description, reason);
      requestStop(GroupConsumer.CloseReason.LEADERSHIP_LOST);
    }
  }

  private void failNode(RuntimeException bug) {
    LOG.error(
        "group {} failed with an internal error; stopping the node", definition.key().id(), bug);
    context.stop().accept(bug);
  }

  private void step(GroupInput input) {
    // The time stands still, so that a deferred message cannot time out again within this method.
    long now = context.now();
    group.step(now, input).forEach(this::perform);
    while (!deferred.isEmpty()) {
      List<EventId> ids = List.copyOf(deferred);
      deferred.clear();
      group.step(now, new GroupInput.Deferred(ids)).forEach(this::perform);
    }
  }

  /** Updates the group's share of memory before an input that can make the group read. */
  private void stepWithinLimit(GroupInput input) {
    step(memory.update(consumers.size(), group.bytes()));
    step(input);
    memory.count(group.bytes());
  }

  private void perform(GroupEffect effect) {
    switch (effect) {
      case GroupEffect.Accept(long number) ->
          withConsumer(number, each -> each.consumer.accepted());
      case GroupEffect.Reject(long number) ->
          closeConsumer(number, GroupConsumer.CloseReason.REJECTED);
      case GroupEffect.Drop(long number) ->
          closeConsumer(number, GroupConsumer.CloseReason.DROPPED);
      case GroupEffect.Deliver delivery -> {
        delivered++;
        Deliveries deliveries = consumers.get(delivery.consumer());
        if (deliveries != null && !deliveries.deliver(delivery)) {
          deferred.add(delivery.event().id());
        }
      }
      case GroupEffect.Recall(long number, EventId id) ->
          withConsumer(number, each -> each.recall(id));
      case GroupEffect.Park park -> {
        parks.addLast(park);
        parkNext();
      }
      case GroupEffect.WriteCheckpoint(var checkpoint) ->
          afterWrite(
              "a checkpoint could not be written",
              writes.checkpoint(checkpoint),
              this::checkpointDone);
      case GroupEffect.Read read -> reads.add(read);
      case GroupEffect.ReadParked(long from, int max) ->
          Thread.startVirtualThread(() -> readParked(from, max));
      case GroupEffect.TruncateParked(long before) ->
          afterWrite(
              "parked messages could not be removed",
              writes.truncateParked(before),
              this::truncateDone);
    }
  }

  private void parkNext() {
    if (parks.isEmpty() || parksInFlight == MAX_PARKS_IN_FLIGHT) {
      return;
    }
    GroupEffect.Park park = parks.removeFirst();
    EventId id = park.event().id();
    parksInFlight++;
    afterWrite(
        "a message could not be parked",
        writes.park(park.event(), park.reason()),
        place -> {
          parksInFlight--;
          parkNext();
          step(
              place.isPresent()
                  ? new GroupInput.Parked(id, place.get())
                  : new GroupInput.ParkFailed(id));
        });
  }

  private void withConsumer(long number, Consumer<Deliveries> action) {
    Deliveries consumer = consumers.get(number);
    if (consumer != null) {
      action.accept(consumer);
    }
  }

  /**
   * Passes the result of a write to a callback on the stepping thread. If the write fails, stops
   * the group so that it can be restarted.
   */
  private <T> void afterWrite(
      String description, CompletableFuture<T> write, Consumer<T> callback) {
    write.whenComplete((result, failure) -> {
      if (failure == null) {
        inbox.add(() -> callback.accept(result));
      } else {
        restartAfterFailure(description, failure);
      }
    });
  }

  private void checkpointDone(boolean written) {
    step(new GroupInput.CheckpointDone(written));
    if (!written) {
      restartAfterFailure(
          "another node wrote a checkpoint", new IllegalStateException("checkpoint conflict"));
    }
  }

  private void truncateDone(boolean written) {
    if (written) {
      step(new GroupInput.TruncateDone(true));
      completeDiscards();
    } else {
      CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS)
          .execute(() -> inbox.add(() -> step(new GroupInput.TruncateDone(false))));
    }
  }

  // ---- the reading threads

  private void readParked(long from, int max) {
    try {
      GroupInput.ParkedPage page = source.parked(from, max, this::isRunning);
      if (page != null) {
        inbox.add(() -> stepWithinLimit(page));
      }
    } catch (IOException | InterruptedException e) {
      restartAfterFailure("its parked messages cannot be read", e);
    } catch (RuntimeException e) {
      failNode(e);
    }
  }

  private void read() {
    try {
      while (isRunning()) {
        GroupEffect.Read read = reads.take();
        GroupInput.Page page = source.read(read.from(), read.max(), this::isRunning);
        if (page != null) {
          inbox.add(() -> stepWithinLimit(page));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      restartAfterFailure("its stream cannot be read", e);
    } catch (RuntimeException e) {
      failNode(e);
    }
  }
}
