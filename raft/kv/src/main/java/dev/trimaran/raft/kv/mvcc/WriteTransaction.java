package dev.trimaran.raft.kv.mvcc;

import dev.trimaran.raft.kv.mvcc.Version.Lineage;
import dev.trimaran.raft.kv.mvcc.Version.Revision;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A transaction on the store. All of its changes share one new revision. If it changes nothing, the
 * store's revision does not advance.
 */
public final class WriteTransaction implements AutoCloseable {

  private final MvccStore store;
  private final long main;
  private int changes;
  private boolean hasDeletions;

  WriteTransaction(MvccStore store, long main) {
    this.store = store;
    this.main = main;
  }

  /**
   * Returns the store's revision as seen from inside this transaction. Before the first change,
   * this is the revision at which the transaction started. After the first change, it is {@link
   * #writeRevision}. The value is used for reads and for the response header.
   */
  public long revision() {
    return changes == 0 ? main - 1 : main;
  }

  /** Returns the revision that is assigned to this transaction's changes. */
  public long writeRevision() {
    return main;
  }

  /** Returns the live version of a key as this transaction sees it, or null. */
  public @Nullable Version get(byte[] key) {
    Version newest = store.newest(key);
    return newest == null || newest.isTombstone() ? null : newest;
  }

  /**
   * Writes a key. The store keeps {@code key} and the array behind {@code value}, so the caller
   * must not modify either afterwards.
   *
   * @return the array that the store keeps for the key
   */
  public byte[] put(byte[] key, ByteBuffer value, long lease) {
    Version before = store.newest(key);
    Lineage lineage =
        before == null || before.isTombstone()
            ? new Lineage(main, 1, lease)
            : new Lineage(before.createRevision(), before.count() + 1, lease);
    byte[] shared = before == null ? key : before.key();
    store.add(Version.of(shared, value, new Revision(main, changes++), lineage, before));
    return shared;
  }

  /** Deletes a key. {@code live} must be the key's current version, as returned by {@link #get}. */
  public void delete(Version live) {
    var at = new Revision(main, changes++);
    store.add(Version.of(live.key(), null, at, Lineage.TOMBSTONE, live));
    hasDeletions = true;
  }

  @Override
  public void close() {
    if (hasDeletions) {
      store.recordDeletions(changes);
    }
    if (changes > 0) {
      store.finishRevision(main);
    }
  }
}
