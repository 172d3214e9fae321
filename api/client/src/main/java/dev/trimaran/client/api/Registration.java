package dev.trimaran.client.api;

/** A map entry that is bound to the client's session. */
public interface Registration extends AutoCloseable {
  /** Adds a listener that runs each time the entry is lost together with its session. */
  void onLost(Runnable listener);

  /**
   * Removes the entry, unless somebody has overwritten it. If the cluster is unreachable, the
   * removal continues in the background.
   */
  @Override
  void close();
}
