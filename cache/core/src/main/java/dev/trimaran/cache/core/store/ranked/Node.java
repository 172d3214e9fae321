package dev.trimaran.cache.core.store.ranked;

import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** A node of the B+ tree of a sorted set. Each element of the tree is a score and a member. */
abstract sealed class Node permits Leaf, Inner {

  final TreeBytes treeBytes;

  Node(TreeBytes treeBytes) {
    this.treeBytes = treeBytes;
  }

  /** Computes the memory used by this node and its children, in bytes. */
  abstract long bytes();

  /**
   * Copies this subtree. Each leaf shares its elements with its copy until either is modified.
   *
   * @param previous the last leaf that has been copied so far, to which the new leaves are linked
   */
  abstract Node copy(TreeBytes bytes, @Nullable Leaf previous);

  /** Returns the number of elements in this subtree. */
  abstract int size();

  /** Inserts an element that is not present yet. Returns whether it became the last element. */
  abstract boolean insert(double score, View member);

  /**
   * Removes the element with the score and member of {@code bound}. Returns whether the element was
   * present.
   */
  abstract boolean remove(Bound bound);

  /** Returns the number of elements before a bound. */
  abstract int countBefore(Bound bound);

  /** Returns whether this node must be split. */
  abstract boolean isFull();

  /** Returns whether this node can be merged with an adjacent sibling. */
  abstract boolean canMergeWith(Node sibling);

  /**
   * Moves the second half of this node's contents to a new sibling, and returns that sibling.
   *
   * @param atEnd true if the most recent insertion was at the end of the node, which suggests
   *     insertions in ascending order. In that case, only the last element or child is moved, so
   *     that this node stays full.
   */
  abstract Node split(boolean atEnd);

  /** Moves all elements of the next sibling into this node. The sibling must then be discarded. */
  abstract void absorb(Node next);

  /** Removes this node from the memory accounting after it has been emptied or merged. */
  abstract void release();

  /** Returns the leaf that contains the first element. */
  abstract Leaf firstLeaf();

  /** Returns the leaf that contains the last element. */
  abstract Leaf lastLeaf();
}
