package dev.trimaran.cache.core.commands.lease;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;

/**
 * The options of {@code GETLEASE}. That command returns a key's value, or grants one client a
 * lease: the exclusive right to load the value.
 *
 * @param waits whether the client waits for the value if the key is missing and another client
 *     holds the lease
 * @param untilMs the end of the wait in milliseconds since the Unix epoch, or 0 to wait
 *     indefinitely
 * @param earlyMs how long loading the value is expected to take, in milliseconds, or 0 to disable
 *     early refresh. With early refresh, a client may be granted the lease before the value is
 *     stale. The probability rises as the value gets closer to becoming stale.
 */
record GetLeaseOptions(boolean waits, long untilMs, long earlyMs) {

  private static final Word WAIT = Word.of("WAIT");
  private static final Word EARLY = Word.of("EARLY");
  private static final CommandException NEGATIVE = new CommandException("ERR timeout is negative");

  static GetLeaseOptions read(Call call, int first) {
    boolean waits = false;
    long untilMs = 0;
    long earlyMs = 0;
    for (int i = first; i < call.count(); i += 2) {
      if (i + 1 == call.count()) {
        throw CommandErrors.SYNTAX;
      }
      if (call.arguments().is(i, WAIT)) {
        waits = true;
        long ms = nonNegative(call, i + 1);
        untilMs = ms == 0 || ms > Long.MAX_VALUE - call.now() ? 0 : call.now() + ms;
      } else if (call.arguments().is(i, EARLY)) {
        earlyMs = nonNegative(call, i + 1);
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    return new GetLeaseOptions(waits, untilMs, earlyMs);
  }

  private static long nonNegative(Call call, int argument) {
    long ms = call.integer(argument);
    if (ms < 0) {
      throw NEGATIVE;
    }
    return ms;
  }

  /**
   * Decides at random whether this client should refresh the value before {@code endMs}, the time
   * at which the value becomes stale or expires. The probability rises as {@code endMs} approaches,
   * and is higher for values that take longer to load. The algorithm is XFetch with a beta of 1
   * (Vattani, Chierichetti and Lowenstein, "Optimal probabilistic cache stampede prevention", VLDB
   * 2015).
   */
  boolean shouldRefreshEarly(Call call, long endMs) {
    if (earlyMs == 0) {
      return false;
    }
    double uniform = 1 - call.randomness().nextDouble(); // Uniform in (0, 1].
    return call.now() - earlyMs * Math.log(uniform) >= endMs;
  }
}
