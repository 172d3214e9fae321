package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.nio.ByteBuffer;
import java.util.HashSet;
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
 */
final class SnapshotWalk {

  private static final int ENTRIES_PER_STEP = 64;

  /**
   * The size above which {@link #changing} remembers that it has written an entry, to avoid writing
   * a large entry repeatedly.
   */
  private static final long LARGE_BYTES = 4096;

  private final SnapshotSource source;
  private final SnapshotFile file;
  private final SnapshotSource.Moment moment;
  private final Set<ByteBuffer> writtenLargeKeys = new HashSet<>();
  private int database;
  private long cursor;
  private long entries;
  private final long total;

  /** Starts a scan that captures the current state. */
  SnapshotWalk(SnapshotSource source, SnapshotFile file) {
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
    if (database == databases.count()) {
      return false;
    }
    Keyspace keys = databases.database(database);
    cursor = keys.scanAll(cursor, ENTRIES_PER_STEP, place -> write(keys, place));
    if (cursor == 0) {
      database++;
    }
    return database < databases.count();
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
    if (keys.bytes(place) > LARGE_BYTES
        && !writtenLargeKeys.add(qualifiedKey(keys, key, offset, length))) {
      return;
    }
    write(keys, place);
  }

  private static ByteBuffer qualifiedKey(Keyspace keys, byte[] key, int offset, int length) {
    ByteBuffer name = ByteBuffer.allocate(Integer.BYTES + length);
    return name.putInt(keys.number()).put(key, offset, length).flip();
  }

  private void write(Keyspace keys, long place) {
    if (moment.isUnchanged(keys, place)) {
      source.describe(keys, place, file.batch());
      file.writeFrameIfFull();
      entries++;
    }
  }
}
