package dev.trimaran.events.node.model;

/** A command was not written, because a member may run a release that cannot use its events. */
public final class OlderMemberException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OlderMemberException(int version) {
    super("not every member has confirmed that it reads commands of version " + version);
  }
}
