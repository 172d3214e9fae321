package dev.trimaran.base.connection;

/**
 * Decides when a silent connection gets a ping, and when a spare connection is tried. Time is
 * counted in ticks, so that a pause of the client does not count as silence of the node.
 */
final class Silence {
  private static final int MIN_WAIT_TICKS = 3;

  /** Also the time that a new connection has for its handshakes. */
  private static final int MAX_WAIT_TICKS = 12;

  enum Step {
    WAIT,
    PING,
    TRY_SPARE
  }

  private long ticks;

  /** The tick of the unanswered ping, or 0. */
  private long pingTick;

  private long spareTick;

  /** Follows the last ping's latency, so that a slow node does not get a spare for every ping. */
  private int waitTicks = MAX_WAIT_TICKS;

  /** Records that input has arrived. */
  void end() {
    long latency = pingTick == 0 ? 0 : ticks - pingTick;
    waitTicks = Math.clamp(2 * latency, MIN_WAIT_TICKS, MAX_WAIT_TICKS);
    ticks = 0;
    pingTick = 0;
  }

  /**
   * Records a tick without input.
   *
   * @param pingAfter the number of silent ticks after which a ping is due
   * @param uploadTicks how long a ping may be queued behind requests
   */
  Step tick(long pingAfter, long uploadTicks) {
    ticks++;
    if (pingTick == 0 && ticks >= pingAfter) {
      pingTick = ticks;
      spareTick = ticks + waitTicks + uploadTicks;
      return Step.PING;
    }
    if (pingTick > 0 && ticks >= spareTick) {
      spareTick = ticks + MAX_WAIT_TICKS;
      return Step.TRY_SPARE;
    }
    return Step.WAIT;
  }
}
