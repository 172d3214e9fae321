package dev.trimaran.events.core.group;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.PlantedBug;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state machine of a consumer group. The group holds each message in memory and redelivers it
 * until the message is <em>settled</em>: acknowledged, skipped, or parked (moved to a dead-letter
 * stream). If it is unclear whether a consumer handled a message, the group delivers the message
 * again.
 *
 * <p>A message's <em>place</em> is its revision in the source stream, or its position if the source
 * is {@code $all}. Times are in milliseconds on a monotonic clock.
 */
public final class Group {

  /** Limits how many obsolete entries accumulate in {@link #deadlines} before they are purged. */
  private static final int MAX_STALE_DEADLINES = 8;

  private final GroupSettings settings;
  private final Consumers consumers;
  private final GroupProgress progress;
  private final Parking parking;
  private final Deque<Message> fresh = new ArrayDeque<>();
  private final Deque<Message> retries = new ArrayDeque<>();

  /**
   * The messages that are delivered, waiting for a retry, or being parked. The key is the id that a
   * consumer uses to acknowledge the message.
   */
  private final Map<EventId, Message> unsettledById = new HashMap<>();

  /** Deliveries in the order in which they time out. */
  private final Deque<DeliveryDeadline> deadlines = new ArrayDeque<>();

  private final List<Message> parkAgain = new ArrayList<>();
  private List<GroupEffect> effects = new ArrayList<>();
  private boolean reading;
  private boolean live;
  private GroupInput.Limit limit = new GroupInput.Limit(Long.MAX_VALUE, true);

  /** The total size of the held messages, in bytes. */
  private long bytes;

  /**
   * The number of unsettled messages in {@link #retries}. The queue can also contain settled
   * messages, because those are removed lazily.
   */
  private int retrying;

  private long now;

  private record DeliveryDeadline(Message message, int delivery, long at) {}

  /** Creates a group that resumes from its checkpoint. */
  public Group(GroupSettings settings, GroupStart from, long now) {
    this(settings, from, now, Set.of());
  }

  /** Creates a group with deliberate bugs, which the tests must detect. */
  Group(GroupSettings settings, GroupStart from, long now, Set<PlantedBug> bugs) {
    this.settings = settings;
    this.consumers = new Consumers(settings.strategy());
    this.progress = new GroupProgress(settings, from.checkpoint(), now, bugs);
    this.parking = new Parking(from.firstParked(), from.endParked(), settings);
    this.now = now;
  }

  /**
   * Processes one input and returns the effects that the caller must carry out. The group has no
   * other side effects.
   */
  public List<GroupEffect> step(long time, GroupInput input) {
    now = Math.max(now, time);
    effects = new ArrayList<>();
    switch (input) {
      case GroupInput.Connect connect -> connect(connect);
      case GroupInput.Disconnect(long consumer) -> disconnect(consumer);
      case GroupInput.Ack(long consumer, List<EventId> ids) -> ids.forEach(id -> ack(consumer, id));
      case GroupInput.Nack nack -> nack(nack);
      case GroupInput.Page page -> page(page);
      case GroupInput.Replay(long stop) -> parking.replay(stop);
      case GroupInput.DiscardParked(long stop) -> parking.discard(stop);
      case GroupInput.ParkedPage page -> parkedPage(page);
      case GroupInput.Parked(EventId id, long place) -> parked(id, place);
      case GroupInput.ParkFailed(EventId id) -> parkFailed(id);
      case GroupInput.CheckpointDone(boolean written) -> progress.checkpointDone(written);
      case GroupInput.TruncateDone(boolean written) -> parking.truncateDone(written);
      case GroupInput.Limit changed -> limit = changed;
      case GroupInput.Deferred(List<EventId> ids) -> ids.forEach(this::deferred);
      case GroupInput.Sent(long consumer, EventId id) -> sent(consumer, id);
      case GroupInput.Tick _ -> parkAgain();
    }
    expireDeliveries();
    dispatch();
    parking.advance(hasDemand(), effects);
    readMore();
    progress.checkpoint(now, effects);
    check();
    return effects;
  }

