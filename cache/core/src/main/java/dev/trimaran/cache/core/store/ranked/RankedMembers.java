package dev.trimaran.cache.core.store.ranked;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.PackedTable;
import dev.trimaran.cache.core.store.packed.View;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A set of distinct members with scores, ordered by score and then by the members' bytes. Scores
 * must not be NaN. A member's rank is its position in this order, starting at 0. The members are
 * stored in a B+ tree. When they outgrow a single leaf, a hash table from member to score is
 * created as well.
 *
 * <p>Methods return members by pointing a {@link View} at the internal storage. Such a view is
 * valid until the set is next modified.
 */
public final class RankedMembers {

  /** Receives members and their scores. The view is valid until the call returns. */
  @FunctionalInterface
  public interface Visitor {
    void visit(View member, double score);
  }

  /** An insertion can copy a member into a larger leaf, a split leaf, its parent and the table. */
  public static final int COPIES_PER_INSERTION = 4;

  private static final int SHALLOW_BYTES = 6 * Bytes.OBJECT_HEADER + 64;
  private static final int[] NO_OFFSETS = new int[0];

  private final long seed;
  private final TreeBytes treeBytes = new TreeBytes();
  private final byte[] bits = new byte[Long.BYTES];
  private Node root = new Leaf(treeBytes);
  private @Nullable PackedTable table;

  /** The length of the longest member since the set was last empty. */
  private int maxMemberBytes;

  /**
   * Creates an empty set.
   *
   * @param seed the seed of the hash function; clients must not know the seed
   */
  public RankedMembers(long seed) {
    this.seed = seed;
  }

  /** Returns a copy that shares its leaves and segments until either set modifies them. */
  public RankedMembers copy() {
    RankedMembers copy = new RankedMembers(seed);
    copy.root = root.copy(copy.treeBytes, null);
    copy.treeBytes.bytes = treeBytes.bytes;
    copy.table = table == null ? null : table.copy();
    copy.maxMemberBytes = maxMemberBytes;
    return copy;
  }

  public int size() {
    return root.size();
  }

  /** Returns the memory used in bytes, including this object. */
  public long bytes() {
    return SHALLOW_BYTES + treeBytes.bytes + (table == null ? 0 : table.bytes());
  }

  /** Returns the running total of the memory used by the tree's nodes, for tests. */
  long treeBytes() {
    return treeBytes.bytes;
  }

  /** Recomputes the memory used by the tree's nodes from scratch, for tests. */
  long recountTree() {
    return root.bytes();
  }

  /** Returns the score of a member, or NaN if the member does not exist. */
  public double score(View member) {
    View value = new View();
    PackedTable large = table;
    if (large != null) {
      return large.find(member, value) ? readScore(value) : Double.NaN;
    }
    if (root instanceof Leaf leaf) {
      int index = leaf.find(member);
      return index < 0 ? Double.NaN : leaf.score(index);
    }
    return Double.NaN;
  }

  /** Prefetches the given members; see {@link PackedTable#prefetch}. */
  public int prefetch(Arguments members) {
    return table == null ? 0 : table.prefetch(members);
  }

  /** Sets the score of a member. Returns whether the member is new. */
  public boolean put(View member, double score) {
    return put(member, score(member), score);
  }

  /**
   * Sets the score of a member whose current score the caller already knows, which saves a lookup.
   * {@code oldScore} must be the result of {@link #score} for the member, which is NaN if the
   * member does not exist. Returns whether the member is new.
   */
  public boolean put(View member, double oldScore, double score) {
    Checks.that(!Double.isNaN(score), "a score must not be NaN");
    boolean isNew = Double.isNaN(oldScore);
    if (!isNew) {
      Checks.that(
          root.remove(new Bound().beforeElement(oldScore, member)), "a member must be in the tree");
      shrink();
    }
    insert(member, score);
    if (table != null) {
      table.put(member, writeScore(score));
    }
    return isNew;
  }

