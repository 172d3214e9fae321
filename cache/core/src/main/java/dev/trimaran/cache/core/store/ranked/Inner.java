package dev.trimaran.cache.core.store.ranked;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An inner node of the B+ tree of a sorted set. For each child, the node stores the number of
 * elements in that child and a lower bound for those elements. The lower bound is a copy of the
 * child's first element (score and member), taken when the child was created. The lower bound of
 * the first child is never used.
 */
final class Inner extends Node {

  private static final int MAX_CHILDREN = 64;
  private static final int MERGE_THRESHOLD = 32;
  private static final int CAPACITY = MAX_CHILDREN + 1;
  private static final int SHALLOW_BYTES =
      Bytes.OBJECT_HEADER + 24 + 4 * Bytes.ARRAY_HEADER + CAPACITY * (4 + 8 + 4 + 4);
  private static final byte[] NONE = new byte[0];

  private final Node[] children = new Node[CAPACITY];
  private final double[] lowScores = new double[CAPACITY];
  private final byte[][] lowMembers = new byte[CAPACITY][];
  private final int[] sizes = new int[CAPACITY];
  private int count;
  private int size;

  private Inner(TreeBytes treeBytes) {
    super(treeBytes);
    treeBytes.bytes += SHALLOW_BYTES;
  }

  /** Creates a new root above the two halves of a split node. */
  Inner(TreeBytes treeBytes, Node left, Node right) {
    this(treeBytes);
    add(0, left);
    add(1, right);
  }

  @Override
  Inner copy(TreeBytes bytes, @Nullable Leaf previous) {
    Inner copy = new Inner(bytes);
    copy.appendFrom(this, 0, count);
    for (int i = 0; i < count; i++) {
      copy.children[i] =
          children[i].copy(bytes, i == 0 ? previous : copy.children[i - 1].lastLeaf());
    }
    return copy;
  }

  int children() {
    return count;
  }

  Node child(int index) {
    return children[index];
  }

  /** Returns the number of elements in the child with the given index. */
  int sizeOf(int index) {
    return sizes[index];
  }

  @Override
  long bytes() {
    long bytes = SHALLOW_BYTES;
    for (int i = 0; i < count; i++) {
      bytes += Bytes.ARRAY_HEADER + Bytes.padded(lowMembers[i].length) + children[i].bytes();
    }
    return bytes;
  }

  @Override
  int size() {
    return size;
  }

  @Override
  boolean insert(double score, View member) {
    int index = count - 1;
    int low = 0;
    while (low < index) {
      int middle = (low + index + 1) >>> 1;
      if (isAtOrAfter(score, member, middle)) {
        low = middle;
      } else {
        index = middle - 1;
      }
    }
    Node child = children[index];
    boolean last = index == count - 1;
    boolean atEnd = child.insert(score, member);
    sizes[index]++;
    size++;
    if (child.isFull()) {
      Node right = child.split(atEnd);
      sizes[index] = child.size();
      size -= right.size();
      add(index + 1, right);
    }
    return atEnd && last;
  }

  private boolean isAtOrAfter(double score, View member, int index) {
    if (score != lowScores[index]) {
      return score > lowScores[index];
    }
    return Bytes.compare(member, new View().of(lowMembers[index])) >= 0;
  }

  @Override
  boolean remove(Bound bound) {
    int index = childOf(bound);
    Node child = children[index];
    if (!child.remove(bound)) {
      // The element was not in this child. It may be equal to the next child's lower bound, in
      // which case it is the first element of the next child.
      if (index + 1 == count || !children[index + 1].remove(bound)) {
        return false;
      }
      index++;
      child = children[index];
    }
    sizes[index]--;
    size--;
    if (child.size() == 0) {
      child.release();
      drop(index);
    } else if (index + 1 < count && child.canMergeWith(children[index + 1])) {
      mergeWithNext(index);
    } else if (index > 0 && child.canMergeWith(children[index - 1])) {
      mergeWithNext(index - 1);
    }
    return true;
  }

  @Override
  int countBefore(Bound bound) {
    int index = childOf(bound);
    int before = 0;
    for (int i = 0; i < index; i++) {
      before += sizes[i];
    }
    return before + children[index].countBefore(bound);
  }

