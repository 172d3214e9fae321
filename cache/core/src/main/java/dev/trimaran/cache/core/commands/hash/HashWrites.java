package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;

/** The commands that set and remove fields. */
final class HashWrites {

  private final Hashes hashes;
  private final ValueLimits limits;

  HashWrites(Hashes hashes, ValueLimits limits) {
    this.hashes = hashes;
    this.limits = limits;
  }

  void set(Call call) {
    call.reply().integer(setPairs(call, "hset"));
  }

  void setMany(Call call) {
    setPairs(call, "hmset");
    call.reply().ok();
  }

  private int setPairs(Call call, String name) {
    if (call.count() % 2 != 0) {
      throw CommandErrors.wrongNumberOfArguments(name);
    }
    long handle = hashes.find(call, Access.WRITE);
    HashValue hash = Hashes.atOrNew(call, handle);
    int created = 0;
    for (int i = 2; i < call.count(); i += 2) {
      View field = call.element(i);
      View value = call.elementValue(i + 1);
      created += hash.put(field, value, limits) ? 1 : 0;
      hash.persist(field);
    }
    Hashes.store(call, handle, hash, "hset");
    call.dirty(call.count() / 2 - 2);
    return created;
  }

  void setNew(Call call) {
    View value = new View();
    View field = new View();
    long handle = hashes.find(call, Access.WRITE);
    HashValue hash = Hashes.atOrNew(call, handle);
    field.of(call.arguments(), 2);
    if (hash.find(field, value)) {
      call.reply().integer(0);
      return;
    }
    hash.put(field, value.of(call.arguments(), 3), limits);
    Hashes.store(call, handle, hash, "hset");
    call.reply().integer(1);
  }

  void delete(Call call) {
    long handle = hashes.find(call, Access.WRITE);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    HashValue hash = Hashes.at(call, handle);
    int removed = 0;
    for (int i = 2; i < call.count() && hash.size() > 0; i++) {
      removed += hash.remove(call.element(i)) ? 1 : 0;
    }
    if (removed > 0) {
      call.changed(KeyEvent.HASH, "hdel", 1);
      call.dirty(removed - 1);
      call.finishUpdate(1, handle, hash);
    }
    call.reply().integer(removed);
  }
}
