package dev.trimaran.cache.core.commands.set;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** The commands that query, add and remove set members. */
final class SetMembers {

  private final ValueLimits limits;

  SetMembers(ValueLimits limits) {
    this.limits = limits;
  }

  /** Returns the set at a key, or null if the key does not exist. */
  static @Nullable SetValue set(Call call, int key, Access access) {
    long handle = call.find(key, access, ValueType.SET);
    return handle == Keyspace.ABSENT ? null : (SetValue) call.keys().collection(handle);
  }

  void add(Call call) {
    long handle = call.find(1, Access.WRITE, ValueType.SET);
    SetValue set =
        handle == Keyspace.ABSENT
            ? new SetValue(call.randomness().nextLong())
            : (SetValue) call.keys().collection(handle);
    int added = 0;
    for (int i = 2; i < call.count(); i++) {
      added += set.add(call.element(i), limits) ? 1 : 0;
    }
    if (added > 0) {
      store(call, 1, handle, set);
      call.changed(KeyEvent.SET, "sadd", 1);
      call.dirty(added - 1);
    }
    call.reply().integer(added);
  }

  private static void store(Call call, int key, long handle, SetValue set) {
    if (handle == Keyspace.ABSENT) {
      call.put(key, set, Keyspace.NO_EXPIRY);
    } else {
      call.keys().touch(handle);
    }
  }

  void remove(Call call) {
    long handle = call.find(1, Access.WRITE, ValueType.SET);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    SetValue set = (SetValue) call.keys().collection(handle);
    int removed = 0;
    for (int i = 2; i < call.count() && set.size() > 0; i++) {
      removed += set.remove(call.element(i)) ? 1 : 0;
    }
    if (removed > 0) {
      call.changed(KeyEvent.SET, "srem", 1);
      call.dirty(removed - 1);
      call.finishUpdate(1, handle, set);
    }
    call.reply().integer(removed);
  }

  void move(Call call) {
    View member = new View();
    long from = call.find(1, Access.WRITE);
    long to = call.find(2, Access.WRITE);
    if (from == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    from = call.find(1, Access.PEEK, ValueType.SET);
    to = call.find(2, Access.PEEK, ValueType.SET);
    SetValue source = (SetValue) call.keys().collection(from);
    member.of(call.arguments(), 3);
    if (from == to) {
      call.reply().integer(source.has(member) ? 1 : 0);
      return;
    }
    if (!source.remove(member)) {
      call.reply().integer(0);
      return;
    }
    call.changed(KeyEvent.SET, "srem", 1);
    call.finishUpdate(1, from, source);
    to = call.find(2, Access.PEEK);
    SetValue target =
        to == Keyspace.ABSENT
            ? new SetValue(call.randomness().nextLong())
            : (SetValue) call.keys().collection(to);
    if (target.add(member, limits)) {
      store(call, 2, to, target);
      call.changed(KeyEvent.SET, "sadd", 2);
    }
    call.reply().integer(1);
  }

  void has(Call call) {
    SetValue set = set(call, 1, Access.READ);
    boolean found = set != null && set.has(call.element(2));
    call.reply().integer(found ? 1 : 0);
  }

  void hasMany(Call call) {
    SetValue set = set(call, 1, Access.READ);
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      boolean found = set != null && set.has(call.element(i));
      call.reply().integer(found ? 1 : 0);
    }
  }

  void size(Call call) {
    SetValue set = set(call, 1, Access.READ);
    call.reply().integer(set == null ? 0 : set.size());
  }

  void all(Call call) {
    SetValue set = set(call, 1, Access.READ);
    if (set == null) {
      call.reply().set(0);
    } else {
      writeReply(call.reply(), set);
    }
  }

  /** Writes all members as a set reply. */
  static void writeReply(Reply reply, SetValue set) {
    reply.set(set.size());
    set.forEach((member, _) -> reply.bulk(member.array(), member.offset(), member.length()));
  }
}
