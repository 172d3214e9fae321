package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * Writes a point-in-time snapshot while the cache continues to change. Every entry has a version
 * that increases when the entry changes. If an entry's version is not newer than the start of the
 * snapshot, the entry still has its original value and must be written. Normally the scan writes
 * the entry. If a command is about to modify the entry first, {@link #changing} writes it. Writing
 * an entry twice is harmless, because the requests are identical. Entries created or changed after
 * the start are skipped, because the append-only log records those changes.
 *
 * <p>Redis gets a consistent view by calling {@code fork}, which a JVM cannot do. Simply writing
 * each entry as the scan finds it would be wrong: the log starts at one point in time, and requests
 * such as {@code INCR} replay correctly only on the state at that point.
 */
final class SnapshotWalk {

  private static final int ENTRIES = 64;

  /**
   * Entries above this size are tracked, so that {@link #changing} writes each of them only once.
   */
  private static final long LARGE_BYTES = 4096;

  private final SnapshotSource source;
  private final SnapshotFile file;
  private final SnapshotSource.Moment moment;
  private final Set<ByteBuffer> large = new HashSet<>();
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
    cursor = keys.scanAll(cursor, ENTRIES, place -> write(keys, place));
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
    if (keys.bytes(place) > LARGE_BYTES && !large.add(qualifiedKey(keys, key, offset, length))) {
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
