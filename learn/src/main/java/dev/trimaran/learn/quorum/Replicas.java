package dev.trimaran.learn.quorum;

import java.util.List;
import java.util.Optional;

/** The storage nodes, as seen from one coordinator. */
public interface Replicas {

  /** Returns the three nodes that store a key. */
  List<String> of(String key);

  /**
   * Sends a value to a node. The node stores the value only if it is newer than the node's current
   * value.
   *
   * @return whether the node acknowledged the write; an unacknowledged write may or may not have
   *     arrived
   */
  boolean write(String node, String key, Versioned value);

  /**
   * Returns the value that a node stores for a key. The result is {@link Versioned#NONE} if the
   * node has no value, and empty if the node does not respond.
   */
  Optional<Versioned> read(String node, String key);
}
