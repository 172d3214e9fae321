package dev.trimaran.raft.kv.mvcc;

import java.util.Comparator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One version of one key. A version without a value is a tombstone, which records that the key was
 * deleted. A version is immutable, except that compaction clears its link to older versions.
 */
public final class Version {

  /** The bytes that each version counts toward the quota, in addition to its key and value. */
  public static final int OVERHEAD_BYTES = 96;

  /** Orders versions as they were written. */
  public static final Comparator<Version> BY_REVISION =
      Comparator.comparingLong(Version::modRevision).thenComparingInt(Version::sub);

  private final byte[] key;
  private final byte @Nullable [] value;
  private final long main;
  private final int sub;
  private final long create;
  private final long count;
  private final long lease;
  private volatile @Nullable Version previous;

  Version(
      byte[] key, byte @Nullable [] value, Revision at, Lineage lineage, @Nullable Version before) {
    this.key = key;
    this.value = value;
    this.main = at.main();
    this.sub = at.sub();
    this.create = lineage.create();
    this.count = lineage.count();
    this.lease = lineage.lease();
    this.previous = before;
  }

  public byte[] key() {
    return key;
  }

  /** Returns the value, or null for a tombstone. Callers must not modify the array. */
  public byte @Nullable [] value() {
    return value;
  }

  public boolean isTombstone() {
    return value == null;
  }

  /** Returns the revision that wrote this version. */
  public long modRevision() {
    return main;
  }

  /** Returns the position of this version among the changes of its revision. */
  public int sub() {
    return sub;
  }

  /** Returns the revision that created the key, or 0 for a tombstone. */
  public long createRevision() {
    return create;
  }

  /** Returns the number of puts since the key was created, starting at 1, or 0 for a tombstone. */
  public long count() {
    return count;
  }

  /** Returns the ID of the key's lease, or 0 if it has none. */
  public long lease() {
    return lease;
  }

  /** Returns the previous version, or null if there is none or it was compacted. */
  public @Nullable Version previous() {
    return previous;
  }

  /**
   * Visits this version and its predecessors, from newest to oldest. Versions after {@code
   * revision} are skipped, and so are versions that a compaction at {@code compacted} removes,
   * whether or not they have been freed yet.
   */
  public void forEachRetained(long revision, long compacted, Consumer<Version> visitor) {
    for (Version v = this; v != null; v = v.previous) {
      boolean isCompacted = v.main <= compacted;
      if (v.main <= revision && !(isCompacted && v.isTombstone())) {
        visitor.accept(v);
      }
      if (isCompacted) {
        return;
      }
    }
  }

  /** Discards all older versions during compaction. */
  void dropPrevious() {
    previous = null;
  }

  /** Returns the number of bytes that count toward the quota. */
  public long bytes() {
    return (long) key.length + (value == null ? 0 : value.length) + OVERHEAD_BYTES;
  }

  /** Returns the newest version at or before {@code revision}, which may be a tombstone. */
  static @Nullable Version atOrBefore(@Nullable Version newest, long revision) {
    Version version = newest;
    while (version != null && version.main > revision) {
      version = version.previous;
    }
    return version;
  }

  /** A revision. {@code main} identifies the transaction, and {@code sub} the change within it. */
  record Revision(long main, int sub) {}

  /**
   * The metadata that a key carries from one version to the next: its create revision, its version
   * count and its lease ID.
   */
  record Lineage(long create, long count, long lease) {

    static final Lineage TOMBSTONE = new Lineage(0, 0, 0);
  }
}