  /**
   * Returns the index of the last child that may contain elements before the bound. Returns 0 if
   * there is no such child.
   */
  private int childOf(Bound bound) {
    int low = 0;
    int high = count - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (isBefore(middle, bound)) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /**
   * Returns whether a child's lower bound precedes {@code bound}. The members are compared only if
   * comparing the scores does not settle the order.
   */
  private boolean isBefore(int index, Bound bound) {
    double low = lowScores[index];
    return bound.hasScore() && low != bound.score()
        ? low < bound.score()
        : bound.isAfter(low, new View().of(lowMembers[index]));
  }

  @Override
  boolean isFull() {
    return count > MAX_CHILDREN;
  }

  @Override
  boolean canMergeWith(Node sibling) {
    return sibling instanceof Inner inner && count + inner.count <= MERGE_THRESHOLD;
  }

  @Override
  Inner split(boolean atEnd) {
    Inner sibling = new Inner(treeBytes);
    int kept = atEnd ? count - 1 : count / 2;
    sibling.appendFrom(this, kept, count);
    for (int i = kept; i < count; i++) {
      size -= sizes[i];
    }
    clear(kept, count);
    count = kept;
    return sibling;
  }

  @Override
  void absorb(Node next) {
    Checks.that(next instanceof Inner, "nodes at the same height must have the same type");
    if (next instanceof Inner inner) {
      int first = count;
      appendFrom(inner, 0, inner.count);
      setLow(first);
    }
  }

  private void appendFrom(Inner from, int first, int end) {
    int moved = end - first;
    System.arraycopy(from.children, first, children, count, moved);
    System.arraycopy(from.lowScores, first, lowScores, count, moved);
    System.arraycopy(from.lowMembers, first, lowMembers, count, moved);
    System.arraycopy(from.sizes, first, sizes, count, moved);
    for (int i = count; i < count + moved; i++) {
      size += sizes[i];
    }
    count += moved;
  }

  @Override
  void release() {
    treeBytes.bytes -= SHALLOW_BYTES;
  }

  /** Removes and returns this node's only child. The caller replaces this node with the child. */
  Node removeOnlyChild() {
    Node child = children[0];
    drop(0);
    release();
    return child;
  }

  @Override
  Leaf firstLeaf() {
    return children[0].firstLeaf();
  }

  @Override
  Leaf lastLeaf() {
    return children[count - 1].lastLeaf();
  }

  private void add(int index, Node child) {
    int moved = count - index;
    System.arraycopy(children, index, children, index + 1, moved);
    System.arraycopy(lowScores, index, lowScores, index + 1, moved);
    System.arraycopy(lowMembers, index, lowMembers, index + 1, moved);
    System.arraycopy(sizes, index, sizes, index + 1, moved);
    children[index] = child;
    lowMembers[index] = NONE;
    treeBytes.bytes += Bytes.ARRAY_HEADER;
    setLow(index);
    sizes[index] = child.size();
    size += child.size();
    count++;
  }

  /** Sets a child's lower bound to its first element. */
  private void setLow(int index) {
    Leaf first = children[index].firstLeaf();
    treeBytes.bytes -= Bytes.padded(lowMembers[index].length);
    lowScores[index] = first.score(0);
    lowMembers[index] = first.members().view(0, new View()).copy();
    treeBytes.bytes += Bytes.padded(lowMembers[index].length);
  }

  private void mergeWithNext(int index) {
    Node right = children[index + 1];
    children[index].absorb(right);
    sizes[index] += sizes[index + 1];
    right.release();
    drop(index + 1);
  }

  private void drop(int index) {
    treeBytes.bytes -= Bytes.ARRAY_HEADER + Bytes.padded(lowMembers[index].length);
    int moved = count - index - 1;
    System.arraycopy(children, index + 1, children, index, moved);
    System.arraycopy(lowScores, index + 1, lowScores, index, moved);
    System.arraycopy(lowMembers, index + 1, lowMembers, index, moved);
    System.arraycopy(sizes, index + 1, sizes, index, moved);
    count--;
    clear(count, count + 1);
  }

  /** Clears the slots of removed children. */
  private void clear(int from, int end) {
    Arrays.fill(children, from, end, children[0]);
    Arrays.fill(lowMembers, from, end, NONE);
  }
}