  /** Removes a member. Returns whether it existed. */
  public boolean remove(View member) {
    double score = score(member);
    if (Double.isNaN(score)) {
      return false;
    }
    Checks.that(
        root.remove(new Bound().beforeElement(score, member)), "a member must be in the tree");
    if (table != null) {
      table.remove(member);
    }
    shrink();
    return true;
  }

  /** Removes the member with the given rank, without copying it. */
  public void removeAt(int rank) {
    Node at = root;
    int index = rank;
    while (at instanceof Inner inner) {
      int child = 0;
      for (; index >= inner.sizeOf(child); child++) {
        index -= inner.sizeOf(child);
      }
      at = inner.child(child);
    }
    Leaf leaf = at.firstLeaf();
    View member = leaf.members().view(leaf.members().at(index), new View());
    if (table != null) {
      table.remove(member); // First, because the view points into the tree.
    }
    Checks.that(
        root.remove(new Bound().beforeElement(leaf.score(index), member)),
        "a member must be in the tree");
    shrink();
  }

  /** Returns an upper bound for the length of a member. */
  public int maxMemberBytes() {
    return maxMemberBytes;
  }

  /** Returns the memory that an insertion may need for copies of the existing members. */
  public long reallocationBytes() {
    return COPIES_PER_INSERTION * Math.min(Bytes.padded(maxMemberBytes), bytes());
  }

  private void insert(View member, double score) {
    maxMemberBytes = Math.max(size() == 0 ? 0 : maxMemberBytes, member.length());
    boolean atEnd = root.insert(score, member);
    if (root.isFull()) {
      Node right = root.split(atEnd);
      root = new Inner(treeBytes, root, right);
    }
    if (table == null && root instanceof Inner) {
      PackedTable created = new PackedTable(seed);
      forEach((each, memberScore) -> created.put(each, writeScore(memberScore)));
      table = created;
    }
  }

  private void shrink() {
    while (root instanceof Inner inner && inner.children() <= 1) {
      root = inner.children() == 1 ? inner.removeOnlyChild() : replaceWithLeaf(inner);
    }
    if (root instanceof Leaf) {
      table = null;
    }
  }

  private Node replaceWithLeaf(Inner inner) {
    inner.release();
    return new Leaf(treeBytes);
  }

  /**
   * Starts to fill this set, which must be empty. Until {@link Accumulator#finish} returns, only
   * the set's memory usage may be read.
   */
  public Accumulator accumulate() {
    Checks.that(size() == 0, "only an empty set can be filled by an accumulator");
    PackedTable scores = new PackedTable(seed);
    table = scores;
    return new Accumulator(scores);
  }

  /**
   * Combines scores in the hash table alone, so that each member enters the tree only once, with
   * its final score.
   */
  public final class Accumulator {
    private final PackedTable scores;
    private final View value = new View();

    private Accumulator(PackedTable scores) {
      this.scores = scores;
    }

    /** Adds a member, or combines its current score with {@code score}. */
    public void merge(View member, double score, DoubleBinaryOperator combine) {
      if (scores.find(member, value)) {
        overwriteScore(value, combine.applyAsDouble(readScore(value), score));
      } else {
        scores.put(member, writeScore(score));
      }
    }

    /**
     * Builds the tree. If {@code beforeInsertion} throws an exception, the set must be discarded.
     */
    public void finish(Consumer<View> beforeInsertion) {
      View member = new View();
      PackedTable.Cursor cursor = scores.cursor();
      while (cursor.next(member, value)) {
        beforeInsertion.accept(member);
        insert(member, readScore(value));
      }
      shrink();
    }
  }

  // Order.

  /**
   * Returns the number of members before a bound. The result is also the rank of the first member
   * after the bound.
   */
  public int countBefore(Bound position) {
    return root.countBefore(position);
  }

