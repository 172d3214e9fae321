package dev.trimaran.cache.node.cluster;

import java.io.IOException;

/** A node cannot be part of its cluster, and has stopped; the message has the remedy. */
public final class RefusedByClusterException extends IOException {

  private static final long serialVersionUID = 1;

  public RefusedByClusterException(String message) {
    super(message);
  }
}
