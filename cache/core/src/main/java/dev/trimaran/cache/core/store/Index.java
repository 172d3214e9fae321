package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;

/**
 * The hash index of a database. It maps each key to a <i>handle</i>, the address of the record in
 * which the key's entry is stored.
 *
 * <p>The index uses extendible hashing (Fagin et al. 1979). It is divided into segments, each of
 * which is a small hash table. A directory uses the high bits of a key's hash to select the
 * segment. A full segment grows until it reaches its maximum size, and then splits in two. When two
 * neighboring segments have both become small, they are merged. A resize therefore moves only a few
 * hundred entries, never all entries of the index.
 *
 * <p>A segment does not store keys. With each handle it stores a <i>tag</i>, 24 bits of the key's
 * hash. A lookup compares the key itself only if the tag matches.
 *
 * <p>The segments are ordered by hash, and so are the entries within each segment. A scan can
 * therefore use a hash value as its cursor, meaning that all entries with a lower hash have been
 * visited. Such a cursor stays valid when segments split or merge.
 */
final class Index {

  /** The exclusive upper bound of cursors. */
  static final long END = 1L << 48;

  private static final int CURSOR_SHIFT = 16;
  private static final int MAX_DEPTH = 24;
  private static final int MERGE_THRESHOLD = 200;
  private static final int PREFETCHED_SLOTS = 64;
  private static final int RESERVED_PER_SEGMENT = 750;

  private final Records records;
  private final Hasher hasher;
  private final MemoryTracker memory;
  private IndexSegment[] directory = new IndexSegment[1];
  private int depth;
  private final int[] segmentsOfDepth = new int[MAX_DEPTH + 1];

  /** An upper bound on the number of slots in any segment, used for random sampling. */
  private int maxSlots;

  private long entries;

  /** The memory used, which always equals {@link #recount}. */
  private long bytes;

  /** Accumulates prefetched values, so that the compiler cannot eliminate the reads. */
  private long sink;

  Index(Records records, Hasher hasher, MemoryTracker memory) {
    this.records = records;
    this.hasher = hasher;
    this.memory = memory;
    reset();
  }

  long entries() {
    return entries;
  }

  private void reset() {
    IndexSegment first = new IndexSegment(0, IndexSegment.MIN_CAPACITY);
    directory = new IndexSegment[] {first};
    depth = 0;
    Arrays.fill(segmentsOfDepth, 0);
    segmentsOfDepth[0] = 1;
    maxSlots = first.slots.length;
    entries = 0;
    account(first.bytes() + directoryBytes());
  }

  /**
   * Prepares an empty index for about this many entries, so that it need not split a segment, which
   * reads the key of each of its entries.
   */
  void reserve(long expected) {
    account(-bytes);
    segmentsOfDepth[0] = 0;
    while (expected >> depth > RESERVED_PER_SEGMENT) {
      depth++;
    }
    int capacity = IndexSegment.capacityFor((int) (expected >> depth));
    directory = new IndexSegment[1 << depth];
    Arrays.setAll(directory, _ -> new IndexSegment(depth, capacity));
    segmentsOfDepth[depth] = directory.length;
    maxSlots = directory[0].slots.length;
    account(recount());
  }

  /** Removes all entries. */
  void clear() {
    account(-bytes());
    reset();
  }

  long bytes() {
    return bytes;
  }

  private void account(long moreBytes) {
    bytes += moreBytes;
    memory.add(moreBytes);
  }

  /** Computes the memory used, in bytes, by visiting all segments. */
  long recount() {
    long sum = directoryBytes();
    for (int i = 0; i < directory.length; i += span(directory[i])) {
      sum += directory[i].bytes();
    }
    return sum;
  }

  long find(byte[] key, int offset, int length, long hash) {
    IndexSegment segment = segment(hash);
    long[] slots = segment.slots;
    long tag = segment.tagOf(hash);
    for (int at = segment.homeSlot(tag); ; at++) {
      long slot = slots[at];
      if (slot == 0) {
        return Keyspace.ABSENT;
      }
      long other = IndexSegment.tag(slot);
      if (other > tag) {
        return Keyspace.ABSENT;
      }
      if (other == tag) {
        long handle = slot & IndexSegment.HANDLE_MASK;
        if (records.hasKey(handle, key, offset, length)) {
          return handle;
        }
      }
    }
  }

