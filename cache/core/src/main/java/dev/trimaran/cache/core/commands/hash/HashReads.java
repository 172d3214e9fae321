package dev.trimaran.cache.core.commands.hash;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** The commands that read hashes. */
final class HashReads {

  private final Hashes hashes;
  private final View field = new View();
  private final View value = new View();

  HashReads(Hashes hashes) {
    this.hashes = hashes;
  }

  private boolean find(Call call, @Nullable HashValue hash, int index) {
    return hash != null && hash.find(field.of(call.arguments(), index), value);
  }

  private static void bulk(Reply reply, View view) {
    reply.bulk(view.array(), view.offset(), view.length());
  }

  void get(Call call) {
    if (find(call, hashes.read(call), 2)) {
      bulk(call.reply(), value);
    } else {
      call.reply().nil();
    }
  }

  void getMany(Call call) {
    HashValue hash = hashes.read(call);
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      if (find(call, hash, i)) {
        bulk(call.reply(), value);
      } else {
        call.reply().nil();
      }
    }
  }

  void getAll(Call call) {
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
    replyWithEach(call, field);
  }

  void values(Call call) {
    replyWithEach(call, value);
  }

  private void replyWithEach(Call call, View output) {
    HashValue hash = hashes.read(call);
    Reply reply = call.reply();
    if (hash == null) {
      reply.array(0);
      return;
    }
    reply.array(hash.size());
    HashValue.Cursor cursor = hash.cursor();
    while (cursor.next(field, value)) {
      bulk(reply, output);
    }
  }

  void length(Call call) {
    HashValue hash = hashes.read(call);
    call.reply().integer(hash == null ? 0 : hash.size());
  }

  void exists(Call call) {
    call.reply().integer(find(call, hashes.read(call), 2) ? 1 : 0);
  }

  void valueLength(Call call) {
    call.reply().integer(find(call, hashes.read(call), 2) ? value.length() : 0);
  }
}
