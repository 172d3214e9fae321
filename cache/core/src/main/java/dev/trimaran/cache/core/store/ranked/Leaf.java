package dev.trimaran.cache.core.store.ranked;

import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.PackedList;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A leaf of the B+ tree of a sorted set. The leaf stores its elements in sorted order in two
 * arrays: one for the scores and one for the members.
 */
final class Leaf extends Node {

  static final int MAX_ELEMENTS = 128;
  private static final int MAX_BYTES = 4096;
  private static final int MERGE_THRESHOLD = 64;
  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 24 + Bytes.ARRAY_HEADER;
  private static final double[] NONE = new double[0];

  private double[] scores = NONE;
  private PackedList members = new PackedList();
  @Nullable Leaf previous;
  @Nullable Leaf next;

  /** Whether a {@link #copy} may use the same {@code scores} and {@code members}. */
  private boolean isShared;

  Leaf(TreeBytes treeBytes) {
    super(treeBytes);
    treeBytes.bytes += bytes();
  }

  @Override
  Leaf copy(TreeBytes bytes, @Nullable Leaf before) {
    Leaf copy = new Leaf(bytes);
    copy.scores = scores;
    copy.members = members;
    copy.isShared = true;
    isShared = true;
    copy.previous = before;
    if (before != null) {
      before.next = copy;
    }
    return copy;
  }

  private void unshare() {
    if (isShared) {
      scores = scores.clone();
      members = members.copy();
      isShared = false;
    }
  }

  @Override
  long bytes() {
    return SHALLOW_BYTES + 8L * scores.length + members.bytes();
  }

  @Override
  int size() {
    return members.count();
  }

  double score(int index) {
    return scores[index];
  }

  PackedList members() {
    return members;
  }

  @Override
  boolean insert(double score, View member) {
    long before = bytes();
    unshare();
    int count = size();
    int index = countBefore(new Bound().beforeElement(score, member));
    if (count == scores.length) {
      scores = Arrays.copyOf(scores, count + count / 4 + 1);
    }
    System.arraycopy(scores, index, scores, index + 1, count - index);
    scores[index] = score;
    members.insert(members.at(index), member);
    treeBytes.bytes += bytes() - before;
    return index == count;
  }

  @Override
  boolean remove(Bound bound) {
    int count = size();
    int index = lowerBound(bound.score());
    int at = members.at(index);
    View member = new View();
    while (index < count && !bound.matches(scores[index], members.view(at, member))) {
      at = members.next(at);
      index++;
    }
    if (index == count) {
      return false;
    }
    long before = bytes();
    unshare();
    members.remove(at, 1);
    System.arraycopy(scores, index + 1, scores, index, count - index - 1);
    if (scores.length > 8 && count < scores.length / 4) {
      scores = Arrays.copyOf(scores, scores.length / 2);
    }
    treeBytes.bytes += bytes() - before;
    return true;
  }

  @Override
  int countBefore(Bound bound) {
    int count = size();
    if (bound.hasScore()) {
      int first = lowerBound(bound.score());
      int end = first;
      while (end < count && scores[end] == bound.score()) {
        end++;
      }
      return first == end ? first : searchTies(bound, first, end);
    }
    if (count > 0 && scores[0] == scores[count - 1]) {
      return searchTies(bound, 0, count);
    }
    // Members with different scores are not in lexicographic order. Like Redis, take the first
    // match.
    int index = 0;
    int at = 0;
    while (index < count && bound.isAfter(scores[index], members.view(at, new View()))) {
      at = members.next(at);
      index++;
    }
    return index;
  }

  /** Finds a bound by binary search in a range of elements that have the same score. */
  private int searchTies(Bound bound, int first, int end) {
    View member = new View();
    int low = first;
    int lowAt = members.at(first);
    int high = end;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int at = members.after(lowAt, middle - low);
      if (bound.isAfter(scores[middle], members.view(at, member))) {
        low = middle + 1;
        lowAt = members.next(at);
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the index of the first element whose score is at least {@code score}. */
  private int lowerBound(double score) {
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (scores[middle] < score) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * Finds a member by linear search. Returns its index, or -1 if the member is not in this leaf.
   */
  int find(View member) {
    int at = 0;
    for (int index = 0; index < size(); index++) {
      if (members.view(at, new View()).contentEquals(member)) {
        return index;
      }
      at = members.next(at);
    }
    return -1;
  }

  @Override
  boolean isFull() {
    return size() > MAX_ELEMENTS || size() > 1 && members.end() > MAX_BYTES;
  }

  @Override
  boolean canMergeWith(Node other) {
    // The first condition usually avoids a cache miss on the sibling.
    return size() <= MERGE_THRESHOLD
        && other instanceof Leaf leaf
        && size() + leaf.size() <= MERGE_THRESHOLD
        && (long) members.end() + leaf.members.end() <= MAX_BYTES / 2;
  }

  @Override
  Leaf split(boolean atEnd) {
    long before = bytes();
    int count = size();
    int kept = atEnd ? count - 1 : count / 2;
    Leaf sibling = new Leaf(treeBytes);
    sibling.appendFrom(this, kept, count);
    Leaf left = new Leaf(treeBytes);
    left.appendFrom(this, 0, kept);
    scores = left.scores;
    members = left.members;
    left.subtractBytes();
    treeBytes.bytes += bytes() - before;
    sibling.previous = this;
    sibling.next = next;
    if (next != null) {
      next.previous = sibling;
    }
    next = sibling;
    return sibling;
  }

  @Override
  void absorb(Node other) {
    if (other instanceof Leaf leaf) {
      appendFrom(leaf, 0, leaf.size());
    }
  }

  /** Appends a range of elements from another leaf. */
  private void appendFrom(Leaf from, int first, int end) {
    long before = bytes();
    unshare();
    int count = size();
    scores = Arrays.copyOf(scores, count + end - first);
    System.arraycopy(from.scores, first, scores, count, end - first);
    members.addAll(from.members, from.members.at(first), end - first);
    treeBytes.bytes += bytes() - before;
  }

  @Override
  void release() {
    subtractBytes();
    if (previous != null) {
      previous.next = next;
    }
    if (next != null) {
      next.previous = previous;
    }
  }

  private void subtractBytes() {
    treeBytes.bytes -= bytes();
  }

  @Override
  Leaf firstLeaf() {
    return this;
  }

  @Override
  Leaf lastLeaf() {
    return this;
  }
}
