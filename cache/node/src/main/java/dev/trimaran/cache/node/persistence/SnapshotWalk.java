package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * Writes the state of one moment while the cache continues to change. An entry whose version is not
 * newer than that moment is as it was then. The walk writes it when it gets there, and {@link
 * #changing} writes it before a command changes it. An entry written twice does no harm, because
 * the requests are the same. An entry that was created or changed since is not written: the log has
 * it.
 *
 * <p>Why not a copy of the process, as Redis makes by {@code fork}: a JVM cannot. Why not the state
 * as the walk finds it: the log begins at one moment, and its requests (such as {@code INCR}) are
 * correct only on the state of that moment.
 */
final class SnapshotWalk {

  private static final int ENTRIES = 64;

  /** Larger entries are remembered, so that one that is often about to change is written once. */
  private static final long LARGE_BYTES = 4096;

  private final SnapshotSource source;
  private final SnapshotFile file;
  private final SnapshotSource.Moment moment;
  private final Set<ByteBuffer> large = new HashSet<>();
  private int database;
  private long cursor;
  private long entries;
  private final long all;

  /** Begins the walk: it writes the present state. */
  SnapshotWalk(SnapshotSource source, SnapshotFile file) {
    this.source = source;
    this.file = file;
    all = source.entryCount();
    moment = source.begin(file.batch());
  }

  Progress progress() {
    return new Progress(entries, all);
  }

  /**
   * Writes some entries.
   *
   * @return whether there are more
   */
  boolean step() {
    Databases databases = source.databases();
    if (database == databases.count()) {
      return false;
    }
    Keyspace keys = databases.database(database);
    cursor = keys.scanHeld(cursor, ENTRIES, place -> write(keys, place));
    if (cursor == 0) {
      database++;
    }
    return database < databases.count();
  }

  /** Writes an entry that may be about to change, if it is still as it was. */
  void changing(Keyspace keys, byte[] key, int offset, int length) {
    long place = source.peek(keys, key, offset, length);
    if (place == Keyspace.ABSENT || !moment.has(keys, place)) {
      return;
    }
    if (keys.bytes(place) > LARGE_BYTES && !large.add(named(keys, key, offset, length))) {
      return;
    }
    write(keys, place);
  }

  private static ByteBuffer named(Keyspace keys, byte[] key, int offset, int length) {
    ByteBuffer name = ByteBuffer.allocate(Integer.BYTES + length);
    return name.putInt(keys.number()).put(key, offset, length).flip();
  }

  private void write(Keyspace keys, long place) {
    if (moment.has(keys, place)) {
      source.describe(keys, place, file.batch());
      file.cut();
      entries++;
    }
  }
}
