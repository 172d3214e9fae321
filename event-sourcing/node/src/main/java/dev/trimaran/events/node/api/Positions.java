package dev.trimaran.events.node.api;

/**
 * Converts between internal and client positions. Client positions are one higher, so that position
 * 0 precedes every event, as it does in KurrentDB. Some clients treat position 0 as "no event", and
 * many read everything by starting after 0.
 */
final class Positions {

  private Positions() {}

  /** Converts an internal position to a client position. -1 (no event) becomes 0. */
  static long toClient(long position) {
    return position + 1;
  }

  /**
   * Converts a client position to an internal position: -1 for the start, or {@link Long#MAX_VALUE}
   * for the end.
   */
  static long fromClient(long commit) {
    return commit < 0 ? Long.MAX_VALUE : commit - 1;
  }
}
