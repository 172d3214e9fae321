package dev.trimaran.cache.core.stream;

import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;

/**
 * A group that a call names, with its stream.
 *
 * @param key the argument that is the stream's key
 */
record GroupAtKey(int key, StreamValue stream, ConsumerGroup group) {

  /** The group that the second argument names at the first; or the call is refused. */
  static GroupAtKey require(Call call) {
    return require(call, 1, 2, "");
  }

  /**
   * The group that one argument names at the key of another; or the call is refused.
   *
   * @param context ends the error
   */
  static GroupAtKey require(Call call, int key, int name, String context) {
    StreamValue stream = Streams.find(call, key, Access.READ);
    ConsumerGroup group = stream == null ? null : stream.group(Name.of(call.arguments(), name));
    if (stream == null || group == null) {
      throw new CommandException(
          "NOGROUP No such key '%s' or consumer group '%s'%s"
              .formatted(Streams.shown(call, key), Streams.shown(call, name), context));
    }
    return new GroupAtKey(key, stream, group);
  }
}
