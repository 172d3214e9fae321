package dev.trimaran.learn.quorum;

import java.util.List;
import java.util.Optional;

/** The storage nodes, as one coordinator reaches them. */
public interface Replicas {

  /** The three nodes that hold a key. */
  List<String> of(String key);

  /**
   * Sends a value. A node keeps the newer of it and the one it has.
   *
   * @return whether the node has confirmed it; without a confirmation it may have arrived or not
   */
  boolean write(String node, String key, Versioned value);

  /** A node's value, {@link Versioned#NONE} if it has none; empty when it does not answer. */
  Optional<Versioned> read(String node, String key);
}