  /**
   * Returns whether the parked messages that a {@link GroupInput.DiscardParked} asked to remove
   * have all been durably removed.
   */
  public boolean isDiscardComplete() {
    return parking.isDiscarded();
  }

  /**
   * Returns the time of the next delivery timeout, or -1 if there is none. The caller should send a
   * {@link GroupInput.Tick} at that time.
   */
  public long deadline() {
    while (!deadlines.isEmpty() && isStale(deadlines.getFirst())) {
      deadlines.removeFirst();
    }
    return deadlines.isEmpty() ? -1 : deadlines.getFirst().at();
  }

  private void check() {
    Checks.that(bytes >= 0, "the size of the held messages must not be negative", bytes, 0);
    Checks.that(
        retrying >= 0 && retrying <= retries.size(),
        "messages waiting for a retry must be in the retry queue",
        retrying,
        retries.size());
    progress.check();
    parking.check();
  }

  // ---- consumers

  private void connect(GroupInput.Connect connect) {
    Checks.that(consumers.get(connect.consumer()) == null, "consumer numbers must be unique");
    int max = settings.maxSubscriberCount();
    if (max > 0 && consumers.size() >= max) {
      effects.add(new GroupEffect.Reject(connect.consumer()));
      return;
    }
    consumers.add(new Consumer(connect.consumer(), Math.max(1, connect.buffer()), now));
    effects.add(new GroupEffect.Accept(connect.consumer()));
  }

  private void disconnect(long number) {
    Consumer consumer = consumers.get(number);
    if (consumer == null) {
      return;
    }
    List<Message> lost = new ArrayList<>(consumer.unacknowledged);
    lost.sort(Comparator.comparingLong(message -> message.event.place()));
    for (Message message : lost) {
      retry(message, "its consumer went away");
    }
    consumers.remove(consumer);
  }

  private void ack(long consumer, EventId id) {
    Message message = unsettledById.get(id);
    if (message == null
        || message.phase == Message.Phase.PARKING
        || !message.wasDeliveredTo(consumer)) {
      return; // already settled, or never delivered
    }
    recordTiming(consumer, message);
    // Accept a late acknowledgment too, because it avoids a redelivery.
    settle(message);
  }

  private void nack(GroupInput.Nack nack) {
    Consumer consumer = consumers.get(nack.consumer());
    boolean anyMatched = false;
    for (EventId id : nack.ids()) {
      Message message = unsettledById.get(id);
      if (consumer == null || message == null || message.consumer != consumer) {
        continue; // already timed out and queued for a retry
      }
      anyMatched = true;
      recordTiming(nack.consumer(), message);
      switch (nack.action()) {
        case PARK -> park(message, nack.reason());
        case RETRY -> retry(message, nack.reason());
        case SKIP -> settle(message);
        case STOP -> {
          release(message);
          queueRetry(message);
        }
      }
    }
    if (anyMatched && nack.action() == NackAction.STOP) {
      disconnect(nack.consumer());
      effects.add(new GroupEffect.Drop(nack.consumer()));
    }
  }

  /** Records how long a consumer took to answer, unless the message has been taken from it. */
  private void recordTiming(long number, Message message) {
    Consumer consumer = message.consumer;
    if (settings.extraStatistics() && consumer != null && consumer.number == number) {
      consumer.recordTiming(now - message.deliveredAt);
    }
  }

  private void expireDeliveries() {
    while (!deadlines.isEmpty()) {
      DeliveryDeadline first = deadlines.getFirst();
      if (isStale(first)) {
        deadlines.removeFirst();
      } else if (first.at() <= now) {
        deadlines.removeFirst();
        timeOut(first.message());
      } else {
        return;
      }
    }
  }

  /** A consumer's unsent messages time out together, so that they keep their order. */
  private void timeOut(Message message) {
    Consumer consumer = message.consumer;
    if (!message.unsent || consumer == null) {
      retry(message, "it was not acknowledged in time");
      return;
    }
    List<Message> unsent = consumer.unacknowledged.stream().filter(each -> each.unsent).toList();
    // The last is recalled first, because the sender may take the next message at any time.
    for (Message each : unsent.reversed()) {
      release(each);
      each.phase = Message.Phase.RETRYING;
      retries.addFirst(each);
      retrying++;
    }
  }

