package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** Lookup, reply and error helpers shared by the stream commands. */
final class Streams {

  private Streams() {}

  /**
   * Returns the stream at a key, or null if the key does not exist. Throws the error reply if the
   * key has a different type.
   */
  static @Nullable StreamValue find(Call call, int key, Access access) {
    long handle = call.find(key, access, ValueType.STREAM);
    return handle == Keyspace.ABSENT ? null : (StreamValue) call.keys().collection(handle);
  }

  /** Returns the stream at a key, or throws the error reply if the key does not exist. */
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
    call.put(key, stream, Keyspace.NO_EXPIRY);
    return stream;
  }

  /** Reports a change to the stream's entries. */
  static void reportChange(Call call, int key, String event) {
    call.changed(KeyEvent.STREAM, event, key);
    touch(call, key);
  }

  /**
   * Reports a change that affects only metadata, not entries. As in Redis, such a change does not
   * abort transactions that watch the key, and does not invalidate client-side caches.
   */
  static void metadataChanged(Call call, int key, String event) {
    call.dirty(1);
    touch(call, key);
    call.event(call.keys(), KeyEvent.STREAM, event, key);
  }

  /** Updates the stream's memory accounting and version. */
  static void touch(Call call, int key) {
    call.keys().touch(call.find(key, Access.PEEK));
  }

  /** Returns the error of {@code XGROUP} and {@code XINFO} for a group that does not exist. */
  static CommandException noSuchGroup(Call call, int key, int group) {
    return new CommandException(
        "NOGROUP No such consumer group '%s' for key name '%s'"
            .formatted(quotable(call, group), quotable(call, key)));
  }

  /** Returns the error for invalid options of a subcommand. */
  static CommandException badSubcommand(Call call, String container) {
    String name = quotable(call, 1);
    return new CommandException(
        "ERR unknown subcommand or wrong number of arguments for '%s'. Try %s HELP."
            .formatted(name, container));
  }

  /**
   * Returns an argument for quoting in an error message. The text is truncated at its first zero
   * byte.
   */
  static String quotable(Call call, int index) {
    String text = call.arguments().shortText(index);
    int zero = text.indexOf(0);
    return zero < 0 ? text : text.substring(0, zero);
  }

  static void reply(Reply reply, StreamId id) {
    reply.bulk(id.text());
  }

  /** Writes an entry: its ID, followed by an array of alternating field names and values. */
  static void reply(Reply reply, ChunkReader entry) {
    reply.array(2);
    reply(reply, entry.id());
    reply.array(2 * entry.fields());
    entry.forEachString(new View(), each -> reply.bulk(each.array(), each.offset(), each.length()));
  }

  /** Writes an array of up to {@code max} entries. */
  static void reply(Reply reply, StreamCursor entries, long max) {
    int mark = reply.length();
    int count = 0;
    for (; count < max && entries.next(); count++) {
      reply(reply, entries.entry());
    }
    reply.arrayFrom(mark, count);
  }
}
