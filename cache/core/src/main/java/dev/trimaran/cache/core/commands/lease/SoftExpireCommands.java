package dev.trimaran.cache.core.commands.lease;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * The commands that set and return the soft TTL of a string. When the soft TTL runs out, the value
 * is considered stale, but clients can still read it.
 */
final class SoftExpireCommands {

  private static final byte[] SOFTEXPIREAT = "SOFTEXPIREAT".getBytes(US_ASCII);

  private SoftExpireCommands() {}

  /** Returns the {@code SOFTEXPIREAT} request that records a soft TTL in the append-only log. */
  static Arguments journalRequest(byte[] key, long atMs) {
    return Arguments.of(SOFTEXPIREAT, key, Long.toString(atMs).getBytes(US_ASCII));
  }

  /**
   * Sets the soft TTL from a relative or absolute time. A time in the past makes the value stale
   * immediately.
   */
  static void set(Call call, boolean relative) {
    long amount = call.integer(2);
    long baseMs = relative ? call.now() : 0;
    if (amount > Long.MAX_VALUE - baseMs) {
      throw CommandErrors.invalidExpireTime(relative ? "softexpire" : "softexpireat");
    }
    long handle = call.find(1, Access.WRITE, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    long atMs = Math.max(0, baseMs + amount);
    call.keys().softTtls().set(handle, atMs);
    call.changed(KeyEvent.GENERIC, "softexpire", 1);
    call.journal(journalRequest(call.arguments().copy(1), atMs));
    call.reply().integer(1);
  }

  /**
   * Replies with the number of milliseconds until the value is stale. The reply is 0 if the value
   * is already stale, -1 if it has no soft TTL, and -2 if the key does not exist.
   */
  static void reply(Call call) {
    long handle = call.find(1, Access.PEEK, ValueType.STRING);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(-2);
      return;
    }
    long soft = call.keys().softTtls().get(handle);
    call.reply().integer(soft == Keyspace.NO_EXPIRY ? -1 : Math.max(0, soft - call.now()));
  }
}
