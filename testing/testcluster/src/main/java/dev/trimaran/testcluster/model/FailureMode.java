package dev.trimaran.testcluster.model;

/** A way in which a single request can fail. */
public enum FailureMode {
  /**
   * The request is not executed. A Redis client receives an error reply, and a gRPC client receives
   * the status {@code UNAVAILABLE}.
   */
  REJECT("rejected"),
  /**
   * The request is executed, but its reply is lost. A Redis client's connection is closed, and a
   * gRPC client receives the status {@code UNAVAILABLE}, as it does when a connection breaks.
   */
  LOSE_REPLY("executed, reply lost"),
  /** The request is executed after a delay, even if the client has stopped waiting for it. */
  DELAY("delayed");

  private final String description;

  FailureMode(String description) {
    this.description = description;
  }

  /** Returns the words for this mode in reports, such as {@code executed, reply lost}. */
  public String description() {
    return description;
  }
}
