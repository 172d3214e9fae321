package dev.trimaran.cache.core.commands.list;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;

/** The commands that push and pop elements at the ends of a list. */
final class ListEnds {

  void push(Call call, boolean left) {
    long handle = call.find(1, Access.WRITE, ValueType.LIST);
    if (handle == Keyspace.ABSENT) {
      handle = call.put(1, new ListValue(), Keyspace.NO_EXPIRY);
    }
    push(call, left, handle);
  }

  void pushIfExists(Call call, boolean left) {
    long handle = call.find(1, Access.WRITE, ValueType.LIST);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
    } else {
      push(call, left, handle);
    }
  }

  private void push(Call call, boolean left, long handle) {
    ListValue list = (ListValue) call.keys().collection(handle);
    for (int i = 2; i < call.count(); i++) {
      list.push(left, call.element(i));
    }
    call.dirty(call.count() - 3L);
    call.changed(KeyEvent.LIST, Lists.pushEvent(left), 1);
    call.finishUpdate(1, handle, list);
    call.reply().integer(list.size());
  }

  void pop(Call call, boolean left) {
    if (call.count() > 3) {
      throw CommandErrors.wrongNumberOfArguments(Lists.popEvent(left));
    }
    boolean counted = call.count() == 3;
    long count = counted ? Lists.integerAtLeast(call, 2, 0, CommandErrors.OUT_OF_RANGE) : 1;
    ListValue list = Lists.find(call, 1, Access.WRITE);
    if (list == null) {
      if (counted) {
        call.reply().nilArray();
      } else {
        call.reply().nil();
      }
      return;
    }
    if (counted) {
      popInto(call, 1, list, left, count);
    } else {
      Lists.checkPop(call, list, left, 1);
      Lists.reply(call, list.pop(left, new View()));
      Lists.reportChange(call, 1, Lists.popEvent(left), list);
    }
  }

  /** Pops up to {@code count} elements and replies with them as an array. */
  void popInto(Call call, int key, ListValue list, boolean left, long count) {
    int taken = (int) Math.min(count, list.size());
    Lists.checkPop(call, list, left, taken);
    call.reply().array(taken);
    for (int i = 0; i < taken; i++) {
      Lists.reply(call, list.pop(left, new View()));
    }
    if (taken > 0) {
      call.dirty(taken - 1L);
      Lists.reportChange(call, key, Lists.popEvent(left), list);
    }
  }

  /**
   * Pops an element from the source list, pushes it onto the destination list, and replies with the
   * element. The two lists may be the same.
   */
  void move(Call call, boolean fromLeft, boolean toLeft) {
    ListValue source = Lists.find(call, 1, Access.WRITE);
    if (source == null) {
      call.reply().nil();
      return;
    }
    ListValue target = Lists.target(call, 2);
    call.memory().reserve(2L * source.maxEndBytes(fromLeft));
    Lists.checkPop(call, source, fromLeft, 1);
    View moved = new View().of(source.pop(fromLeft, new View()).copy());
    if (target == null) {
      target = Lists.findOrCreate(call, 2);
    }
    target.push(toLeft, moved);
    Lists.reportChange(call, 2, Lists.pushEvent(toLeft), target);
    Lists.reply(call, moved);
    call.changed(KeyEvent.LIST, Lists.popEvent(fromLeft), 1);
    call.dirty(-1);
    call.finishUpdate(1, call.find(1, Access.PEEK), source);
  }
}
