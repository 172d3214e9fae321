package dev.trimaran.events.node.model;

/**
 * Thrown when a command is not written because a cluster member may be running an older release
 * that does not understand the command's events.
 */
public final class OlderMemberException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OlderMemberException(int version) {
    super("not every member has confirmed that it reads commands of version " + version);
  }
}
