package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The value of a stream: its entries, its consumer groups, and metadata such as the last generated
 * ID. The metadata must survive the removal of all entries, so the key continues to exist when the
 * stream is empty.
 */
public final class StreamValue implements CollectionValue {

  private static final int SHALLOW_BYTES = 256;

  private final Footprint footprint = new Footprint();
  private final StreamEntries entries = new StreamEntries(footprint);
  private final TreeMap<Name, ConsumerGroup> groups = new TreeMap<>();

  /**
   * The last generated ID. No existing entry has a higher ID, and every new entry must have a
   * higher ID.
   */
  private StreamId lastId = StreamId.MIN;

  /** The highest ID that {@code XDEL} has removed. Trimming does not update it. */
  private StreamId maxDeletedId = StreamId.MIN;

  private long entriesAdded;

  StreamValue() {}

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  public long bytes() {
    return SHALLOW_BYTES + footprint.bytes();
  }

  @Override
  public long reallocationBytes() {
    return entries.reallocationBytes();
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
  public boolean shouldKeepKey() {
    return true;
  }

  @Override
  public StreamValue copy() {
    StreamValue copy = new StreamValue();
    entries.chunks().forEach(chunk -> copy.entries.add(chunk.copy()));
    copy.setMetadata(lastId, maxDeletedId, entriesAdded);
    groups.forEach((name, group) -> group.copyTo(copy.addGroup(name)));
    return copy;
  }

  /** Visits each entry: first its ID, and then the name and value of each field. */
  public void forEach(Consumer<StreamId> ids, Consumer<View> strings) {
    View view = new View();
    for (StreamCursor cursor = entries.range(StreamId.MIN, StreamId.MAX, false); cursor.next(); ) {
      ids.accept(cursor.entry().id());
      cursor.entry().forEachString(view, strings);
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

  /** Sets the last ID, the highest deleted ID, and the number of entries ever added. */
  void setMetadata(StreamId last, StreamId maxDeleted, long added) {
    lastId = last;
    maxDeletedId = maxDeleted;
    entriesAdded = added;
  }

  /**
   * Appends an entry with an ID higher than {@link #lastId}. Its fields start at argument {@code
   * first}.
   */
  void append(StreamId id, Arguments fields, int first, ValueLimits limits) {
    Checks.that(id.isAfter(lastId), "stream IDs must be strictly increasing");
    entries.append(id, fields, first, limits);
    lastId = id;
    entriesAdded++;
  }

  /** Deletes an entry. Returns whether it existed. */
  boolean delete(StreamId id) {
    boolean deleted = entries.delete(id);
    if (deleted && id.isAfter(maxDeletedId)) {
      maxDeletedId = id;
    }
    return deleted;
  }

  /**
   * Returns a cursor over the entries after an ID. Returns null if the ID is at or beyond the
   * stream's last ID.
   */
  @Nullable StreamCursor after(StreamId id) {
    return lastId.isAfter(id) ? entries.range(id.next(), StreamId.MAX, false) : null;
  }

  // Groups.

  /** Returns the consumer groups, sorted by name. */
  Collection<ConsumerGroup> groups() {
    return groups.values();
  }

  @Nullable ConsumerGroup group(Name name) {
    return groups.get(name);
  }

  /** Adds a consumer group. The name must not be in use. */
  ConsumerGroup addGroup(Name name) {
    ConsumerGroup group = new ConsumerGroup(name, footprint);
    groups.put(name, group);
    return group;
  }

  void removeGroup(ConsumerGroup group) {
    groups.remove(group.name());
    group.release();
  }

  /**
   * Caps a group's count of entries read at the number of entries ever added to the stream.
   * Otherwise the group's lag (its number of unread entries) could be negative.
   */
  void limitEntriesRead(ConsumerGroup group) {
    group.moveTo(group.lastId(), Math.min(group.entriesRead(), entriesAdded));
  }

  /**
   * Advances a group's last delivered ID to {@code id}, and updates the group's count of entries
   * read.
   */
  void advance(ConsumerGroup group, StreamId id) {
    // When the stream's last entry is delivered, the exact count is known, so set the count instead
    // of incrementing it. This also repairs a wrong count that was loaded from older data.
    boolean increments = isCountValid(group) && !id.equals(lastId);
    group.moveTo(id, increments ? group.entriesRead() + 1 : addedUpTo(id));
    limitEntriesRead(group);
  }

  /**
   * Returns the number of entries that a group has not read yet. Returns null if the number cannot
   * be determined because entries were deleted. The calculation is the same as in Redis 8. Redis
   * 7.0 also includes unread entries that were trimmed or deleted.
   */
  @Nullable Long lag(ConsumerGroup group) {
    if (entriesAdded == 0 || entries.length() == 0) {
      return 0L;
    }
    long read = isCountValid(group) ? group.entriesRead() : addedUpTo(group.lastId());
    return read == ConsumerGroup.UNKNOWN ? null : entriesAdded - read;
  }

  /**
   * Returns whether the group's count of entries read can be trusted. The count must be known, and
   * none of the group's unread entries may have been removed.
   */
  private boolean isCountValid(ConsumerGroup group) {
    return group.entriesRead() != ConsumerGroup.UNKNOWN
        && !entries.firstId().isAfter(group.lastId())
        && !hasGapFrom(group.lastId());
  }

  /**
   * Returns how many entries have ever been added to the stream up to and including {@code id}. The
   * number can be determined only for IDs at the start or the end of the stream; for any other ID,
   * the result is {@link ConsumerGroup#UNKNOWN}.
   */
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

  /**
   * Returns whether {@code XDEL} may have deleted an entry whose ID is at least {@code id}. Deleted
   * entries that precede the stream's first remaining entry are ignored.
   */
  private boolean hasGapFrom(StreamId id) {
    return entries.length() > 0
        && !id.isAfter(maxDeletedId)
        && !entries.firstId().isAfter(maxDeletedId);
  }
}
