package dev.trimaran.learn.quorum;

import java.util.Optional;

/**
 * Serves client requests by contacting a key's three replicas. There are several coordinators, and
 * they do not know about each other. Your class needs a public constructor that takes a {@link
 * Replicas} object.
 */
public interface Coordinator {

  /**
   * Writes to all replicas of the key, and returns whether at least two of them acknowledged the
   * write.
   */
  boolean put(String key, Versioned value);

  /**
   * Reads from all replicas of the key and returns the newest value. Returns empty if fewer than
   * two replicas respond. Before returning a value, this method writes the value to each replica
   * that responded with an older value (read repair).
   */
  Optional<Versioned> get(String key);

  /**
   * Called periodically. Delivers missed writes to the replicas that are reachable again (hinted
   * handoff).
   */
  void handOff();
}