  /** Returns the handle of an entry whose key has this hash, or {@link Keyspace#ABSENT}. */
  long findByHash(long hash) {
    IndexSegment segment = segment(hash);
    long tag = segment.tagOf(hash);
    for (int at = segment.lowerBound(tag); ; at++) {
      long slot = segment.slots[at];
      if (slot == 0 || IndexSegment.tag(slot) != tag) {
        return Keyspace.ABSENT;
      }
      long handle = slot & IndexSegment.HANDLE_MASK;
      if (records.hash(handle, hasher) == hash) {
        return handle;
      }
    }
  }

  void insert(long hash, long handle) {
    IndexSegment segment = segment(hash);
    while (segment.isFull()) {
      grow(segment, hash);
      segment = segment(hash);
    }
    long before = segment.bytes();
    segment.insert(segment.tagOf(hash), handle);
    maxSlots = Math.max(maxSlots, segment.slots.length);
    account(segment.bytes() - before);
    entries++;
  }

  /**
   * Prefetches the slot at which a lookup of this hash starts into the CPU cache. The return value
   * has no meaning; it only prevents the compiler from optimizing the read away.
   */
  long prefetch(long hash) {
    IndexSegment segment = segment(hash);
    return segment.slots[segment.homeSlot(segment.tagOf(hash))];
  }

  /**
   * Returns the handle of the first entry whose stored hash bits (its tag) match the hash, or
   * {@link Keyspace#ABSENT} if there is none. Keys are not compared, so the result may belong to a
   * different key.
   */
  long findByTag(long hash) {
    IndexSegment segment = segment(hash);
    long tag = segment.tagOf(hash);
    long slot = segment.slots[segment.lowerBound(tag)];
    return slot != 0 && IndexSegment.tag(slot) == tag
        ? slot & IndexSegment.HANDLE_MASK
        : Keyspace.ABSENT;
  }

  /** Updates an entry's handle after its record has moved. */
  void move(long hash, long from, long to) {
    IndexSegment segment = segment(hash);
    long tag = segment.tagOf(hash);
    int at = segment.indexOf(tag, from);
    Checks.that(at >= 0, "the entry to move must be in the index");
    segment.slots[at] = tag << 40 | to;
  }

  void remove(long hash, long handle) {
    IndexSegment segment = segment(hash);
    int at = segment.indexOf(segment.tagOf(hash), handle);
    Checks.that(at >= 0, "the entry to remove must be in the index");
    segment.removeAt(at);
    entries--;
    if (segment.count < MERGE_THRESHOLD && segment.depth > 0 && merge(segment, hash)) {
      return;
    }
    if (segment.capacity > IndexSegment.MIN_CAPACITY && segment.count < segment.capacity / 8 * 3) {
      resize(segment, IndexSegment.capacityFor(segment.count));
    }
  }

  /**
   * Visits the next batch of about {@code count} entries in hash order. The batch is smaller if the
   * scan reaches {@code end} or passes through many empty segments.
   *
   * @param end the cursor at which to stop, exclusive; {@link #END} scans everything
   * @return the next cursor, or 0 if the scan is complete
   */
  long scan(long cursor, long end, int count, Keyspace.Visitor visitor) {
    long at = cursor << CURSOR_SHIFT;
    int remaining = count;
    while (true) {
      IndexSegment segment = segment(at);
      long begin = segment.depth == 0 ? 0 : at >>> (64 - segment.depth) << (64 - segment.depth);
      long[] slots = segment.slots;
      long last = -1;
      int prefetchedEnd = 0;
      for (int i = segment.lowerBound(segment.tagOf(at)); i < slots.length; i++) {
        if (slots[i] == 0) {
          continue;
        }
        long tag = IndexSegment.tag(slots[i]);
        long position = begin + (tag << (40 - segment.depth)) >>> CURSOR_SHIFT;
        if (position >= end) {
          return 0;
        }
        if (remaining <= 0 && tag != last) {
          return position;
        }
        if (i >= prefetchedEnd) {
          prefetchedEnd = Math.min(slots.length, i + Math.min(remaining, PREFETCHED_SLOTS));
          prefetchKeys(slots, i, prefetchedEnd);
        }
        visitor.visit(slots[i] & IndexSegment.HANDLE_MASK);
        last = tag;
        remaining--;
      }
      // Count each segment as one entry, so that a call does limited work even if segments are
      // empty.
      remaining--;
      at = segment.depth == 0 ? 0 : begin + (1L << (64 - segment.depth));
      if (at == 0 || at >>> CURSOR_SHIFT >= end) {
        return 0;
      }
      if (remaining <= 0) {
        return at >>> CURSOR_SHIFT;
      }
    }
  }

