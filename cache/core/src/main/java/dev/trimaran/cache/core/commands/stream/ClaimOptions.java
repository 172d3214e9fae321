package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;

/**
 * The options of {@code XCLAIM}.
 *
 * <p>{@code DELIVEREDAT} is an option that Trimaran adds for use in the append-only log. Like
 * {@code TIME}, it sets the delivery time. However, {@code TIME} replaces a time in the future with
 * the current time, whereas {@code DELIVEREDAT} keeps it. The difference matters when the log is
 * replayed, because the clock may then be behind the original delivery time.
 *
 * @param deliveries the new delivery count, or a negative value if none is given
 * @param force whether to claim an entry even if it is not pending (delivered but unacknowledged)
 * @param lastId the group's new last delivered ID; ignored if it is not higher than the current one
 */
record ClaimOptions(
    long deliveredMs, long deliveries, boolean force, boolean idsOnly, StreamId lastId) {

  static final Word JUSTID = Word.of("JUSTID");
  private static final Word FORCE = Word.of("FORCE");
  private static final Word IDLE = Word.of("IDLE");
  private static final Word TIME = Word.of("TIME");
  private static final Word DELIVEREDAT = Word.of("DELIVEREDAT");
  private static final Word RETRYCOUNT = Word.of("RETRYCOUNT");
  private static final Word LASTID = Word.of("LASTID");

  private static final CommandException BAD_IDLE = invalid(IDLE);
  private static final CommandException BAD_TIME = invalid(TIME);
  private static final CommandException BAD_DELIVEREDAT = invalid(DELIVEREDAT);
  private static final CommandException BAD_RETRYCOUNT = invalid(RETRYCOUNT);

  static ClaimOptions read(Call call, int first) {
    Arguments args = call.arguments();
    long deliveredMs = call.now();
    long deliveries = -1;
    boolean force = false;
    boolean idsOnly = false;
    StreamId lastId = StreamId.MIN;
    for (int i = first; i < call.count(); i++) {
      boolean hasValue = i + 1 < call.count();
      if (args.is(i, FORCE)) {
        force = true;
      } else if (args.is(i, JUSTID)) {
        idsOnly = true;
      } else if (hasValue && args.is(i, IDLE)) {
        deliveredMs = pastOrNow(call.now() - call.integer(++i, BAD_IDLE), call);
      } else if (hasValue && args.is(i, TIME)) {
        deliveredMs = pastOrNow(call.integer(++i, BAD_TIME), call);
      } else if (hasValue && args.is(i, DELIVEREDAT)) {
        deliveredMs = call.integer(++i, BAD_DELIVEREDAT);
        if (deliveredMs < 0) {
          throw BAD_DELIVEREDAT;
        }
      } else if (hasValue && args.is(i, RETRYCOUNT)) {
        deliveries = call.integer(++i, BAD_RETRYCOUNT);
      } else if (hasValue && args.is(i, LASTID)) {
        lastId = IdArguments.id(call, ++i);
      } else {
        throw new CommandException(
            "ERR Unrecognized XCLAIM option '" + Streams.quotable(call, i) + "'");
      }
    }
    return new ClaimOptions(deliveredMs, deliveries, force, idsOnly, lastId);
  }

  /** Returns whether the options that start at {@code first} begin with {@code DELIVEREDAT}. */
  static boolean startWithExactTime(Call call, int first) {
    return first < call.count() && call.arguments().is(first, DELIVEREDAT);
  }

  private static long pastOrNow(long ms, Call call) {
    return ms < 0 || ms > call.now() ? call.now() : ms;
  }

  private static CommandException invalid(Word option) {
    return new CommandException("ERR Invalid " + option + " option argument for XCLAIM");
  }
}
