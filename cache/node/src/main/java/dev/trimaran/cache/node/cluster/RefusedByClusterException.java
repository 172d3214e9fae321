package dev.trimaran.cache.node.cluster;

import java.io.IOException;

/**
 * Signals that a node has stopped because it cannot join its cluster. The message says what to do.
 */
public final class RefusedByClusterException extends IOException {

  private static final long serialVersionUID = 1;

  public RefusedByClusterException(String message) {
    super(message);
  }
}
