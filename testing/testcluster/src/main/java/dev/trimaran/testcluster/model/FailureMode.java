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
  DELAY("delayed"),
  /**
   * The connection breaks before the request is executed. This mode also applies to {@code MULTI}
   * and to each command of a transaction. A gRPC client receives the status {@code UNAVAILABLE}.
   */
  DISCONNECT("not executed, connection lost"),
  /**
   * Like {@link #LOSE_REPLY}, but the system then executes no requests, on any node. Redis clients
   * receive no replies, and gRPC clients receive {@code UNAVAILABLE}. Handshakes still succeed, so
   * that a client's reconnection backoff does not prolong the outage.
   *
   * <p>The outage ends after its duration, at the next {@code withoutFaults}, when its fault is
   * removed, or with the test. The Redis connections that have sent requests meanwhile are then
   * closed.
   */
  OUTAGE("executed, then an outage"),
  /** Like {@link #OUTAGE}, but the outage begins before the request is executed. */
  OUTAGE_BEFORE("not executed, then an outage"),
  /**
   * Redis's error for a write to a replica. It applies to write commands and, outside transactions,
   * to {@code FCALL} and to scripts whose source names a write command. A script fails only if it
   * reaches a write.
   */
  READONLY("READONLY error"),
  /**
   * Redis's error while it loads its data after a start. It applies to all commands that use data.
   */
  LOADING("LOADING error"),
  /**
   * Redis's error at its memory limit. It applies like {@link #READONLY}, but only to writes that
   * can need memory, such as {@code SET} but not {@code DEL}. In a script, the first write in the
   * source decides.
   */
  OOM("OOM error"),
  /**
   * Redis's error for a script that is not cached. It applies to {@code EVALSHA} and {@code
   * EVALSHA_RO}.
   */
  NOSCRIPT("NOSCRIPT error");

  private final String description;

  FailureMode(String description) {
    this.description = description;
  }

  /** Returns the words for this mode in reports, such as {@code executed, reply lost}. */
  public String description() {
    return description;
  }
}
