package dev.trimaran.cache.core.store.packed;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.model.Arguments;
import java.util.Arrays;

/**
 * A hash table from byte strings to byte strings. The table uses extendible hashing (Fagin,
 * Nievergelt, Pippenger and Strong, 1979): it is divided into segments, and a directory maps the
 * high bits of a key's hash to a segment. A segment is a small hash table of at most 512 slots,
 * whose records (key-value pairs) are packed into one byte array. When a segment is full, only that
 * segment is split in two. As a result, the amount of data that one operation moves does not grow
 * with the size of the table.
 *
 * <p>Methods return data by pointing a {@link View} at the internal storage. Such a view is valid
 * until the table is next modified.
 */
public final class PackedTable {

  /** Receives the records of a table. The views are valid until the call returns. */
  @FunctionalInterface
  public interface Visitor {
    void visit(View key, View value);
  }

  /** An upper bound for the memory of a record of a few bytes, such as an integer. */
  public static final long SHORT_RECORD_BYTES = 40;

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 48 + 2 * Bytes.ARRAY_HEADER;
  private static final int MAX_DEPTH = 22;
  private static final int MERGE_THRESHOLD = 64;

  // A scan cursor is: fingerprint (18 bits) | restarts (3) | hash (32). It stays below 2^53,
  // because JavaScript clients store it in a double.
  private static final int FINGERPRINT_SHIFT = 35;
  private static final int MAX_FINGERPRINT = (1 << 18) - 1;
  private static final int MAX_RESTARTS = 7;

  private final long seed;
  private Segment[] directory;
  private int depth;
  private Segment[] segmentList;
  private int segmentCount;
  private int size;
  private long segmentBytes;

  /** Whether another table may refer to the arrays of large records, which are then immutable. */
  private boolean sharesLargeRecords;

  /**
   * Creates an empty table.
   *
   * @param seed the seed of the hash function; clients must not know the seed
   */
  public PackedTable(long seed) {
    this.seed = seed;
    Segment first = new Segment(seed, 0, 0);
    directory = new Segment[] {first};
    segmentList = new Segment[] {first};
    segmentCount = 1;
    segmentBytes = first.bytes();
  }

  /** Returns a copy that shares the contents of each segment until either table modifies it. */
  public PackedTable copy() {
    PackedTable copy = new PackedTable(seed);
    copy.segmentList = new Segment[segmentList.length];
    for (int i = 0; i < segmentCount; i++) {
      copy.segmentList[i] = segmentList[i].copy();
    }
    copy.directory = new Segment[directory.length];
    Arrays.setAll(copy.directory, i -> copy.segmentList[directory[i].index]);
    copy.depth = depth;
    copy.segmentCount = segmentCount;
    copy.size = size;
    copy.segmentBytes = segmentBytes;
    copy.sharesLargeRecords = true;
    sharesLargeRecords = true;
    return copy;
  }

  public int size() {
    return size;
  }

  /** Returns the memory used in bytes, including this object. */
  public long bytes() {
    return SHALLOW_BYTES + 4L * directory.length + 4L * segmentList.length + segmentBytes;
  }

  /** Recomputes {@link #bytes} from scratch, for tests. */
  long recount() {
    long bytes = SHALLOW_BYTES + 4L * directory.length + 4L * segmentList.length;
    for (int i = 0; i < segmentCount; i++) {
      bytes += segmentList[i].bytes();
    }
    return bytes;
  }

  public boolean has(View key) {
    int hash = hash(key);
    return segment(hash).find(hash, key) >= 0;
  }

  /**
   * Prefetches the records of the given keys into the CPU cache. Prefetching several keys together
   * lets the CPU handle their cache misses in parallel. The return value has no meaning; it only
   * prevents the compiler from optimizing the memory reads away.
   */
  public int prefetch(Arguments keys) {
    int sink = 0;
    for (int i = 0; i < keys.count(); i++) {
      int hash = hash(keys, i);
      sink += segment(hash).prefetchSlot(hash);
    }
    for (int i = 0; i < keys.count(); i++) {
      int hash = hash(keys, i);
      sink += segment(hash).prefetchRecord(hash);
    }
    return sink;
  }

