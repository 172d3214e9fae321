package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;

/**
 * The arguments of {@code WAITAOF}.
 *
 * @param isLocal whether the client waits for the server's own append-only log
 * @param replicas the number of replicas whose logs the client waits for
 * @param timeoutMs the longest wait, or 0 to wait indefinitely
 */
public record LogWait(boolean isLocal, long replicas, long timeoutMs) {

  public static final String NAME = "waitaof";

  public static final CommandException NO_LOG =
      new CommandException(
          "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");

  /**
   * Parses a request.
   *
   * @throws CommandException if an argument is invalid
   */
  public static LogWait of(Arguments request) {
    long local = integer(request, 1, "ERR value is not an integer or out of range");
    if (local < 0 || local > 1) {
      throw new CommandException("ERR value is out of range, value must between 0 and 1");
    }
    String negative = "ERR value is out of range, must be positive";
    long replicas = integer(request, 2, negative);
    if (replicas < 0) {
      throw new CommandException(negative);
    }
    long timeoutMs = integer(request, 3, "ERR timeout is not an integer or out of range");
    if (timeoutMs < 0) {
      throw new CommandException("ERR timeout is negative");
    }
    return new LogWait(local == 1, replicas, timeoutMs);
  }

  private static long integer(Arguments request, int index, String error) {
    View word = new View().of(request, index);
    if (!word.isInteger()) {
      throw new CommandException(error);
    }
    return word.integer();
  }

  /** Writes the reply: whether the local log has the writes, and a replica count of 0. */
  public static void reply(Reply reply, boolean isSynced) {
    reply.array(2);
    reply.integer(isSynced ? 1 : 0);
    reply.integer(0);
  }
}
