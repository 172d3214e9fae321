package dev.trimaran.operations.importer.redis;

import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.operations.importer.model.ImportReport;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a key on one side.
 *
 * @param payload the reply of {@code DUMP}, or null if the key does not exist
 * @param expiryTimeMs the expiry time, or {@link #NO_EXPIRY}
 */
@SuppressWarnings("ArrayRecordComponent")
record Entry(byte @Nullable [] payload, long expiryTimeMs) {

  static final long NO_EXPIRY = -1;
  static final Entry MISSING = new Entry(null, NO_EXPIRY);

  /** Names a key in a message. */
  static String name(int database, byte[] key) {
    return "key " + ImportReport.quote(key) + " in database " + database;
  }

  /** Requests a key. The reads need no transaction, because a changed key is read again later. */
  static void request(Server server, byte[] key) {
    server.send("DUMP", (Object) key);
    server.send("PEXPIRETIME", (Object) key);
  }

  /** Reads the replies to one {@link #request}. */
  static Entry read(Server server) {
    byte[] payload = (byte[]) server.reply("DUMP");
    long expiryTimeMs = (Long) Objects.requireNonNull(server.reply("PEXPIRETIME"));
    // PEXPIRETIME returns -2 for a key that has expired or been deleted since DUMP.
    return payload == null || expiryTimeMs < NO_EXPIRY ? MISSING : new Entry(payload, expiryTimeMs);
  }

  /**
   * Describes how the target's entry differs from this entry of the source, or returns null.
   *
   * @param nowMs keys and hash fields that expire at or before this time count as missing
   */
  @Nullable String difference(Entry target, long nowMs) {
    byte[] expected = payloadAt(nowMs);
    byte[] actual = target.payloadAt(nowMs);
    boolean isReadable = actual == null || Payloads.unsupported(actual) == null;
    if (!isReadable || !Payloads.haveSameValue(expected, actual, nowMs)) {
      if (expected == null) {
        return "only in the target";
      }
      return actual == null ? "missing in the target" : "different value";
    }
    return expected == null || actual == null || expiryTimeMs == target.expiryTimeMs
        ? null
        : "different expiry time";
  }

  private byte @Nullable [] payloadAt(long nowMs) {
    return expiryTimeMs != NO_EXPIRY && expiryTimeMs <= nowMs ? null : payload;
  }
}