  /** Points {@code value} at the value of a key. Returns whether the key exists. */
  public boolean find(View key, View value) {
    int hash = hash(key);
    Segment segment = segment(hash);
    int slot = segment.find(hash, key);
    if (slot < 0) {
      return false;
    }
    segment.value(slot, value);
    return true;
  }

  /** Sets the value of a key. Returns whether the key is new. */
  public boolean put(View key, View value) {
    int hash = hash(key);
    Segment segment = segment(hash);
    int slot = segment.find(hash, key);
    if (slot >= 0) {
      long before = segment.bytes();
      if (sharesLargeRecords || !segment.overwriteLarge(slot, key, value)) {
        segment.replace(slot, hash, key, value);
      }
      segmentBytes += segment.bytes() - before;
      return false;
    }
    while (segment.isFull()) {
      makeRoom(segment, hash);
      segment = segment(hash);
    }
    long before = segment.bytes();
    segment.add(hash, key, value);
    segmentBytes += segment.bytes() - before;
    size++;
    return true;
  }

  /** Removes a key. Returns whether it existed. */
  public boolean remove(View key) {
    int hash = hash(key);
    Segment segment = segment(hash);
    int slot = segment.find(hash, key);
    if (slot < 0) {
      return false;
    }
    long before = segment.bytes();
    segment.remove(slot);
    segmentBytes += segment.bytes() - before;
    size--;
    if (segment.count() < MERGE_THRESHOLD && segment.depth > 0) {
      merge(segment, hash);
    }
    return true;
  }

  /** Points the views at a uniformly random record. The table must not be empty. */
  public void random(Randomness randomness, View key, View value) {
    Checks.that(size > 0, "cannot pick a random record from an empty table");
    int max = segmentCount == 1 ? segmentList[0].slots() : Segment.MAX_SLOTS;
    while (true) {
      Segment segment = segmentList[randomness.nextInt(segmentCount)];
      int slot = randomness.nextInt(Math.max(max, segment.slots()));
      if (slot < segment.slots() && segment.isUsed(slot)) {
        segment.key(slot, key);
        segment.value(slot, value);
        return;
      }
    }
  }

  /**
   * Visits about {@code count} records, starting at a cursor. Returns the next cursor, or 0 if the
   * iteration is complete.
   *
   * <p>A record that exists throughout the iteration is visited at least once, regardless of other
   * insertions and removals. The guarantee holds because records are visited in hash order and the
   * cursor contains the next hash value to visit.
   *
   * <p>The order depends on the seed, which differs on another node and after a restart. A cursor
   * therefore has a fingerprint of the seed, and another table starts the iteration again. If that
   * keeps happening, for example because the key is replaced between the calls, one call visits all
   * records, so that the iteration ends.
   */
  public long scan(long cursor, long count, Visitor visitor) {
    long fingerprint = 1L + Math.floorMod(Bytes.hash(new byte[0], 0, 0, seed), MAX_FINGERPRINT);
    boolean isForeign = cursor != 0 && cursor >>> FINGERPRINT_SHIFT != fingerprint;
    long restarts = ((cursor >>> Integer.SIZE) & MAX_RESTARTS) + (isForeign ? 1 : 0);
    long next =
        scanFrom(isForeign ? 0 : cursor, restarts > MAX_RESTARTS ? Long.MAX_VALUE : count, visitor);
    return next == 0 ? 0 : (fingerprint << FINGERPRINT_SHIFT) | (restarts << Integer.SIZE) | next;
  }

  private long scanFrom(long cursor, long count, Visitor visitor) {
    int[] visited = new int[1];
    View key = new View();
    View value = new View();
    Visitor counting =
        (k, v) -> {
          visited[0]++;
          visitor.visit(k, v);
        };
    long at = cursor & 0xFFFFFFFFL;
    do {
      int wanted = (int) Math.min(Segment.MAX_SLOTS, Math.max(1, count - visited[0]));
      at = segment((int) at).scan(at, wanted, counting, key, value);
    } while (visited[0] < count && at < 1L << 32);
    return at < 1L << 32 ? at : 0;
  }

