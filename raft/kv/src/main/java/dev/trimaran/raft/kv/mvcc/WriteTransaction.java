package dev.trimaran.raft.kv.mvcc;

import dev.trimaran.raft.kv.mvcc.Version.Lineage;
import dev.trimaran.raft.kv.mvcc.Version.Revision;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one revision, in order. A transaction that changes nothing does not consume a
 * revision.
 */
public final class WriteTransaction implements AutoCloseable {

  private final MvccStore store;
  private final long main;
  private int changes;

  WriteTransaction(MvccStore store, long main) {
    this.store = store;
    this.main = main;
  }

  /**
   * Returns the revision that reads inside the transaction see, which is also the revision in the
   * transaction's response. This is the previous revision until the transaction makes its first
   * change, and {@link #writeRevision} afterwards.
   */
  public long revision() {
    return changes == 0 ? main - 1 : main;
  }

  /** Returns the revision that this transaction's changes get. */
  public long writeRevision() {
    return main;
  }

  /** Returns the live version of a key as this transaction sees it, or null. */
  public @Nullable Version get(byte[] key) {
    Version newest = store.newest(key);
    return newest == null || newest.tombstone() ? null : newest;
  }

  public void put(byte[] key, byte[] value, long lease) {
    Version before = store.newest(key);
    Lineage lineage =
        before == null || before.tombstone()
            ? new Lineage(main, 1, lease)
            : new Lineage(before.createRevision(), before.count() + 1, lease);
    byte[] shared = before == null ? key : before.key();
    store.add(new Version(shared, value, new Revision(main, changes++), lineage, before));
  }

  /** Deletes a key, given the version that {@link #get} has returned. */
  public void delete(Version live) {
    var at = new Revision(main, changes++);
    store.add(new Version(live.key(), null, at, Lineage.TOMBSTONE, live));
  }

  @Override
  public void close() {
    if (changes > 0) {
      store.finishRevision(main);
    }
  }
}
