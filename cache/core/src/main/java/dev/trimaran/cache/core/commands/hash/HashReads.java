package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** The commands that read hashes. */
final class HashReads {

  private final Hashes hashes;

  HashReads(Hashes hashes) {
    this.hashes = hashes;
  }

  private static boolean find(Call call, @Nullable HashValue hash, int index, View value) {
    return hash != null && hash.find(call.element(index), value);
  }

  private static void bulk(Reply reply, View view) {
    reply.bulk(view.array(), view.offset(), view.length());
  }

  void get(Call call) {
    View value = new View();
    if (find(call, hashes.read(call), 2, value)) {
      bulk(call.reply(), value);
    } else {
      call.reply().nil();
    }
  }

  void getMany(Call call) {
    View value = new View();
    HashValue hash = hashes.read(call);
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      if (find(call, hash, i, value)) {
        bulk(call.reply(), value);
      } else {
        call.reply().nil();
      }
    }
  }

  void getAll(Call call) {
    View value = new View();
    View field = new View();
    HashValue hash = hashes.read(call);
    Reply reply = call.reply();
    if (hash == null) {
      reply.map(0);
      return;
    }
    reply.map(hash.size());
    HashValue.Cursor cursor = hash.cursor();
    while (cursor.next(field, value)) {
      bulk(reply, field);
      bulk(reply, value);
    }
  }

  void fields(Call call) {
    replyWithEach(call, false);
  }

  void values(Call call) {
    replyWithEach(call, true);
  }

  private void replyWithEach(Call call, boolean wantsValues) {
    HashValue hash = hashes.read(call);
    Reply reply = call.reply();
    if (hash == null) {
      reply.array(0);
      return;
    }
    reply.array(hash.size());
    HashValue.Cursor cursor = hash.cursor();
    View field = new View();
    View value = new View();
    while (cursor.next(field, value)) {
      bulk(reply, wantsValues ? value : field);
    }
  }

  void length(Call call) {
    HashValue hash = hashes.read(call);
    call.reply().integer(hash == null ? 0 : hash.size());
  }

  void exists(Call call) {
    call.reply().integer(find(call, hashes.read(call), 2, new View()) ? 1 : 0);
  }

  void valueLength(Call call) {
    View value = new View();
    call.reply().integer(find(call, hashes.read(call), 2, value) ? value.length() : 0);
  }
}
