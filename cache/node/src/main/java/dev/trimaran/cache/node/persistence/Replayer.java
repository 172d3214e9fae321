package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.model.Arguments;

/** Replays stored requests. */
@FunctionalInterface
public interface Replayer {

  /**
   * Executes a stored request.
   *
   * @param timeMs the time of the original execution, in milliseconds since the epoch
   * @param request the request, which is valid only until this method returns
   */
  void replay(long timeMs, int database, Arguments request);
}
