package dev.trimaran.server.identity;

import java.io.IOException;

/**
 * Thrown when a server starts on the directory of a member that has been removed. The process then
 * exits with code 0, so that a supervisor does not treat the removal as a crash.
 */
public final class NodeRemovedException extends IOException {

  private static final long serialVersionUID = 1L;

  public NodeRemovedException() {
    super("this node has been removed from its cluster");
  }
}
