package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.store.packed.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group: its position in the stream, its consumers, and its pending entries. An entry is
 * <i>pending</i> if it has been delivered but not yet acknowledged. Each pending entry is recorded
 * twice: in the group's table of all pending entries, and in the table of the consumer that it was
 * delivered to.
 */
final class ConsumerGroup {

  /** Marks an entry count that cannot be determined. */
  static final long UNKNOWN = -1;

  private static final int SHALLOW_BYTES = 208 + Bytes.ARRAY_HEADER + Footprint.TREE_NODE_BYTES;
  private static final int CONSUMER_BYTES = 48 + Bytes.ARRAY_HEADER + Footprint.TREE_NODE_BYTES;

  /**
   * The size in bytes of a slot in {@link #byNumber}. The slot remains allocated after its consumer
   * is removed.
   */
  private static final int NUMBER_BYTES = 24;

  private final Name name;
  private final Footprint footprint;
  private final TreeMap<Name, GroupConsumer> consumers = new TreeMap<>();
  private final List<@Nullable GroupConsumer> byNumber = new ArrayList<>();
  private final Deque<Integer> freeNumbers = new ArrayDeque<>(0);

  /**
   * For each pending ID: the consumer's number, the time of the last delivery, and the delivery
   * count.
   */
  private final IdTable pending;

  private StreamId lastId = StreamId.MIN;
  private long entriesRead = UNKNOWN;

  ConsumerGroup(Name name, Footprint footprint) {
    this.name = name;
    this.footprint = footprint;
    pending = new IdTable(3, footprint);
    footprint.add((long) SHALLOW_BYTES + Bytes.padded(name.bytes().length));
  }

  Name name() {
    return name;
  }

  /** Returns the last delivered ID. Entries with higher IDs are new to the group. */
  StreamId lastId() {
    return lastId;
  }

  /**
   * Returns how many entries have ever been added to the stream up to and including {@link
   * #lastId}, counting entries that were later deleted. Returns {@link #UNKNOWN} if that number
   * cannot be determined.
   */
  long entriesRead() {
    return entriesRead;
  }

  /**
   * Sets the last delivered ID and the number of entries read. A negative count, which can result
   * from overflow, is stored as {@link #UNKNOWN}.
   */
  void moveTo(StreamId id, long read) {
    lastId = id;
    entriesRead = Math.max(UNKNOWN, read);
  }

  /** Returns the consumers, sorted by name. */
  Collection<GroupConsumer> consumers() {
    return consumers.values();
  }

  @Nullable GroupConsumer consumer(Name consumerName) {
    return consumers.get(consumerName);
  }

  /** Adds a consumer. The name must not be in use. */
  GroupConsumer addConsumer(Name consumerName, long seenMs) {
    if (freeNumbers.isEmpty()) {
      freeNumbers.push(byNumber.size());
      byNumber.add(null);
      footprint.add(NUMBER_BYTES);
    }
    GroupConsumer consumer =
        new GroupConsumer(consumerName, freeNumbers.pop(), new IdTable(0, footprint), seenMs);
    byNumber.set(consumer.number(), consumer);
    consumers.put(consumerName, consumer);
    footprint.add((long) CONSUMER_BYTES + Bytes.padded(consumerName.bytes().length));
    return consumer;
  }

  /** Removes a consumer and discards its pending entries. */
  void removeConsumer(GroupConsumer consumer) {
    consumer.pending().walk(StreamId.MIN, (rows, at) -> pending.remove(IdTable.id(rows, at)));
    release(consumer);
    consumers.remove(consumer.name());
    byNumber.set(consumer.number(), null);
    freeNumbers.push(consumer.number());
  }

  private void release(GroupConsumer consumer) {
    consumer.pending().release();
    footprint.add(-(long) CONSUMER_BYTES - Bytes.padded(consumer.name().bytes().length));
  }

  /** Removes this group from the memory accounting. The group must not be used afterward. */
  void release() {
    consumers.values().forEach(this::release);
    pending.release();
    footprint.add(
        -(long) NUMBER_BYTES * byNumber.size() - SHALLOW_BYTES - Bytes.padded(name.bytes().length));
  }

  int pendingCount() {
    return pending.size();
  }

  /** Returns the highest pending ID. At least one entry must be pending. */
  StreamId lastPendingId() {
    return pending.lastId();
  }

  @Nullable PendingEntry pending(StreamId id) {
    long[] row = pending.get(id);
    return row == null ? null : entry(row, 0);
  }

  /** Returns the first pending entry at or after an ID, or null if there is none. */
  @Nullable PendingEntry pendingFrom(StreamId from) {
    List<PendingEntry> first = pending(null, from, 1);
    return first.isEmpty() ? null : first.getFirst();
  }

  /**
   * Returns up to {@code max} pending entries whose IDs are at least {@code from}. Only the entries
   * of the consumer {@code owner} are returned, unless {@code owner} is null.
   */
  List<PendingEntry> pending(@Nullable GroupConsumer owner, StreamId from, long max) {
    List<PendingEntry> found = new ArrayList<>();
    walk(owner, from, entry -> found.add(entry) && found.size() < max);
    return found;
  }

  /**
   * Visits the pending entries at or after an ID until the visitor returns false. If {@code owner}
   * is null, visits the entries of all consumers.
   */
  void walk(@Nullable GroupConsumer owner, StreamId from, Predicate<PendingEntry> visitor) {
    if (owner == null) {
      pending.walk(from, (rows, at) -> visitor.test(entry(rows, at)));
    } else {
      owner
          .pending()
          .walk(
              from,
              (rows, at) -> visitor.test(Objects.requireNonNull(pending(IdTable.id(rows, at)))));
    }
  }

  private PendingEntry entry(long[] rows, int at) {
    int values = at + IdTable.ID_LONGS;
    GroupConsumer consumer = Objects.requireNonNull(byNumber.get((int) rows[values]));
    return new PendingEntry(IdTable.id(rows, at), consumer, rows[values + 1], rows[values + 2]);
  }

  /** Makes an entry pending for a consumer, removing it from any previous consumer. */
  void assign(PendingEntry entry) {
    PendingEntry previous = pending(entry.id());
    if (previous != null) {
      previous.consumer().pending().remove(entry.id());
    }
    pending.put(entry.id(), entry.consumer().number(), entry.deliveredMs(), entry.deliveries());
    entry.consumer().pending().put(entry.id());
  }

  /** Acknowledges an entry. Returns whether it was pending. */
  boolean acknowledge(StreamId id) {
    PendingEntry entry = pending(id);
    return entry != null && entry.consumer().pending().remove(id) && pending.remove(id);
  }

  /** Copies this group's state into a newly created group. */
  void copyTo(ConsumerGroup copy) {
    copy.moveTo(lastId, entriesRead);
    consumers
        .values()
        .forEach(each -> copy.addConsumer(each.name(), each.seenMs()).markActive(each.activeMs()));
    walk(
        null,
        StreamId.MIN,
        entry -> {
          GroupConsumer owner = Objects.requireNonNull(copy.consumer(entry.consumer().name()));
          copy.assign(new PendingEntry(entry.id(), owner, entry.deliveredMs(), entry.deliveries()));
          return true;
        });
  }
}