  private static boolean isStale(DeliveryDeadline deadlines) {
    return deadlines.message().phase != Message.Phase.DELIVERED
        || deadlines.message().deliveries != deadlines.delivery();
  }

  // ---- the phases of a message

  private void retry(Message message, String reason) {
    if (message.unsent) {
      release(message);
      queueRetry(message);
      return;
    }
    if (message.retries >= settings.maxRetryCount()) {
      park(message, reason);
      return;
    }
    release(message);
    message.retries++;
    if (!message.event.replayed()) {
      progress.markRetriesChanged();
    }
    queueRetry(message);
  }

  private void release(Message message) {
    if (message.unsent && message.consumer != null) {
      effects.add(new GroupEffect.Recall(message.consumer.number, message.event.id()));
    }
    message.unsent = false;
    consumers.release(message);
  }

  private void queueRetry(Message message) {
    message.phase = Message.Phase.RETRYING;
    retries.addLast(message);
    retrying++;
  }

  private void park(Message message, String reason) {
    release(message);
    message.phase = Message.Phase.PARKING;
    message.reason = reason;
    effects.add(new GroupEffect.Park(message.event, reason));
  }

  private void parked(EventId id, long place) {
    parking.recordParked(place);
    Message message = unsettledById.get(id);
    if (message != null && message.phase == Message.Phase.PARKING) {
      settle(message);
    }
  }

  private void parkFailed(EventId id) {
    Message message = unsettledById.get(id);
    if (message != null && message.phase == Message.Phase.PARKING) {
      parkAgain.add(message);
    }
  }

  private void parkAgain() {
    for (Message message : parkAgain) {
      effects.add(new GroupEffect.Park(message.event, message.reason));
    }
    parkAgain.clear();
  }

  private void settle(Message message) {
    release(message);
    if (message.phase == Message.Phase.RETRYING) {
      retrying--; // removed from the queue lazily, by dispatch()
    }
    message.phase = Message.Phase.SETTLED;
    unsettledById.remove(message.event.id());
    bytes -= message.event.bytes();
    if (message.event.replayed()) {
      parking.settle(message);
    } else {
      progress.settle(message);
    }
  }

  // ---- reading

  private void page(GroupInput.Page page) {
    Checks.that(page.next() >= progress.next(), "a group must read forwards", page.next(), 0);
    reading = false;
    live = page.end();
    long from = progress.next();
    for (GroupEvent event : page.events()) {
      Checks.that(event.place() >= from, "events must arrive in order", event.place(), from);
      from = event.place() + 1;
      Message message = new Message(event, progress.retriesAt(event.place()), now);
      progress.hold(message);
      fresh.addLast(message);
      bytes += event.bytes();
    }
    progress.readTo(page.next());
  }

  private void parkedPage(GroupInput.ParkedPage page) {
    for (GroupEvent event : page.events()) {
      if (!parking.isPendingReplay(event.place())) {
        continue;
      }
      Message message = new Message(event, 0, now);
      parking.hold(message);
      unsettledById.put(event.id(), message);
      bytes += event.bytes();
      queueRetry(message);
    }
    parking.readTo(page.next());
  }

  private boolean hasDemand() {
    return consumers.size() > 0
        && bytes < limit.bytes()
        && (limit.readsAhead() || consumers.hasCapacity());
  }

  private int bufferSize() {
    return live ? settings.liveBufferSize() : settings.historyBufferSize();
  }

  /** A group without consumers reads only its oldest message, whose age operators monitor. */
  private void readMore() {
    boolean isIdle = consumers.size() == 0;
    int batch = isIdle ? 1 : Math.min(settings.readBatchSize(), bufferSize());
    boolean wanted = isIdle ? progress.size() == 0 : hasDemand();
    if (!reading && wanted && fresh.size() + batch <= bufferSize()) {
      reading = true;
      effects.add(new GroupEffect.Read(progress.next(), batch));
    }
  }

  // ---- delivering

  private void dispatch() {
    dispatch(retries);
    dispatch(fresh);
  }

