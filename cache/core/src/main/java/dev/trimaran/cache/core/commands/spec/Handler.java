package dev.trimaran.cache.core.commands.spec;

/**
 * The implementation of one command. A handler reads the arguments, changes the keyspace, and
 * writes exactly one reply. To return an error, the handler throws {@link
 * dev.trimaran.cache.core.model.CommandException}; it must do so before it has changed any data or
 * written any part of the reply.
 */
@FunctionalInterface
public interface Handler {
  void run(Call call);
}
