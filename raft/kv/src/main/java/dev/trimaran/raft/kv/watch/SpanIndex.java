package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.kv.mvcc.KeySpan;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the watches whose range contains a key. The index is an interval tree, implemented as a
 * treap ordered by range start. Each node stores the largest range end in its subtree, so a search
 * can skip subtrees that end before the key.
 */
final class SpanIndex {

  private static final class Node {
    final byte[] start;
    final byte[] end;
    final int priority;
    final Set<Watcher> watches = new LinkedHashSet<>(2);
    byte[] maxEnd;
    @Nullable Node left;
    @Nullable Node right;

    Node(KeySpan span) {
      this.start = span.key();
      this.end = Objects.requireNonNull(span.end());
      this.maxEnd = end;
      this.priority = (Arrays.hashCode(start) * 31 + Arrays.hashCode(end)) * 0x9E3779B9;
    }

    void updateMaxEnd() {
      byte[] furthest = end;
      furthest = left == null ? furthest : laterEnd(furthest, left.maxEnd);
      maxEnd = right == null ? furthest : laterEnd(furthest, right.maxEnd);
    }
  }

  private @Nullable Node root;

  void add(Watcher watch) {
    root = insert(root, new Node(watch.spec.span()), watch);
  }

  void remove(Watcher watch) {
    root = delete(root, new Node(watch.spec.span()), watch);
  }

  void covering(byte[] key, Consumer<Watcher> consumer) {
    visit(root, key, consumer);
  }

  private static void visit(@Nullable Node node, byte[] key, Consumer<Watcher> consumer) {
    if (node == null || !endsAfter(node.maxEnd, key)) {
      return;
    }
    visit(node.left, key, consumer);
    if (Arrays.compareUnsigned(node.start, key) <= 0) {
      if (endsAfter(node.end, key)) {
        node.watches.forEach(consumer);
      }
      visit(node.right, key, consumer);
    }
  }

  private static boolean endsAfter(byte[] end, byte[] key) {
    return end.length == 0 || Arrays.compareUnsigned(key, end) < 0;
  }

  private static byte[] laterEnd(byte[] a, byte[] b) {
    return a.length == 0 || (b.length != 0 && Arrays.compareUnsigned(a, b) >= 0) ? a : b;
  }

  private static int order(Node a, Node b) {
    int byStart = Arrays.compareUnsigned(a.start, b.start);
    return byStart != 0 ? byStart : Arrays.compareUnsigned(a.end, b.end);
  }

  private static Node insert(@Nullable Node at, Node target, Watcher watch) {
    if (at == null) {
      target.watches.add(watch);
      return target;
    }
    int order = order(target, at);
    Node top = at;
    if (order == 0) {
      at.watches.add(watch);
    } else if (order < 0) {
      Node left = insert(at.left, target, watch);
      at.left = left;
      top = left.priority > at.priority ? rotateRight(at, left) : at;
    } else {
      Node right = insert(at.right, target, watch);
      at.right = right;
      top = right.priority > at.priority ? rotateLeft(at, right) : at;
    }
    top.updateMaxEnd();
    return top;
  }

  private static @Nullable Node delete(@Nullable Node at, Node target, Watcher watch) {
    if (at == null) {
      return null;
    }
    int order = order(target, at);
    if (order == 0) {
      at.watches.remove(watch);
      if (at.watches.isEmpty()) {
        return merge(at.left, at.right);
      }
    } else if (order < 0) {
      at.left = delete(at.left, target, watch);
    } else {
      at.right = delete(at.right, target, watch);
    }
    at.updateMaxEnd();
    return at;
  }

  private static @Nullable Node merge(@Nullable Node low, @Nullable Node high) {
    if (low == null || high == null) {
      return low == null ? high : low;
    }
    Node top;
    if (low.priority > high.priority) {
      low.right = merge(low.right, high);
      top = low;
    } else {
      high.left = merge(low, high.left);
      top = high;
    }
    top.updateMaxEnd();
    return top;
  }

  private static Node rotateRight(Node at, Node left) {
    at.left = left.right;
    left.right = at;
    at.updateMaxEnd();
    return left;
  }

  private static Node rotateLeft(Node at, Node right) {
    at.right = right.left;
    right.left = at;
    at.updateMaxEnd();
    return right;
  }
}
