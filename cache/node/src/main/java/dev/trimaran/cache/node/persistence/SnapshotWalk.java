package dev.trimaran.cache.node.persistence;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.memory.Reservation;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.commands.dump.ValueSlices;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Writes a point-in-time snapshot while the cache continues to change. The snapshot must contain
 * each entry as it was when the snapshot started. Later changes are recorded in the append-only
 * log, and a logged request such as {@code INCR} replays correctly only on top of that original
 * state. Redis gets such a view by calling {@code fork}, which a JVM cannot do.
 *
 * <p>This class uses versions instead. Every entry has a version that increases when the entry
 * changes, so the version shows whether the entry has changed since the snapshot started. A scan
 * writes all unchanged entries and skips the others. If a command is about to modify an unchanged
 * entry, {@link #changing} writes the entry first. An entry may therefore be written twice, which
 * is harmless because both copies are identical.
 *
 * <p>A large value is written one slice per step, so that it needs no buffer of its own size. If a
 * command is about to modify a large collection, the snapshot continues with a {@linkplain
 * CollectionValue#copy copy on write}. Only if there is no memory for that copy, or if the value is
 * a string, are the remaining slices written at once, at the speed of the disk.
 */
final class SnapshotWalk {

  private static final int ENTRIES_PER_STEP = 16;

  /**
   * The size above which {@link #changing} remembers that it has written an entry, to avoid writing
   * a large entry repeatedly.
   */
  private static final long LARGE_BYTES = 4096;

  /** An entry must also be this many times larger than its key, which is copied. */
  private static final long MIN_KEY_RATIO = 32;

  private record Copy(ValueSlices slices, long version, long expiryMs, Reservation memory) {}

  private final SnapshotSource source;
  private final WriteBuffers buffers;
  private final SnapshotFile file;
  private final SnapshotSource.Moment moment;
  private final Set<DatabaseKey> writtenLargeKeys = new HashSet<>();

  /** The large entries that the scan has passed and that are not completely written yet. */
  private final SequencedMap<DatabaseKey, ValueSlices> unfinished = new LinkedHashMap<>();

  /** The large collections that commands may have modified since. They are written first. */
  private final SequencedMap<DatabaseKey, Copy> copies = new LinkedHashMap<>();

  private int database;
  private long cursor;
  private long entries;
  private final long total;

  /** Starts a scan that captures the current state. */
  SnapshotWalk(SnapshotSource source, SnapshotFile file, WriteBuffers buffers) {
    this.buffers = buffers;
    this.source = source;
    this.file = file;
    total = source.entryCount();
    moment = source.begin(file.batch());
  }

  Progress progress() {
    return new Progress(entries, total);
  }

  /**
   * Writes the next few entries.
   *
   * @return whether more entries remain
   */
  boolean step() {
    Databases databases = source.databases();
    if (!copies.isEmpty()) {
      writeSliceOfCopy();
    } else if (!unfinished.isEmpty()) {
      writeSlice(unfinished.firstEntry().getKey());
    } else if (database < databases.count()) {
      Keyspace keys = databases.database(database);
      cursor = keys.scanAll(cursor, ENTRIES_PER_STEP, place -> write(keys, place));
      if (cursor == 0) {
        database++;
      }
    }
    return database < databases.count() || !unfinished.isEmpty() || !copies.isEmpty();
  }

  /** Releases the memory of a walk that has ended. */
  void close() {
    copies.values().forEach(copy -> copy.memory().close());
  }

  /**
   * Writes an entry that may be about to change, unless it has already changed since the snapshot
   * started.
   */
  void changing(Keyspace keys, byte[] key, int offset, int length) {
    long place = source.peek(keys, key, offset, length);
    if (place == Keyspace.ABSENT || !moment.isUnchanged(keys, place)) {
      return;
    }
    if (keys.bytes(place) <= Math.max(LARGE_BYTES, MIN_KEY_RATIO * length)
        && !ValueSlices.isLarge(keys, place)) {
      write(keys, place);
      return;
    }
    DatabaseKey name = DatabaseKey.of(keys, place);
    if (!writtenLargeKeys.contains(name)) {
      write(keys, place);
      writtenLargeKeys.add(name);
    }
    if (unfinished.containsKey(name) && keys.type(place) != ValueType.STRING) {
      tryCopy(name, keys, place);
    }
    while (unfinished.containsKey(name) && file.awaitRoom()) {
      writeSlice(name);
    }
  }

  /** The copy is written from its start, because its first slice discards the earlier slices. */
  private void tryCopy(DatabaseKey name, Keyspace keys, long place) {
    Reservation memory = buffers.tryReserveCopy(keys.bytes(place));
    if (memory != null) {
      ValueSlices slices = new ValueSlices(keys.collection(place).copy());
      copies.put(name, new Copy(slices, keys.version(place), keys.expiryTime(place), memory));
      unfinished.remove(name);
    }
  }

  private void writeSliceOfCopy() {
    DatabaseKey key = copies.firstEntry().getKey();
    Copy copy = copies.firstEntry().getValue();
    ValueSlices slices = copy.slices();
    long version = slices.isAtLastSlice() ? copy.version() : 0;
    source.describePart(
        key, version, sink -> slices.write(key, copy.expiryMs(), sink), file.batch());
    file.writeFrameIfFull();
    if (slices.isDone()) {
      copies.remove(key);
      copy.memory().close();
    }
  }

  private void write(Keyspace keys, long place) {
    if (!moment.isUnchanged(keys, place) || !file.awaitRoom()) {
      return;
    }
    if (!ValueSlices.isLarge(keys, place)) {
      source.describe(keys, place, file.batch());
      file.writeFrameIfFull();
      entries++;
    } else if (writtenLargeKeys.add(DatabaseKey.of(keys, place))) {
      unfinished.put(DatabaseKey.of(keys, place), new ValueSlices(keys, place));
      entries++;
    }
  }

  private void writeSlice(DatabaseKey key) {
    ValueSlices slices = requireNonNull(unfinished.get(key));
    Keyspace keys = source.databases().database(key.database());
    long place = source.peek(keys, key.bytes(), 0, key.bytes().length);
    if (place == Keyspace.ABSENT || !moment.isUnchanged(keys, place)) {
      // The entry has expired or been evicted. The slices so far must not load as a shorter value.
      source.describePart(key, 0, sink -> EntryRequests.delete(key, sink), file.batch());
      unfinished.remove(key);
    } else {
      long version = slices.isAtLastSlice() ? keys.version(place) : 0;
      source.describePart(key, version, sink -> slices.write(keys, place, sink), file.batch());
      if (slices.isDone()) {
        unfinished.remove(key);
      }
    }
    file.writeFrameIfFull();
  }
}
