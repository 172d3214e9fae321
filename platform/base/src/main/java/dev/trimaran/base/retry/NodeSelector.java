package dev.trimaran.base.retry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses the node that receives calls. A node is used until it fails, and is then replaced by the
 * next candidate. When all candidates have failed, they are discovered again. This class is
 * thread-safe.
 */
public final class NodeSelector<T> {

  private final Supplier<List<T>> discovery;
  private List<T> candidates = new ArrayList<>();

  /** {@code 0 <= index <= candidates.size()}, with equality once all candidates have failed. */
  private int index;

  /**
   * The candidate at {@code index}, or empty if not yet looked up. Calls read it without a lock.
   */
  private volatile Optional<T> current = Optional.empty();

  public NodeSelector(Supplier<List<T>> discovery) {
    this.discovery = discovery;
  }

  /** Returns the node to use, or empty if the discovery finds none. */
  public Optional<T> current() {
    Optional<T> known = current;
    return known.isPresent() ? known : select();
  }

  private synchronized Optional<T> select() {
    if (index == candidates.size()) {
      candidates = new ArrayList<>(discovery.get());
      index = 0;
    }
    current = candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(index));
    return current;
  }

  /** Moves on to the next candidate, unless a concurrent call has already done so. */
  public synchronized void markFailed(T node) {
    if (index < candidates.size() && candidates.get(index).equals(node)) {
      index++;
      current = Optional.empty();
    }
  }

  /**
   * Marks a node as failed and returns its successor. A call that follows the successors tries
   * every node, whatever concurrent calls do. The discovery must find at least one node.
   */
  public synchronized T nextAfter(T failed) {
    select().filter(failed::equals).ifPresent(this::markFailed);
    return candidates.get((candidates.indexOf(failed) + 1) % candidates.size());
  }

  /** Adds a candidate until the next discovery. */
  public synchronized void add(T node) {
    if (!candidates.contains(node)) {
      candidates.add(node);
    }
  }

  public synchronized int size() {
    return candidates.size();
  }
}