  /** Returns the rank of a member. {@code score} must be the member's current score. */
  public int rank(View member, double score) {
    return root.countBefore(new Bound().beforeElement(score, member));
  }

  /**
   * Returns a cursor that starts at the given rank and moves in ascending order. The set must not
   * be modified while the cursor is in use.
   */
  public Cursor ascending(int rank) {
    return new Cursor(rank, false);
  }

  /** Returns a cursor that starts at the given rank and moves in descending order. */
  public Cursor descending(int rank) {
    return new Cursor(rank, true);
  }

  /** Iterates over members in ascending or descending order. */
  public final class Cursor {
    private final boolean reverse;
    private @Nullable Leaf leaf;
    private int index;

    /** In ascending order, the offset of the member at {@link #index}. */
    private int offset;

    /** In descending order, the offsets of the members, because a leaf can only be read forward. */
    private int[] offsets = NO_OFFSETS;

    private double score;

    private Cursor(int rank, boolean reverse) {
      this.reverse = reverse;
      if (rank < 0 || rank >= size()) {
        return;
      }
      Node at = root;
      int remaining = rank;
      while (at instanceof Inner inner) {
        int child = 0;
        while (remaining >= inner.sizeOf(child)) {
          remaining -= inner.sizeOf(child);
          child++;
        }
        at = inner.child(child);
      }
      enter(at.firstLeaf(), remaining);
    }

    private void enter(@Nullable Leaf next, int first) {
      leaf = next;
      index = first;
      if (next == null) {
        return;
      }
      if (!reverse) {
        offset = next.members().at(first);
        return;
      }
      if (first >= offsets.length) {
        offsets = new int[first + 1];
      }
      for (int i = 1, at = 0; i <= first; i++) {
        at = next.members().next(at);
        offsets[i] = at;
      }
    }

    /** Points the view at the next member. Returns false at the end. */
    public boolean next(View member) {
      Leaf current = leaf;
      if (current == null) {
        return false;
      }
      score = current.score(index);
      current.members().view(reverse ? offsets[index] : offset, member);
      offset = member.offset() + member.length();
      index += reverse ? -1 : 1;
      if (index < 0) {
        enter(current.previous, current.previous == null ? 0 : current.previous.size() - 1);
      } else if (index == current.size()) {
        enter(current.next, 0);
      }
      return true;
    }

    /** Returns the score of the current member. */
    public double score() {
      return score;
    }
  }

  /** Visits all members in ascending order. */
  public void forEach(Visitor visitor) {
    Cursor cursor = ascending(0);
    View member = new View();
    while (cursor.next(member)) {
      visitor.visit(member, cursor.score());
    }
  }

  /**
   * Visits the next batch of members and returns the next cursor, as described in {@link
   * PackedTable#scan}. If the set fits in one leaf, one call visits all of its members.
   */
  public long scan(long cursor, long count, Visitor visitor) {
    PackedTable large = table;
    if (large != null) {
      return large.scan(
          cursor, count, (member, memberScore) -> visitor.visit(member, readScore(memberScore)));
    }
    forEach(visitor);
    return 0;
  }

  /**
   * Points the view at a uniformly random member and returns its score. The set must not be empty.
   */
  public double random(Randomness randomness, View member) {
    View value = new View();
    PackedTable large = table;
    if (large != null) {
      large.random(randomness, member, value);
      return readScore(value);
    }
    Cursor cursor = ascending(randomness.nextInt(size()));
    cursor.next(member);
    return cursor.score();
  }

  private View writeScore(double score) {
    LittleEndian.putLong(bits, 0, Double.doubleToRawLongBits(score));
    return new View().of(bits, 0, Long.BYTES);
  }

  private static double readScore(View view) {
    return Double.longBitsToDouble(LittleEndian.getLong(view.array(), view.offset()));
  }

  private static void overwriteScore(View value, double score) {
    LittleEndian.putLong(value.array(), value.offset(), Double.doubleToRawLongBits(score));
  }
}
