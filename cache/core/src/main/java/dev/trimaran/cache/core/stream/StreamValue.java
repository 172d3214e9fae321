package dev.trimaran.cache.core.stream;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.keyspace.CollectionValue;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.packed.ValueLimits;
import dev.trimaran.cache.core.packed.View;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream: its entries, its groups, and what it remembers of entries that are gone. For that
 * memory it stays a key when it is empty.
 */
public final class StreamValue implements CollectionValue {

  private static final int OWN_BYTES = 256;

  private final Footprint footprint = new Footprint();
  private final StreamEntries entries = new StreamEntries(footprint);
  private final TreeMap<Name, ConsumerGroup> groups = new TreeMap<>();

  /** No entry is above it, and each new one is. */
  private StreamId lastId = StreamId.MIN;

  /** The highest id that {@code XDEL} has removed; trimming does not count. */
  private StreamId maxDeletedId = StreamId.MIN;

  private long entriesAdded;

  StreamValue() {}

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  public long bytes() {
    return OWN_BYTES + footprint.bytes();
  }

  @Override
  public String encoding() {
    return "stream";
  }

  @Override
  public int size() {
    return (int) Math.min(Integer.MAX_VALUE, entries.length());
  }

  @Override
  public boolean keepsItsKey() {
    return true;
  }

  @Override
  public StreamValue copy() {
    StreamValue copy = new StreamValue();
    entries.chunks().forEach(chunk -> copy.entries.add(chunk.copy()));
    copy.history(lastId, maxDeletedId, entriesAdded);
    groups.forEach((name, group) -> group.copyTo(copy.addGroup(name)));
    return copy;
  }

  /** Passes on the id of each entry, and behind it the name and the value of each of its fields. */
  public void forEach(Consumer<StreamId> ids, Consumer<View> strings) {
    View view = new View();
    for (StreamCursor all = entries.range(StreamId.MIN, StreamId.MAX, false); all.next(); ) {
      ids.accept(all.entry().id());
      all.entry().forEachString(view, strings);
    }
  }

  StreamEntries entries() {
    return entries;
  }

  StreamId lastId() {
    return lastId;
  }

  StreamId maxDeletedId() {
    return maxDeletedId;
  }

  long entriesAdded() {
    return entriesAdded;
  }

  /** Sets what it remembers of its past. */
  void history(StreamId last, StreamId maxDeleted, long added) {
    lastId = last;
    maxDeletedId = maxDeleted;
    entriesAdded = added;
  }

  /** Appends an entry above {@link #lastId}; its names and values begin at {@code first}. */
  void append(StreamId id, Arguments fields, int first, ValueLimits limits) {
    Checks.that(id.isAfter(lastId), "stream IDs are strictly increasing");
    entries.append(id, fields, first, limits);
    lastId = id;
    entriesAdded++;
  }

  /** Returns whether there was an entry with that id. */
  boolean delete(StreamId id) {
    boolean deleted = entries.delete(id);
    if (deleted && id.isAfter(maxDeletedId)) {
      maxDeletedId = id;
    }
    return deleted;
  }

  /** The entries above an id; null where the last id shows that there are none. */
  @Nullable StreamCursor after(StreamId id) {
    return lastId.isAfter(id) ? entries.range(id.next(), StreamId.MAX, false) : null;
  }

  // Groups.

  /** In the order of their names. */
  Collection<ConsumerGroup> groups() {
    return groups.values();
  }

  @Nullable ConsumerGroup group(Name name) {
    return groups.get(name);
  }

  /** Adds a group of a name that none has. */
  ConsumerGroup addGroup(Name name) {
    ConsumerGroup group = new ConsumerGroup(name, footprint);
    groups.put(name, group);
    return group;
  }

  void removeGroup(ConsumerGroup group) {
    groups.remove(group.name());
    group.release();
  }

  /** A group cannot have read more entries than were ever added; its lag would be negative. */
  void limitEntriesRead(ConsumerGroup group) {
    group.moveTo(group.lastId(), Math.min(group.entriesRead(), entriesAdded));
  }

  /** Moves a group to the next entry, which it delivers. */
  void advance(ConsumerGroup group, StreamId id) {
    // At the last entry the count is known, which repairs a wrong count of an earlier release.
    boolean counts = isCountValid(group) && !id.equals(lastId);
    group.moveTo(id, counts ? group.entriesRead() + 1 : addedUpTo(id));
    limitEntriesRead(group);
  }

  /**
   * How many entries a group has yet to read; null where deletions hide it. The rules are those of
   * Redis 8: Redis 7.0 also counts unread entries that were trimmed or deleted.
   */
  @Nullable Long lag(ConsumerGroup group) {
    if (entriesAdded == 0 || entries.length() == 0) {
      return 0L;
    }
    long read = isCountValid(group) ? group.entriesRead() : addedUpTo(group.lastId());
    return read == ConsumerGroup.UNKNOWN ? null : entriesAdded - read;
  }

  /** Whether the group has a count, and no entry that it has not read can have been removed. */
  private boolean isCountValid(ConsumerGroup group) {
    return group.entriesRead() != ConsumerGroup.UNKNOWN
        && !entries.firstId().isAfter(group.lastId())
        && !hasGapFrom(group.lastId());
  }

  /** How many entries were ever added up to an id. That is known only at the stream's ends. */
  long addedUpTo(StreamId id) {
    if (entriesAdded == 0) {
      return 0;
    }
    if (id.isAfter(lastId)) {
      return ConsumerGroup.UNKNOWN;
    }
    if (entries.length() == 0 || id.equals(lastId)) {
      return entriesAdded;
    }
    if (hasGapFrom(StreamId.MIN) || id.isAfter(entries.firstId())) {
      return ConsumerGroup.UNKNOWN;
    }
    return entriesAdded - entries.length() + (id.equals(entries.firstId()) ? 1 : 0);
  }

  /** Whether an entry was deleted behind the first one, at this id or above. */
  private boolean hasGapFrom(StreamId id) {
    return entries.length() > 0
        && !id.isAfter(maxDeletedId)
        && !entries.firstId().isAfter(maxDeletedId);
  }
}
