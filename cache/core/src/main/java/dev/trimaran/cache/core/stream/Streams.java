package dev.trimaran.cache.core.stream;

import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.reply.Reply;
import org.jspecify.annotations.Nullable;

/** The streams at keys, and the parts of replies and errors that their commands share. */
final class Streams {

  private Streams() {}

  /** The stream at a key, or null; refused where something else is there. */
  static @Nullable StreamValue find(Call call, int key, Access access) {
    long place = call.find(key, access, ValueType.STREAM);
    return place == Keyspace.ABSENT ? null : (StreamValue) call.keys().collection(place);
  }

  /** The stream at a key that must have one. */
  static StreamValue require(Call call, int key, Access access) {
    StreamValue stream = find(call, key, access);
    if (stream == null) {
      throw CommandErrors.NO_SUCH_KEY;
    }
    return stream;
  }

  /** Stores an empty stream. */
  static StreamValue create(Call call, int key) {
    StreamValue stream = new StreamValue();
    call.put(key, stream, Keyspace.NO_DEADLINE);
    return stream;
  }

  /** Reports a change of entries. */
  static void changed(Call call, int key, String event) {
    call.changed(KeyEvent.STREAM, event, key);
    touch(call, key);
  }

  /**
   * Reports a change that leaves the entries as they are. As in Redis, it fails no transaction and
   * invalidates no client's copy.
   */
  static void changedBesideEntries(Call call, int key, String event) {
    call.dirty(1);
    touch(call, key);
    call.event(call.keys(), KeyEvent.STREAM, event, key);
  }

  /** Counts the memory of a stream anew, and gives it the next version. */
  static void touch(Call call, int key) {
    call.keys().touch(call.find(key, Access.PEEK));
  }

  /** The error of {@code XGROUP} and {@code XINFO} for a stream without the group. */
  static CommandException noSuchGroup(Call call, int key, int group) {
    return new CommandException(
        "NOGROUP No such consumer group '%s' for key name '%s'"
            .formatted(shown(call, group), shown(call, key)));
  }

  /** The error for options of a subcommand. */
  static CommandException badSubcommand(Call call, String container) {
    String name = shown(call, 1);
    return new CommandException(
        "ERR unknown subcommand or wrong number of arguments for '%s'. Try %s HELP."
            .formatted(name, container));
  }

  /** An argument as an error repeats it: up to its first zero byte. */
  static String shown(Call call, int index) {
    String text = call.arguments().text(index);
    int zero = text.indexOf(0);
    return zero < 0 ? text : text.substring(0, zero);
  }

  static void reply(Reply reply, StreamId id) {
    reply.bulk(id.text());
  }

  /** Writes an entry: its id, and its names and values in turn. */
  static void reply(Reply reply, ChunkReader entry) {
    reply.array(2);
    reply(reply, entry.id());
    reply.array(2 * entry.fields());
    entry.forEachString(new View(), each -> reply.bulk(each.array(), each.offset(), each.length()));
  }

  /** Writes an array of up to so many entries. */
  static void reply(Reply reply, StreamCursor entries, long most) {
    int mark = reply.length();
    int count = 0;
    for (; count < most && entries.next(); count++) {
      reply(reply, entries.entry());
    }
    reply.arrayFrom(mark, count);
  }
}
