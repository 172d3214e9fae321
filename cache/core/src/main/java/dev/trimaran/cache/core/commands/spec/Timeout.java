package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.Numbers;

/**
 * Parses the timeout argument of blocking commands, given in fractional seconds or in milliseconds.
 * A timeout of 0 waits indefinitely.
 */
public final class Timeout {

  private static final CommandException NOT_A_FLOAT =
      new CommandException("ERR timeout is not a float or out of range");
  private static final CommandException NOT_AN_INTEGER =
      new CommandException("ERR timeout is not an integer or out of range");
  private static final CommandException OUT_OF_RANGE =
      new CommandException("ERR timeout is out of range");
  private static final CommandException NEGATIVE = new CommandException("ERR timeout is negative");

  private Timeout() {}

  /**
   * Parses argument {@code index} as a timeout in seconds, and returns the deadline in milliseconds
   * since the Unix epoch. Returns 0, meaning no deadline, if the timeout is 0.
   */
  public static long deadlineMs(Call call, int index) {
    Arguments arguments = call.arguments();
    Double seconds =
        Numbers.parseDouble(arguments.array(), arguments.offset(index), arguments.length(index));
    if (seconds == null) {
      throw NOT_A_FLOAT;
    }
    double ms = Math.ceil(seconds * 1000);
    if (ms < 0) {
      throw NEGATIVE;
    }
    if (ms > Long.MAX_VALUE || (long) ms > Long.MAX_VALUE - call.now()) {
      throw OUT_OF_RANGE;
    }
    return ms == 0 ? 0 : call.now() + (long) ms;
  }

  /**
   * Parses argument {@code index} as a timeout in milliseconds, and returns the deadline in
   * milliseconds since the Unix epoch. Returns 0, meaning no deadline, if the timeout is 0.
   */
  public static long deadlineOfMilliseconds(Call call, int index) {
    long ms = call.integer(index, NOT_AN_INTEGER);
    if (ms < 0) {
      throw NEGATIVE;
    }
    if (ms > Long.MAX_VALUE - call.now()) {
      throw OUT_OF_RANGE;
    }
    return ms == 0 ? 0 : call.now() + ms;
  }

  /**
   * Moves a deadline by {@code ms} without an overflow. The result is never 0, which means none.
   */
  public static long shifted(long deadlineMs, long ms) {
    return Math.max(1, deadlineMs + Math.min(ms, Long.MAX_VALUE - deadlineMs));
  }
}
