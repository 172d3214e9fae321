package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.commands.script.Libraries;
import dev.trimaran.cache.core.commands.script.Library;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.node.execution.StoreLock;
import java.util.function.LongSupplier;

/**
 * Provides the data that a standalone (non-cluster) node writes to a snapshot. Each cache entry is
 * written as the requests that recreate it.
 */
public final class StoreSource implements SnapshotSource {

  private final Databases databases;
  private final Libraries libraries;
  private final LongSupplier version;
  private final LongSupplier changes;
  private final StoreLock lock;
  private final EntryRequests requests = new EntryRequests();

  /**
   * Creates the source for a store that only the event loop reads.
   *
   * @param version supplies the version stamp of the last change
   * @param changes supplies the number of changes since startup
   */
  public StoreSource(
      Databases databases, Libraries libraries, LongSupplier version, LongSupplier changes) {
    this(databases, libraries, version, changes, new StoreLock());
  }

  /** Creates the source for a store that other threads may read. */
  public StoreSource(
      Databases databases,
      Libraries libraries,
      LongSupplier version,
      LongSupplier changes,
      StoreLock lock) {
    this.lock = lock;
    this.databases = databases;
    this.libraries = libraries;
    this.version = version;
    this.changes = changes;
  }

  @Override
  public Databases databases() {
    return databases;
  }

  @Override
  public long changes() {
    return changes.getAsLong();
  }

  @Override
  public Moment begin(EntryRequests.Sink sink) {
    for (Library library : libraries.all()) {
      sink.begin(0, 3);
      sink.argument("FUNCTION".getBytes(US_ASCII));
      sink.argument("LOAD".getBytes(US_ASCII));
      sink.argument(library.code());
    }
    long moment = version.getAsLong();
    return (keys, place) -> keys.version(place) <= moment;
  }

  /** Takes the write lock, because the lookup removes the key if it has expired. */
  @Override
  public long peek(Keyspace keys, byte[] key, int offset, int length) {
    lock.lock();
    try {
      return SnapshotSource.super.peek(keys, key, offset, length);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void describe(Keyspace keys, long place, EntryRequests.Sink sink) {
    requests.describe(keys, place, sink);
  }
}