  /**
   * Hash order is random in memory, so a scan overlaps its cache misses as {@link Prefetch} does.
   */
  private void prefetchKeys(long[] slots, int from, int end) {
    long sum = 0;
    for (int i = from; i < end; i++) {
      if (slots[i] != 0) {
        sum += records.prefetchKey(slots[i] & IndexSegment.HANDLE_MASK);
      }
    }
    sink += sum;
  }

  /**
   * Returns the handle of a uniformly random entry, or {@link Keyspace#ABSENT} if the index is
   * empty.
   */
  long random(Randomness randomness) {
    if (entries == 0) {
      return Keyspace.ABSENT;
    }
    while (true) {
      int at = randomness.nextInt(directory.length);
      int index = randomness.nextInt(maxSlots);
      IndexSegment segment = directory[at];
      boolean inRange = at % span(segment) == 0 && index < segment.slots.length;
      if (inRange && segment.slots[index] != 0) {
        return segment.slots[index] & IndexSegment.HANDLE_MASK;
      }
    }
  }

  private IndexSegment segment(long hash) {
    return directory[depth == 0 ? 0 : (int) (hash >>> (64 - depth))];
  }

  /** Returns the number of directory entries that point to a segment. */
  private int span(IndexSegment segment) {
    return 1 << (depth - segment.depth);
  }

  private long directoryBytes() {
    return 16 + 4L * directory.length;
  }

  private void grow(IndexSegment segment, long hash) {
    if (segment.capacity < IndexSegment.MAX_CAPACITY) {
      resize(segment, segment.nextCapacity());
    } else {
      split(segment, hash);
    }
  }

  private void resize(IndexSegment segment, int capacity) {
    long before = segment.bytes();
    segment.resize(capacity);
    maxSlots = depth == 0 ? segment.slots.length : Math.max(maxSlots, segment.slots.length);
    account(segment.bytes() - before);
  }

  private void split(IndexSegment segment, long hash) {
    if (segment.depth == depth) {
      Checks.that(depth < MAX_DEPTH, "the directory must not exceed 2^24 entries");
      IndexSegment[] doubled = new IndexSegment[2 * directory.length];
      for (int i = 0; i < doubled.length; i++) {
        doubled[i] = directory[i / 2];
      }
      account(4L * directory.length);
      directory = doubled;
      depth++;
    }
    int capacity = IndexSegment.capacityFor(segment.count / 2);
    IndexSegment low = new IndexSegment(segment.depth + 1, capacity);
    IndexSegment high = new IndexSegment(segment.depth + 1, capacity);
    long bit = 1L << (63 - segment.depth);
    for (long slot : segment.slots) {
      if (slot != 0) {
        long handle = slot & IndexSegment.HANDLE_MASK;
        long entryHash = records.hash(handle, hasher);
        IndexSegment half = (entryHash & bit) == 0 ? low : high;
        half.insert(half.tagOf(entryHash), handle);
      }
    }
    account(low.bytes() + high.bytes() - segment.bytes());
    segmentsOfDepth[segment.depth]--;
    segmentsOfDepth[low.depth] += 2;
    install(hash & -bit << 1, low);
    install(hash & -bit << 1 | bit, high);
  }

  /** Merges a segment with its neighbor if both are small. Returns whether they were merged. */
  private boolean merge(IndexSegment segment, long hash) {
    long bit = 1L << (64 - segment.depth);
    IndexSegment other = segment(hash ^ bit);
    if (other.depth != segment.depth || other.count >= MERGE_THRESHOLD) {
      return false;
    }
    boolean isLow = (hash & bit) == 0;
    IndexSegment merged = IndexSegment.merged(isLow ? segment : other, isLow ? other : segment);
    account(merged.bytes() - segment.bytes() - other.bytes());
    segmentsOfDepth[segment.depth] -= 2;
    segmentsOfDepth[merged.depth]++;
    install(hash, merged);
    while (depth > 0 && segmentsOfDepth[depth] == 0) {
      halveDirectory();
    }
    return true;
  }

  private void halveDirectory() {
    IndexSegment[] halved = new IndexSegment[directory.length / 2];
    for (int i = 0; i < halved.length; i++) {
      halved[i] = directory[2 * i];
    }
    account(-4L * halved.length);
    directory = halved;
    depth--;
  }

  /**
   * Points the directory at {@code segment} for all hashes that have the same first {@code
   * segment.depth} bits as {@code hash}.
   */
  private void install(long hash, IndexSegment segment) {
    int span = span(segment);
    int first = depth == 0 ? 0 : (int) (hash >>> (64 - depth)) / span * span;
    Arrays.fill(directory, first, first + span, segment);
  }
}
