package dev.trimaran.raft.kv.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One version of one key. A version without a value is a tombstone, which records that the key was
 * deleted. A version is immutable, except that compaction clears its link to older versions.
 *
 * <p>A tombstone and the first version of a key without a lease have a lineage that follows from
 * their other fields. Only the other versions store their lineage, which takes 24 bytes.
 */
public sealed class Version {

  /** The bytes that each version counts toward the quota, in addition to its key and value. */
  public static final int OVERHEAD_BYTES = 96;

  /** Orders versions as they were written. */
  public static final Comparator<Version> BY_REVISION =
      Comparator.comparingLong(Version::modRevision).thenComparingInt(Version::sub);

  /**
   * A value of this size is stored in pieces. As one array, it could take twice its size, because
   * G1 does not let an ordinary object span regions, and rounds a larger object up to whole
   * regions.
   */
  private static final int MIN_SPLIT_BYTES = 256 << 10;

  private static final int PIECE_BYTES = 32 << 10;

  private final byte[] key;

  /**
   * The array that contains the value, or null for a tombstone. It may be the log entry that wrote
   * the value. The bounds are fields here because a slice object would cost 24 bytes per version.
   */
  private final byte @Nullable [] array;

  private final int valueOffset;
  private final int valueLength;
  private final long main;
  private final int sub;
  private volatile @Nullable Version previous;

  private Version(byte[] key, @Nullable ByteBuffer value, Revision at, @Nullable Version before) {
    this.key = key;
    this.array = value == null ? null : value.array();
    this.valueOffset = value == null ? 0 : value.arrayOffset() + value.position();
    this.valueLength = value == null ? 0 : value.remaining();
    this.main = at.main();
    this.sub = at.sub();
    this.previous = before;
  }

  static Version of(
      byte[] key,
      @Nullable ByteBuffer value,
      Revision at,
      Lineage lineage,
      @Nullable Version before) {
    if (value != null && value.remaining() >= MIN_SPLIT_BYTES) {
      return new Split(key, value, at, lineage, before);
    }
    Lineage implied = value == null ? Lineage.TOMBSTONE : new Lineage(at.main(), 1, 0);
    boolean isImplied =
        lineage.create() == implied.create()
            && lineage.count() == implied.count()
            && lineage.lease() == 0;
    return isImplied
        ? new Version(key, value, at, before)
        : new WithLineage(key, value, at, lineage, before);
  }

  public byte[] key() {
    return key;
  }

  /** Returns the value without copying it, or null for a tombstone. */
  public @Nullable ByteString value() {
    return array == null ? null : UnsafeByteOperations.unsafeWrap(array, valueOffset, valueLength);
  }

  /** Returns the length of the value, or 0 for a tombstone. */
  public int valueBytes() {
    return valueLength;
  }

  public boolean isTombstone() {
    return array == null;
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
    return isTombstone() ? 0 : main;
  }

  /** Returns the number of puts since the key was created, starting at 1, or 0 for a tombstone. */
  public long count() {
    return isTombstone() ? 0 : 1;
  }

  /** Returns the ID of the key's lease, or 0 if it has none. */
  public long lease() {
    return 0;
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
    return (long) key.length + valueBytes() + OVERHEAD_BYTES;
  }

  /** Returns the newest version at or before {@code revision}, which may be a tombstone. */
  static @Nullable Version atOrBefore(@Nullable Version newest, long revision) {
    Version version = newest;
    while (version != null && version.main > revision) {
      version = version.previous;
    }
    return version;
  }

  private static final class Split extends WithLineage {

    private final ByteString pieces;

    Split(byte[] key, ByteBuffer value, Revision at, Lineage lineage, @Nullable Version before) {
      super(key, ByteBuffer.allocate(0), at, lineage, before);
      List<ByteString> parts = new ArrayList<>();
      ByteBuffer rest = value.duplicate();
      while (rest.hasRemaining()) {
        parts.add(ByteString.copyFrom(rest, Math.min(PIECE_BYTES, rest.remaining())));
      }
      pieces = ByteString.copyFrom(parts);
    }

    @Override
    public ByteString value() {
      return pieces;
    }

    @Override
    public int valueBytes() {
      return pieces.size();
    }
  }

  private static sealed class WithLineage extends Version {

    private final long create;
    private final long count;
    private final long lease;

    WithLineage(
        byte[] key,
        @Nullable ByteBuffer value,
        Revision at,
        Lineage lineage,
        @Nullable Version before) {
      super(key, value, at, before);
      this.create = lineage.create();
      this.count = lineage.count();
      this.lease = lineage.lease();
    }

    @Override
    public long createRevision() {
      return create;
    }

    @Override
    public long count() {
      return count;
    }

    @Override
    public long lease() {
      return lease;
    }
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
