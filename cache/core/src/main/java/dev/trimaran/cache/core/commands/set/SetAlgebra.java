package dev.trimaran.cache.core.commands.set;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.PackedTable;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands for intersections, unions and differences of sets. */
final class SetAlgebra {

  private static final CommandException TOO_MANY_KEYS =
      new CommandException("ERR Number of keys can't be greater than number of args");
  private static final Word LIMIT = Word.of("LIMIT");

  private final ValueLimits limits;

  SetAlgebra(ValueLimits limits) {
    this.limits = limits;
  }

  void intersect(Call call) {
    SetMembers.writeReply(call.reply(), intersection(call, sets(call, 1, call.count())));
  }

  void unite(Call call) {
    SetMembers.writeReply(call.reply(), union(call, sets(call, 1, call.count())));
  }

  void subtract(Call call) {
    SetMembers.writeReply(call.reply(), difference(call, sets(call, 1, call.count())));
  }

  void storeIntersection(Call call) {
    store(call, intersection(call, sets(call, 2, call.count())), "sinterstore");
  }

  void storeUnion(Call call) {
    store(call, union(call, sets(call, 2, call.count())), "sunionstore");
  }

  void storeDifference(Call call) {
    store(call, difference(call, sets(call, 2, call.count())), "sdiffstore");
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

  private static SetValue empty(Call call) {
    return new SetValue(call.randomness().nextLong());
  }

  private SetValue intersection(Call call, List<@Nullable SetValue> sets) {
    SetValue result = empty(call);
    forEachCommon(
        sets,
        member -> {
          result.add(member, limits);
          return true;
        });
    return result;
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

  private SetValue union(Call call, List<@Nullable SetValue> sets) {
    SetValue result = empty(call);
    for (SetValue set : sets) {
      if (set != null) {
        set.forEach((member, unused) -> result.add(member, limits));
      }
    }
    return result;
  }

  private SetValue difference(Call call, List<@Nullable SetValue> sets) {
    SetValue result = empty(call);
    SetValue first = sets.getFirst();
    if (first == null) {
      return result;
    }
    List<@Nullable SetValue> others = sets.subList(1, sets.size());
    PackedTable.Visitor keep =
        (member, unused) -> {
          for (SetValue other : others) {
            if (other != null && other.has(member)) {
              return;
            }
          }
          result.add(member, limits);
        };
    first.forEach(keep);
    return result;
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
