package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Timeout;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.nio.charset.StandardCharsets;

/**
 * The blocking and non-blocking commands that pop the members with the lowest or highest scores.
 */
final class SortedSetPops {

  /** The maximum size of a score and of the header of its pair in a reply. */
  private static final int SCORE_BYTES = 36;

  private static final Word MIN = Word.of("MIN");
  private static final Word MAX = Word.of("MAX");
  private static final Word COUNT = Word.of("COUNT");
  private static final byte[] ZPOPMIN = "ZPOPMIN".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ZPOPMAX = "ZPOPMAX".getBytes(StandardCharsets.US_ASCII);

  void popMin(Call call) {
    pop(call, false);
  }

  void popMax(Call call) {
    pop(call, true);
  }

  private void pop(Call call, boolean highest) {
    if (call.count() > 3) {
      throw CommandErrors.SYNTAX;
    }
    boolean counted = call.count() == 3;
    long count = counted ? call.integer(2, CommandErrors.OUT_OF_RANGE) : 1;
    if (count < 0) {
      throw CommandErrors.OUT_OF_RANGE;
    }
    long handle = call.find(1, Access.WRITE, ValueType.SORTED_SET);
    if (handle == Keyspace.ABSENT || count == 0) {
      call.reply().array(0);
      return;
    }
    SortedSetValue set = (SortedSetValue) call.keys().collection(handle);
    int taken = (int) Math.min(count, set.size());
    checkReply(call, set, highest, taken);
    boolean nested = counted && call.reply().resp3();
    call.reply().array(nested ? taken : 2 * taken);
    take(call, new Pop(1, highest, taken, nested), handle, set);
  }

  /**
   * The parameters of one pop operation.
   *
   * @param key the index of the argument that holds the key
   * @param highest whether to pop the highest scores rather than the lowest
   * @param members the number of members to pop
   * @param nested whether the reply wraps each member and its score in an array of their own
   */
  private record Pop(int key, boolean highest, int members, boolean nested) {}

  private static void checkReply(Call call, SortedSetValue set, boolean highest, int count) {
    RankedMembers members = set.members();
    if (!Call.isLarge(count * (Call.bulkBytes(members.maxMemberBytes()) + SCORE_BYTES))) {
      return;
    }
    RankedMembers.Cursor cursor = members.ascending(highest ? set.size() - count : 0);
    View member = new View();
    long bytes = 0;
    for (int i = 0; i < count && cursor.next(member); i++) {
      bytes += Call.bulkBytes(member.length()) + SCORE_BYTES;
    }
    call.checkReply(bytes);
  }

  private void take(Call call, Pop spec, long handle, SortedSetValue set) {
    Reply reply = call.reply();
    call.changed(KeyEvent.SORTED_SET, spec.highest ? "zpopmax" : "zpopmin", spec.key);
    View member = new View();
    for (int i = 0; i < spec.members; i++) {
      RankedMembers members = set.members();
      RankedMembers.Cursor cursor =
          spec.highest ? members.descending(members.size() - 1) : members.ascending(0);
      cursor.next(member);
      if (spec.nested) {
        reply.array(2);
      }
      reply.bulk(member.array(), member.offset(), member.length());
      reply.number(cursor.score());
      set.removeAt(spec.highest ? set.size() - 1 : 0);
    }
    call.dirty(spec.members - 1);
    call.finishUpdate(spec.key, handle, set);
  }

  // Commands that take several keys and pop from the first non-empty sorted set. Some of them can
  // block.

  void popMany(Call call) {
    popFirst(call, 1, false);
  }

  void awaitMany(Call call) {
    popFirst(call, 2, true);
  }

  /**
   * Runs {@code ZMPOP} or {@code BZMPOP}. {@code numkeys} is the index of the key count argument.
   */
  private void popFirst(Call call, int numkeys, boolean blocking) {
    long keys = call.integer(numkeys, CommandErrors.INVALID_NUMKEYS);
    if (keys < 1) {
      throw CommandErrors.INVALID_NUMKEYS;
    }
    if (keys >= call.count() - numkeys - 1) {
      throw CommandErrors.SYNTAX;
    }
    int end = numkeys + 1 + (int) keys;
    boolean highest = call.arguments().is(end, MAX);
    if (!highest && !call.arguments().is(end, MIN)) {
      throw CommandErrors.SYNTAX;
    }
    long count = 1;
    if (end + 1 < call.count()) {
      if (end + 2 == call.count() || !call.arguments().is(end + 1, COUNT)) {
        throw CommandErrors.SYNTAX;
      }
      count = call.integer(end + 2, CommandErrors.INVALID_COUNT);
      if (count < 1) {
        throw CommandErrors.INVALID_COUNT;
      }
      if (end + 3 < call.count()) {
        throw CommandErrors.SYNTAX;
      }
    }
    long deadline = blocking ? Timeout.deadlineMs(call, 1) : Keyspace.NO_EXPIRY;
    int key = firstPresent(call, numkeys + 1, end);
    if (key > 0) {
      popFrom(call, key, highest, count);
    } else {
      await(call, deadline);
    }
  }

  private void popFrom(Call call, int key, boolean highest, long count) {
    long handle = call.find(key, Access.PEEK);
    SortedSetValue set = (SortedSetValue) call.keys().collection(handle);
    int taken = (int) Math.min(count, set.size());
    checkReply(call, set, highest, taken);
    Reply reply = call.reply();
    reply.array(2);
    bulk(reply, call.arguments(), key);
    reply.array(taken);
    byte[] countText = Long.toString(count).getBytes(StandardCharsets.US_ASCII);
    call.journal(Arguments.of(highest ? ZPOPMAX : ZPOPMIN, call.arguments().copy(key), countText));
    take(call, new Pop(key, highest, taken, true), handle, set);
  }

  void awaitMin(Call call) {
    awaitOne(call, false);
  }

  void awaitMax(Call call) {
    awaitOne(call, true);
  }

  private void awaitOne(Call call, boolean highest) {
    long deadline = Timeout.deadlineMs(call, call.count() - 1);
    int key = firstPresent(call, 1, call.count() - 1);
    if (key == 0) {
      await(call, deadline);
      return;
    }
    long handle = call.find(key, Access.PEEK);
    SortedSetValue set = (SortedSetValue) call.keys().collection(handle);
    checkReply(call, set, highest, 1);
    call.reply().array(3);
    bulk(call.reply(), call.arguments(), key);
    call.journal(Arguments.of(highest ? ZPOPMAX : ZPOPMIN, call.arguments().copy(key)));
    take(call, new Pop(key, highest, 1, false), handle, set);
  }

  /**
   * Returns the argument index of the first key that exists, or 0 if none exists. Throws the error
   * reply if that key has the wrong type.
   */
  private static int firstPresent(Call call, int first, int end) {
    for (int key = first; key < end; key++) {
      if (call.find(key, Access.WRITE, ValueType.SORTED_SET) != Keyspace.ABSENT) {
        return key;
      }
    }
    return 0;
  }

  private static void await(Call call, long deadline) {
    if (deadline != Keyspace.NO_EXPIRY && call.mayBlock()) {
      call.block(deadline, timedOut -> timedOut.reply().nilArray());
    } else {
      call.reply().nilArray();
    }
  }

  private static void bulk(Reply reply, Arguments arguments, int index) {
    reply.bulk(arguments.array(), arguments.offset(index), arguments.length(index));
  }
}
