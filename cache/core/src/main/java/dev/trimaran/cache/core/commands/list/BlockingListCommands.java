package dev.trimaran.cache.core.commands.list;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Timeout;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.packed.View;

/**
 * The commands that pop from the first non-empty list among their keys, and can block if all of the
 * lists are empty.
 */
final class BlockingListCommands {

  private static final Word COUNT = Word.of("COUNT");

  private final ListEnds ends;

  BlockingListCommands(ListEnds ends) {
    this.ends = ends;
  }

  void pop(Call call, boolean left) {
    long deadline = Timeout.deadlineMs(call, call.count() - 1);
    for (int key = 1; key < call.count() - 1; key++) {
      ListValue list = Lists.find(call, key, Access.WRITE);
      if (list != null) {
        Lists.checkPop(call, list, left, 1);
        byte[] name = call.arguments().copy(key);
        call.reply().array(2);
        call.reply().bulk(name);
        Lists.reply(call, list.pop(left, new View()));
        Lists.reportChange(call, key, Lists.popEvent(left), list);
        call.journal(Arguments.of((left ? "LPOP" : "RPOP").getBytes(US_ASCII), name));
        return;
      }
    }
    blockOrReplyNil(call, deadline, true);
  }

  void move(Call call, boolean fromLeft, boolean toLeft) {
    long deadline = Timeout.deadlineMs(call, call.count() - 1);
    if (Lists.find(call, 1, Access.WRITE) == null) {
      blockOrReplyNil(call, deadline, false);
      return;
    }
    ends.move(call, fromLeft, toLeft);
    call.journal(
        Arguments.of(
            "LMOVE".getBytes(US_ASCII),
            call.arguments().copy(1),
            call.arguments().copy(2),
            (fromLeft ? "LEFT" : "RIGHT").getBytes(US_ASCII),
            (toLeft ? "LEFT" : "RIGHT").getBytes(US_ASCII)));
  }

  /**
   * Runs {@code LMPOP} or {@code BLMPOP}. {@code numkeys} is the index of the key count argument.
   */
  void popMany(Call call, int numkeys, boolean blocking) {
    long keys = Lists.integerAtLeast(call, numkeys, 1, CommandErrors.INVALID_NUMKEYS);
    if (numkeys + keys + 1 >= call.count()) {
      throw CommandErrors.SYNTAX;
    }
    int side = numkeys + (int) keys + 1;
    boolean left = Lists.left(call, side);
    long count = 1;
    if (side + 1 < call.count()) {
      if (side + 2 >= call.count() || !call.arguments().is(side + 1, COUNT)) {
        throw CommandErrors.SYNTAX;
      }
      count = Lists.integerAtLeast(call, side + 2, 1, CommandErrors.INVALID_COUNT);
      if (side + 3 < call.count()) {
        throw CommandErrors.SYNTAX;
      }
    }
    long deadline = blocking ? Timeout.deadlineMs(call, 1) : 0;
    for (int key = numkeys + 1; key < side; key++) {
      ListValue list = Lists.find(call, key, Access.WRITE);
      if (list != null) {
        byte[] name = call.arguments().copy(key);
        int popped = (int) Math.min(count, list.size());
        call.reply().array(2);
        call.reply().bulk(name);
        ends.popInto(call, key, list, left, count);
        call.journal(
            Arguments.of(
                (left ? "LPOP" : "RPOP").getBytes(US_ASCII),
                name,
                Integer.toString(popped).getBytes(US_ASCII)));
        return;
      }
    }
    if (blocking) {
      blockOrReplyNil(call, deadline, true);
    } else {
      call.reply().nilArray();
    }
  }

  private static void blockOrReplyNil(Call call, long deadline, boolean array) {
    if (call.mayBlock()) {
      call.block(deadline, timedOut -> timedOut.reply().nilArray());
    } else if (array) {
      call.reply().nilArray();
    } else {
      call.reply().nil();
    }
  }
}
