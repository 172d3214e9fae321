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
public final class NodeSelector {

  private final Supplier<List<String>> discovery;
  private List<String> candidates = new ArrayList<>();

  /** {@code 0 <= index <= candidates.size()}, with equality once all candidates have failed. */
  private int index;

  public NodeSelector(Supplier<List<String>> discovery) {
    this.discovery = discovery;
  }

  /** Returns the node to use, or empty if the discovery finds none. */
  public synchronized Optional<String> current() {
    if (index == candidates.size()) {
      candidates = new ArrayList<>(discovery.get());
      index = 0;
    }
    return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(index));
  }

  /** Moves on to the next candidate, unless a concurrent call has already done so. */
  public synchronized void markFailed(String node) {
    if (index < candidates.size() && candidates.get(index).equals(node)) {
      index++;
    }
  }

  /** Adds a candidate until the next discovery. */
  public synchronized void add(String node) {
    if (!candidates.contains(node)) {
      candidates.add(node);
    }
  }

  public synchronized int size() {
    return candidates.size();
  }
}
