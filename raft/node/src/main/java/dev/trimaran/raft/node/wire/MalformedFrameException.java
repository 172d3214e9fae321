package dev.trimaran.raft.node.wire;

/** Thrown when a frame cannot be decoded. The receiver drops the frame. */
public final class MalformedFrameException extends Exception {

  private static final long serialVersionUID = 1L;

  public MalformedFrameException(String message) {
    super(message, null, false, false);
  }
}