  private void dispatch(Deque<Message> queue) {
    Iterator<Message> waiting = queue.iterator();
    while (waiting.hasNext() && consumers.hasCapacity()) {
      Message message = waiting.next();
      if (message.phase == Message.Phase.SETTLED) {
        waiting.remove();
        continue;
      }
      if (message.phase == Message.Phase.FRESH && unsettledById.containsKey(message.event.id())) {
        continue; // another event with this id is unsettled, so an ack would be ambiguous
      }
      Consumer consumer = consumers.choose(message);
      if (consumer != null) {
        waiting.remove();
        deliver(message, consumer);
      } else if (!settings.strategy().pinned()) {
        return;
      }
    }
  }

  private void deliver(Message message, Consumer consumer) {
    if (message.phase == Message.Phase.RETRYING) {
      retrying--;
    } else {
      unsettledById.put(message.event.id(), message);
    }
    consumers.assign(message, consumer);
    startTimeout(message);
    effects.add(new GroupEffect.Deliver(consumer.number, message.event, message.retries));
  }

  private void deferred(EventId id) {
    Message message = unsettledById.get(id);
    if (message != null && message.phase == Message.Phase.DELIVERED) {
      message.unsent = true;
    }
  }

  private void sent(long consumer, EventId id) {
    Message message = unsettledById.get(id);
    if (message != null && message.unsent && message.consumer == consumers.get(consumer)) {
      // The message may have timed out and returned to this consumer while it waited.
      effects.add(new GroupEffect.Recall(consumer, id));
      message.unsent = false;
      message.deliveries++;
      startTimeout(message);
    }
  }

  private void startTimeout(Message message) {
    message.deliveredAt = now;
    if (settings.messageTimeoutMs() > 0) {
      deadlines.addLast(
          new DeliveryDeadline(message, message.deliveries, now + settings.messageTimeoutMs()));
      if (deadlines.size() > MAX_STALE_DEADLINES + 2 * consumers.inFlight()) {
        // Purge obsolete deadlines, which keep settled messages from being garbage collected.
        deadlines.removeIf(Group::isStale);
      }
    }
  }

  // ---- statistics

  /**
   * Returns the creation time of the oldest held message in milliseconds since 1970, or -1 if the
   * group holds no messages.
   */
  public long oldestCreated() {
    long none = Long.MAX_VALUE;
    long oldest = Math.min(progress.oldestCreated(none), parking.oldestCreated(none));
    return oldest == none ? -1 : oldest;
  }

  /** Returns the number of messages that are delivered but not yet acknowledged. */
  public int inFlight() {
    return consumers.inFlight();
  }

  /**
   * Returns whether the source has events that the group has not read, either because it is still
   * catching up or because its buffer is full. A group without consumers is behind if the events
   * would not fit into its live buffer.
   *
   * @param last the last place in the source
   */
  public boolean isBehind(long last) {
    long room =
        consumers.size() == 0 && !reading
            ? Math.max(0, settings.liveBufferSize() - fresh.size())
            : 0;
    return progress.next() <= last - room && !(live && reading);
  }

  /** Returns the total size of the held messages. */
  public long bytes() {
    return bytes;
  }

  /** Returns the number of parked messages. */
  public long parked() {
    return parking.count();
  }

  /** Returns the place recorded by the last checkpoint, or -1 if no checkpoint has been written. */
  public long checkpointed() {
    return progress.written();
  }

  /** Returns the group's statistics, and resets each consumer's count of recent messages. */
  public GroupStatistics measure(long time) {
    long oldest = Math.min(progress.oldestReadAt(time), parking.oldestReadAt(time));
    List<GroupStatistics.ConsumerStatistics> statistics = new ArrayList<>();
    for (Consumer consumer : consumers.all()) {
      statistics.add(consumer.measure(time));
    }
    return new GroupStatistics(
        live,
        progress.place(),
        progress.written(),
        fresh.size(),
        retrying,
        consumers.inFlight(),
        progress.size() + parking.size(),
        parking.count(),
        Math.max(0, time - oldest),
        statistics);
  }
}
