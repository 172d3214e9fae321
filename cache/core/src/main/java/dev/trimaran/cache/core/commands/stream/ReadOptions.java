package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Timeout;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;

/**
 * The options of {@code XREAD} and {@code XREADGROUP}.
 *
 * @param count the maximum number of entries per stream, or 0 for all
 * @param deadlineMs the time at which a blocked request times out; 0 to wait indefinitely; {@link
 *     #NO_WAIT} if the request has no {@code BLOCK} option
 * @param groupAt the argument index of the group name, which is followed by the consumer name; 0
 *     for {@code XREAD}
 * @param firstKey the argument index of the first key; the IDs follow the keys
 * @param streams the number of keys
 */
record ReadOptions(
    long count, long deadlineMs, int groupAt, boolean noAck, int firstKey, int streams) {

  static final long NO_WAIT = -1;

  private static final Word BLOCK = Word.of("BLOCK");
  private static final Word COUNT = Word.of("COUNT");
  private static final Word STREAMS = Word.of("STREAMS");
  private static final Word GROUP = Word.of("GROUP");
  private static final Word NOACK = Word.of("NOACK");

  private static final CommandException UNBALANCED =
      new CommandException(
          "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be"
              + " specified.");
  private static final CommandException NO_GROUP =
      new CommandException("ERR Missing GROUP option for XREADGROUP");

  static ReadOptions read(Call call, boolean inGroup) {
    Arguments args = call.arguments();
    long count = 0;
    long deadlineMs = NO_WAIT;
    int groupAt = 0;
    boolean noAck = false;
    for (int i = 1; i < call.count(); i++) {
      int remaining = call.count() - 1 - i;
      if (remaining > 0 && args.is(i, BLOCK)) {
        rejectInScript(call);
        deadlineMs = Timeout.deadlineOfMilliseconds(call, ++i);
      } else if (remaining > 0 && args.is(i, COUNT)) {
        count = Math.max(0, call.integer(++i));
      } else if (remaining > 1 && args.is(i, GROUP)) {
        requireGroup(inGroup, GROUP);
        groupAt = i + 1;
        i += 2;
      } else if (args.is(i, NOACK)) {
        requireGroup(inGroup, NOACK);
        noAck = true;
      } else if (remaining == 0 || !args.is(i, STREAMS)) {
        break;
      } else if (remaining % 2 != 0) {
        throw UNBALANCED;
      } else if (inGroup && groupAt == 0) {
        throw NO_GROUP;
      } else {
        return new ReadOptions(count, deadlineMs, groupAt, noAck, i + 1, remaining / 2);
      }
    }
    throw CommandErrors.SYNTAX;
  }

  private static void rejectInScript(Call call) {
    if (call.session().inScript()) {
      throw new CommandException(
          "ERR %s command is not allowed with BLOCK option from scripts"
              .formatted(call.arguments().shortText(0)));
    }
  }

  private static void requireGroup(boolean inGroup, Word option) {
    if (!inGroup) {
      throw new CommandException(
          "ERR The %s option is only supported by XREADGROUP. You called XREAD instead."
              .formatted(option));
    }
  }

  boolean inGroup() {
    return groupAt > 0;
  }

  /** Returns the argument index of a stream's key. Streams are numbered from 0. */
  int key(int stream) {
    return firstKey + stream;
  }

  int id(int stream) {
    return firstKey + streams + stream;
  }
}
