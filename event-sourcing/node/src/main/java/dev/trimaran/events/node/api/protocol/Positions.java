package dev.trimaran.events.node.api.protocol;

/**
 * Converts between internal log positions and the positions that clients see. Client positions are
 * one higher, so that position 0 precedes every event, as it does in KurrentDB. Clients rely on
 * this: some treat position 0 as "no event", and many read the whole log by asking for the events
 * after position 0.
 */
public final class Positions {

  private Positions() {}

  /** Converts an internal position to a client position. -1 (no event) becomes 0. */
  public static long toClient(long position) {
    return position + 1;
  }

  /**
   * Converts a client position to an internal position. The start of the log becomes -1, and the
   * end of the log becomes {@link Long#MAX_VALUE}.
   */
  public static long fromClient(long commit) {
    return commit < 0 ? Long.MAX_VALUE : commit - 1;
  }
}
