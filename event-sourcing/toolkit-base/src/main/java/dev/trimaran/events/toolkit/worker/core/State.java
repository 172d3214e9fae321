package dev.trimaran.events.toolkit.worker.core;

/**
 * The state of one instance of a worker.
 *
 * <pre>
 *                 claim (1)              handover, failure, close (2)
 *   StandingBy --------------&gt; Holding ------------------------------&gt; Draining
 *     |    ^                                                            |   |
 *     |    +---------------------- drained (3) -------------------------+   |
 *     | close                                                               |
 *     v                       drained while closing (3)                     |
 *   Releasing &lt;-------------------------------------------------------------+
 *     | (4)
 *     v
 *   Closed &lt;---- from any state (5)
 * </pre>
 *
 * <ol>
 *   <li>Calls start only in {@link Holding}, and only while the last renewal is recent.
 *   <li>A holder that drains starts no call. It keeps renewing its lease, so that no other instance
 *       repeats a running call. An abandoned lease is never written again.
 *   <li>When the calls have returned or the close timeout has passed, one write saves the
 *       checkpoint and passes the lease on.
 *   <li>Even a standby releases the lease, because a handover or a claim without a reply may have
 *       made it the owner.
 *   <li>A forced close writes nothing. Neither does a close whose last write fails or hangs.
 * </ol>
 */
sealed interface State {

  record StandingBy() implements State {}

  record Holding(Tenure tenure, Renewals renewals) implements State {}

  /**
   * The end of a tenure.
   *
   * @param untilMs when the calls that are still running are interrupted
   * @param closes whether the instance closes afterward, instead of standing by
   */
  record Draining(Holding held, LeaseAction action, long untilMs, boolean closes)
      implements State {}

  record Releasing() implements State {}

  record Closed() implements State {}
}
