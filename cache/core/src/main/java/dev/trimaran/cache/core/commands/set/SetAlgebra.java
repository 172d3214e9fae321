package dev.trimaran.cache.core.commands.set;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands for intersections, unions and differences of sets. */
final class SetAlgebra {

  private static final CommandException TOO_MANY_KEYS =
      new CommandException("ERR Number of keys can't be greater than number of args");
  private static final Word LIMIT = Word.of("LIMIT");

  /** The result of smaller inputs is built as a set, which orders integers as Redis does. */
  private static final long MIN_STREAMED_BYTES = 256 << 10;

  /** A streamed union looks up each member in all earlier sets, so it suits only a few sets. */
  private static final int MAX_STREAMED_UNION_SETS = 8;

  /** Visits the members of the result of a set operation. */
  private interface Operation {
    void forEach(List<@Nullable SetValue> sets, Consumer<View> visitor);
  }

  private final ValueLimits limits;

  SetAlgebra(ValueLimits limits) {
    this.limits = limits;
  }

  void intersect(Call call) {
    reply(call, SetAlgebra::intersection);
  }

  void unite(Call call) {
    if (call.count() - 1 <= MAX_STREAMED_UNION_SETS) {
      reply(call, SetAlgebra::distinctUnion);
    } else {
      SetMembers.writeReply(
          call.reply(), build(call, sets(call, 1, call.count()), SetAlgebra::union));
    }
  }

  void subtract(Call call) {
    reply(call, SetAlgebra::difference);
  }

  void storeIntersection(Call call) {
    store(call, build(call, sets(call, 2, call.count()), SetAlgebra::intersection), "sinterstore");
  }

  void storeUnion(Call call) {
    store(call, build(call, sets(call, 2, call.count()), SetAlgebra::union), "sunionstore");
  }

  void storeDifference(Call call) {
    store(call, build(call, sets(call, 2, call.count()), SetAlgebra::difference), "sdiffstore");
  }

  void countIntersection(Call call) {
    long keys = call.integer(1, CommandErrors.INVALID_NUMKEYS);
    if (keys < 1) {
      throw CommandErrors.INVALID_NUMKEYS;
    }
    if (keys > call.count() - 2) {
      throw TOO_MANY_KEYS;
    }
    int end = 2 + (int) keys;
    long limit = 0;
    for (int i = end; i < call.count(); i += 2) {
      if (i + 1 == call.count() || !call.arguments().is(i, LIMIT)) {
        throw CommandErrors.SYNTAX;
      }
      limit = call.integer(i + 1, CommandErrors.NEGATIVE_LIMIT);
      if (limit < 0) {
        throw CommandErrors.NEGATIVE_LIMIT;
      }
    }
    call.reply().integer(count(sets(call, 2, end), limit == 0 ? Long.MAX_VALUE : limit));
  }

  /**
   * Returns the sets named by arguments {@code first} to {@code end - 1}, with null for each key
   * that does not exist.
   */
  private static List<@Nullable SetValue> sets(Call call, int first, int end) {
    List<@Nullable SetValue> sets = new ArrayList<>(end - first);
    for (int i = first; i < end; i++) {
      sets.add(SetMembers.set(call, i, Access.READ));
    }
    return sets;
  }

  private void reply(Call call, Operation operation) {
    List<@Nullable SetValue> sets = sets(call, 1, call.count());
    Reply reply = call.reply();
    long inputBytes = 0;
    for (SetValue set : sets) {
      inputBytes += set == null ? 0 : set.bytes();
    }
    if (inputBytes < MIN_STREAMED_BYTES) {
      SetMembers.writeReply(reply, build(call, sets, operation));
      return;
    }
    int mark = reply.length();
    int[] count = {0};
    operation.forEach(
        sets,
        member -> {
          reply.bulk(member.array(), member.offset(), member.length());
          count[0]++;
        });
    int end = reply.length();
    reply.set(count[0]);
    reply.moveHead(mark, end);
  }

  private SetValue build(Call call, List<@Nullable SetValue> sets, Operation operation) {
    SetValue result = new SetValue(call.randomness().nextLong());
    operation.forEach(
        sets,
        member -> {
          call.memory().resizeResult(result.bytes() + result.reallocationBytes() + member.length());
          result.add(member, limits);
        });
    return result;
  }

  private static void intersection(List<@Nullable SetValue> sets, Consumer<View> visitor) {
    forEachCommon(
        sets,
        member -> {
          visitor.accept(member);
          return true;
        });
  }

  private static long count(List<@Nullable SetValue> sets, long limit) {
    long[] count = new long[1];
    forEachCommon(sets, member -> ++count[0] < limit);
    return count[0];
  }

  /** Receives members. Returning false stops the iteration. */
  private interface MemberVisitor {
    boolean visit(View member);
  }

  /**
   * Visits the members common to all sets, by iterating over the smallest set and probing the
   * others.
   */
  private static void forEachCommon(List<@Nullable SetValue> sets, MemberVisitor visitor) {
    List<SetValue> present = new ArrayList<>();
    for (SetValue set : sets) {
      if (set == null) {
        return;
      }
      present.add(set);
    }
    present.sort(Comparator.comparingInt(SetValue::size));
    SetValue.Cursor cursor = present.getFirst().cursor();
    View member = new View();
    while (cursor.next(member)) {
      int matched = 1;
      while (matched < present.size() && present.get(matched).has(member)) {
        matched++;
      }
      if (matched == present.size() && !visitor.visit(member)) {
        return;
      }
    }
  }

  /** Visits a member once for each set that contains it. */
  private static void union(List<@Nullable SetValue> sets, Consumer<View> visitor) {
    sets.forEach(set -> forEachExcept(set, List.of(), visitor));
  }

  private static void distinctUnion(List<@Nullable SetValue> sets, Consumer<View> visitor) {
    for (int i = 0; i < sets.size(); i++) {
      forEachExcept(sets.get(i), sets.subList(0, i), visitor);
    }
  }

  private static void difference(List<@Nullable SetValue> sets, Consumer<View> visitor) {
    forEachExcept(sets.getFirst(), sets.subList(1, sets.size()), visitor);
  }

  private static void forEachExcept(
      @Nullable SetValue set, List<? extends @Nullable SetValue> excluded, Consumer<View> visitor) {
    if (set == null) {
      return;
    }
    set.forEach((member, _) -> {
      for (SetValue other : excluded) {
        if (other != null && other.has(member)) {
          return;
        }
      }
      visitor.accept(member);
    });
  }

  private static void store(Call call, SetValue result, String event) {
    Reply reply = call.reply();
    reply.integer(result.size());
    long handle = call.find(1, Access.WRITE);
    if (result.size() > 0) {
      call.put(1, result, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.SET, event, 1);
    } else if (handle != Keyspace.ABSENT) {
      call.changed(KeyEvent.GENERIC, "del", 1);
      call.keys().remove(handle);
    }
  }
}
