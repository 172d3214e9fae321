package dev.trimaran.cache.core.stream;

import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.packed.Bytes;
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
 * A group: how far it has read its stream, its consumers, and the entries that are pending. Each of
 * those is in the group's table and in that of exactly one consumer.
 */
final class ConsumerGroup {

  /** For a number of entries that cannot be known. */
  static final long UNKNOWN = -1;

  private static final int OWN_BYTES = 208 + Bytes.ARRAY + Footprint.TREE_NODE;
  private static final int CONSUMER_BYTES = 48 + Bytes.ARRAY + Footprint.TREE_NODE;

  /** A consumer's place in {@link #byNumber}, which stays when the consumer goes. */
  private static final int NUMBER_BYTES = 24;

  private final Name name;
  private final Footprint footprint;
  private final TreeMap<Name, GroupConsumer> consumers = new TreeMap<>();
  private final List<@Nullable GroupConsumer> byNumber = new ArrayList<>();
  private final Deque<Integer> freeNumbers = new ArrayDeque<>(0);

  /** For each id: the consumer's number, the time of the last delivery, the deliveries. */
  private final IdTable pending;

  private StreamId lastId = StreamId.MIN;
  private long entriesRead = UNKNOWN;

  ConsumerGroup(Name name, Footprint footprint) {
    this.name = name;
    this.footprint = footprint;
    pending = new IdTable(3, footprint);
    footprint.add((long) OWN_BYTES + name.bytes().length);
  }

  Name name() {
    return name;
  }

  /** Entries above this id are new to the group. */
  StreamId lastId() {
    return lastId;
  }

  /** How many entries were ever added up to {@link #lastId}, or {@link #UNKNOWN}. */
  long entriesRead() {
    return entriesRead;
  }

  /** Sets both; a count that has overflowed is unknown. */
  void moveTo(StreamId id, long read) {
    lastId = id;
    entriesRead = Math.max(UNKNOWN, read);
  }

  /** In the order of their names. */
  Collection<GroupConsumer> consumers() {
    return consumers.values();
  }

  @Nullable GroupConsumer consumer(Name consumerName) {
    return consumers.get(consumerName);
  }

  /** Adds a consumer of a name that none has. */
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
    footprint.add((long) CONSUMER_BYTES + consumerName.bytes().length);
    return consumer;
  }

  /** Removes a consumer with its pending entries. */
  void removeConsumer(GroupConsumer consumer) {
    consumer.pending().walk(StreamId.MIN, (rows, at) -> pending.remove(IdTable.id(rows, at)));
    release(consumer);
    consumers.remove(consumer.name());
    byNumber.set(consumer.number(), null);
    freeNumbers.push(consumer.number());
  }

  private void release(GroupConsumer consumer) {
    consumer.pending().release();
    footprint.add(-(long) CONSUMER_BYTES - consumer.name().bytes().length);
  }

  /** Gives back all its bytes; it is not used again. */
  void release() {
    consumers.values().forEach(this::release);
    pending.release();
    footprint.add(-(long) NUMBER_BYTES * byNumber.size() - OWN_BYTES - name.bytes().length);
  }

  int pendingCount() {
    return pending.size();
  }

  /** The highest pending id, where there is one. */
  StreamId lastPendingId() {
    return pending.lastId();
  }

  @Nullable PendingEntry pending(StreamId id) {
    long[] row = pending.get(id);
    return row == null ? null : entry(row, 0);
  }

  /** The first pending entry from an id on, or null. */
  @Nullable PendingEntry pendingFrom(StreamId from) {
    List<PendingEntry> first = pending(null, from, 1);
    return first.isEmpty() ? null : first.getFirst();
  }

  /** Up to so many pending entries from an id on, of one consumer or of all. */
  List<PendingEntry> pending(@Nullable GroupConsumer owner, StreamId from, long most) {
    List<PendingEntry> found = new ArrayList<>();
    walk(owner, from, entry -> found.add(entry) && found.size() < most);
    return found;
  }

  /** Visits the pending entries from an id on, of one consumer or of all, while it returns true. */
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
    int values = at + IdTable.ID;
    GroupConsumer consumer = Objects.requireNonNull(byNumber.get((int) rows[values]));
    return new PendingEntry(IdTable.id(rows, at), consumer, rows[values + 1], rows[values + 2]);
  }

  /** Makes an entry pending for a consumer, whoever had it before. */
  void assign(PendingEntry entry) {
    PendingEntry before = pending(entry.id());
    if (before != null) {
      before.consumer().pending().remove(entry.id());
    }
    pending.put(entry.id(), entry.consumer().number(), entry.deliveredMs(), entry.deliveries());
    entry.consumer().pending().put(entry.id());
  }

  /** Returns whether the entry was pending. */
  boolean acknowledge(StreamId id) {
    PendingEntry entry = pending(id);
    return entry != null && entry.consumer().pending().remove(id) && pending.remove(id);
  }

  /** Makes a new group equal to this one. */
  void copyTo(ConsumerGroup copy) {
    copy.moveTo(lastId, entriesRead);
    consumers
        .values()
        .forEach(each -> copy.addConsumer(each.name(), each.seenMs()).active(each.activeMs()));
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