  /**
   * Returns a cursor positioned before the first record. The table must not be modified while the
   * cursor is in use.
   */
  public Cursor cursor() {
    return new Cursor();
  }

  /** Iterates over all records in no particular order. */
  public final class Cursor {
    private int segment;
    private int slot = -1;

    /** Points the views at the next record. Returns false at the end. */
    public boolean next(View key, View value) {
      while (segment < segmentCount) {
        slot = segmentList[segment].nextUsed(slot + 1);
        if (slot >= 0) {
          segmentList[segment].key(slot, key);
          segmentList[segment].value(slot, value);
          return true;
        }
        segment++;
        slot = -1;
      }
      return false;
    }
  }

  private int hash(View key) {
    return Bytes.hash(key.array(), key.offset(), key.length(), seed);
  }

  private int hash(Arguments keys, int index) {
    return Bytes.hash(keys.array(), keys.offset(index), keys.length(index), seed);
  }

  private Segment segment(int hash) {
    return directory[depth == 0 ? 0 : hash >>> (32 - depth)];
  }

  // Growth.

  private void makeRoom(Segment segment, int hash) {
    if (!segment.canSplit() || segment.depth == MAX_DEPTH) {
      long before = segment.bytes();
      segment.doubleSlots();
      segmentBytes += segment.bytes() - before;
      return;
    }
    if (segment.depth == depth) {
      Segment[] larger = new Segment[2 * directory.length];
      for (int i = 0; i < larger.length; i++) {
        larger[i] = directory[i / 2];
      }
      directory = larger;
      depth++;
    }
    split(segment, hash);
  }

  private void split(Segment segment, int hash) {
    Segment low = new Segment(seed, segment.depth + 1, Segment.MAX_SLOTS);
    Segment high = new Segment(seed, segment.depth + 1, Segment.MAX_SLOTS);
    segment.copyInto(low, high);
    int span = 1 << (depth - segment.depth);
    int first = (hash >>> (32 - depth)) & -span;
    Arrays.fill(directory, first, first + span / 2, low);
    Arrays.fill(directory, first + span / 2, first + span, high);
    replace(segment.index, low);
    if (segmentCount == segmentList.length) {
      segmentList = Arrays.copyOf(segmentList, segmentCount + Math.max(1, segmentCount / 2));
    }
    high.index = segmentCount;
    segmentList[segmentCount++] = high;
    segmentBytes += low.bytes() + high.bytes() - segment.bytes();
  }

  private void replace(int index, Segment segment) {
    segment.index = index;
    segmentList[index] = segment;
  }

  // Shrinking.

  private void merge(Segment segment, int hash) {
    int bit = 1 << (depth - segment.depth);
    int position = hash >>> (32 - depth);
    Segment buddy = directory[position ^ bit];
    if (buddy.depth != segment.depth || segment.count() + buddy.count() > 2 * MERGE_THRESHOLD) {
      return;
    }
    Segment merged = new Segment(seed, segment.depth - 1, Segment.MAX_SLOTS);
    segment.copyInto(merged, merged);
    buddy.copyInto(merged, merged);
    int first = position & -(2 * bit);
    Arrays.fill(directory, first, first + 2 * bit, merged);
    replace(segment.index, merged);
    Segment last = segmentList[--segmentCount];
    if (last != buddy) {
      replace(buddy.index, last);
    }
    segmentList[segmentCount] = merged;
    if (segmentList.length > 2 * segmentCount) {
      segmentList = Arrays.copyOf(segmentList, segmentCount);
    }
    segmentBytes += merged.bytes() - segment.bytes() - buddy.bytes();
    if (directory.length >= 4 * segmentCount) {
      shrinkDirectory();
    }
  }

  private void shrinkDirectory() {
    int maxDepth = 0;
    for (int i = 0; i < segmentCount; i++) {
      maxDepth = Math.max(maxDepth, segmentList[i].depth);
    }
    if (maxDepth < depth) {
      Segment[] smaller = new Segment[1 << maxDepth];
      for (int i = 0; i < smaller.length; i++) {
        smaller[i] = directory[i << (depth - maxDepth)];
      }
      directory = smaller;
      depth = maxDepth;
    }
  }
}
