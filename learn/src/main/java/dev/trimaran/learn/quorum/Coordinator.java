package dev.trimaran.learn.quorum;

import java.util.Optional;

/**
 * Serves a client's requests from three replicas. There are several coordinators, and none knows of
 * the others. The class has a public constructor that takes {@link Replicas}.
 */
public interface Coordinator {

  /** Writes to all replicas of the key; returns whether at least two have confirmed it. */
  boolean put(String key, Versioned value);

  /**
   * Asks all replicas of the key, and returns the newest value; empty when fewer than two answer.
   * Before it returns a value, it writes it to each replica that answered with an older one.
   */
  Optional<Versioned> get(String key);

  /** Called from time to time: delivers the writes that replicas have missed, where it can. */
  void handOff();
}
