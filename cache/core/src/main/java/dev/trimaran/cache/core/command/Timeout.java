package dev.trimaran.cache.core.command;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.text.Numbers;

/** The argument of commands that wait: seconds with a fraction, or milliseconds; 0 is none. */
public final class Timeout {

  private static final CommandException NOT_A_FLOAT =
      new CommandException("ERR timeout is not a float or out of range");
  private static final CommandException NOT_AN_INTEGER =
      new CommandException("ERR timeout is not an integer or out of range");
  private static final CommandException OUT_OF_RANGE =
      new CommandException("ERR timeout is out of range");
  private static final CommandException NEGATIVE = new CommandException("ERR timeout is negative");

  private Timeout() {}

  /** The end of a timeout in milliseconds since the epoch; 0 for none. */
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

  /** The same for a timeout in whole milliseconds. */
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
}
