package dev.trimaran.operations.importer.redis;

import java.util.List;
import java.util.Map;

/** Estimates the memory of values without reading them. */
final class ValueSizes {

  /** The command that returns the length of each type. */
  static final Map<String, String> LENGTH_COMMANDS =
      Map.of(
          "string", "STRLEN", "list", "LLEN", "hash", "HLEN", "set", "SCARD", "zset", "ZCARD",
          "stream", "XLEN");

  /** The sizes assumed for an element and a whole collection without {@code MEMORY USAGE}. */
  private static final long ELEMENT_BYTES = 64;

  private static final long MIN_COLLECTION_BYTES = KeyPass.MAX_BATCH_BYTES / 32;

  private ValueSizes() {}

  /** Returns the size of each key in bytes, which is 0 only for a missing key. */
  static long[] of(Server server, List<byte[]> keys) {
    keys.forEach(key -> server.send("MEMORY", "USAGE", key));
    long[] sizes = new long[keys.size()];
    boolean isRejected = false;
    for (int i = 0; i < sizes.length; i++) {
      Object reply = server.replyOrRejection();
      isRejected |= reply instanceof Server.Rejection;
      sizes[i] = reply instanceof Long bytes ? bytes : 0;
    }
    return isRejected ? fromLengths(server, keys) : sizes;
  }

  private static long[] fromLengths(Server server, List<byte[]> keys) {
    keys.forEach(key -> server.send("TYPE", (Object) key));
    List<String> types = keys.stream().map(_ -> Server.text(server.replyOrRejection())).toList();
    for (int i = 0; i < keys.size(); i++) {
      server.send(LENGTH_COMMANDS.getOrDefault(types.get(i), "EXISTS"), (Object) keys.get(i));
    }
    long[] sizes = new long[keys.size()];
    for (int i = 0; i < sizes.length; i++) {
      long length = server.replyOrRejection() instanceof Long number ? number : 0;
      sizes[i] =
          switch (types.get(i)) {
            case "none" -> 0;
            case "string" -> ELEMENT_BYTES + length;
            default -> Math.max(MIN_COLLECTION_BYTES, ELEMENT_BYTES * length);
          };
    }
    return sizes;
  }
}
