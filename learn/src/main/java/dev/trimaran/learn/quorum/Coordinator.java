package dev.trimaran.learn.quorum;

import java.util.Optional;

/**
 * Serves client requests by contacting the three replicas of a key. Several coordinators run at the
 * same time and do not communicate with each other. Your class needs a public constructor that
 * takes a {@link Replicas} object.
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
   * Resends writes that a replica missed while it was unreachable (hinted handoff). Called
   * periodically.
   */
  void handOff();
}
