package dev.trimaran.testcluster.engine;

import static dev.trimaran.testcluster.engine.CachePipeline.bytes;

import com.google.protobuf.ByteString;
import dev.trimaran.base.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The keys of all databases of a cache, and its functions.
 *
 * <p>A restore replaces each key with one command and never flushes. A consumer that is blocked on
 * a stream therefore finds its group at all times. Unchanged keys are replaced too, which removes
 * them from near caches, so that every run makes the same reads.
 *
 * @param functions the reply to {@code FUNCTION DUMP}
 */
record CacheData(Map<Key, Value> keys, ByteString functions) {

  private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):");
  private static final Set<String> BLOCKING_TYPES = Set.of("list", "zset", "stream");

  record Key(int database, ByteString name) {}

  /**
   * A value in the format of {@code DUMP}.
   *
   * @param ttlMs the TTL at the time of the capture, or 0 for none
   * @param expiryMs the Unix time of the expiry, or 0 for none
   * @param canUnblock whether clients can block on a value of this type
   */
  record Value(ByteString dump, long ttlMs, long expiryMs, boolean canUnblock) {

    /** Omits the TTL, which changes without a write. */
    List<?> content() {
      return List.of(dump, expiryMs);
    }
  }

  /** Reads a cache key by key, so a concurrent write of several keys may be captured in part. */
  static CacheData capture(int port) throws IOException {
    try (var cache = new CachePipeline(port)) {
      Map<Key, Value> keys = new HashMap<>();
      for (var found = DATABASE.matcher(cache.call("INFO", "keyspace").text()); found.find(); ) {
        read(cache, Integer.parseInt(found.group(1)), keys);
      }
      return new CacheData(keys, bytes(cache.call("FUNCTION", "DUMP")));
    }
  }

  private static void read(CachePipeline cache, int database, Map<Key, Value> keys)
      throws IOException {
    cache.call("SELECT", database);
    var names = cache.call("KEYS", "*").elements().stream().map(CachePipeline::bytes).toList();
    List<List<?>> reads = new ArrayList<>();
    for (ByteString name : names) {
      List.of("DUMP", "PEXPIRETIME", "TYPE").forEach(read -> reads.add(List.of(read, name)));
    }
    long nowMs = System.currentTimeMillis();
    var replies = cache.callAll(reads).iterator();
    for (ByteString name : names) {
      ByteString dump = bytes(replies.next());
      long expiryMs = ((Reply.Int) replies.next()).value();
      boolean canUnblock = BLOCKING_TYPES.contains(replies.next().text());
      if (!dump.isEmpty() && expiryMs >= -1) { // Otherwise, the key has just been deleted.
        long ttlMs = expiryMs < 0 ? 0 : Math.max(1, expiryMs - nowMs);
        keys.put(
            new Key(database, name), new Value(dump, ttlMs, Math.max(0, expiryMs), canUnblock));
      }
    }
  }

  /** Returns this data with each TTL starting now, with the length that it had at the capture. */
  CacheData withRestartedTtls() {
    long nowMs = System.currentTimeMillis();
    Map<Key, Value> restarted = new HashMap<>(keys);
    restarted.replaceAll((key, value) ->
        value.ttlMs == 0
            ? value
            : new Value(value.dump, value.ttlMs, nowMs + value.ttlMs, value.canUnblock));
    return new CacheData(restarted, functions);
  }

  CacheData withChanges(CacheData before, CacheData after) {
    return new CacheData(
        Snapshot.merge(keys, before.keys, after.keys, Value::content),
        before.functions.equals(after.functions) ? functions : after.functions);
  }

  /**
   * Makes a cache's keys, expiry times and functions equal to this data.
   *
   * @param isAtomic whether to use one transaction for each database, which a sharded cache rejects
   */
  void restore(int port, boolean isAtomic) throws IOException {
    CacheData current = capture(port);
    try (var cache = new CachePipeline(port)) {
      if (!functions.equals(current.functions)) {
        cache.call("FUNCTION", "RESTORE", functions, "FLUSH");
      }
      for (var database : writesOver(current).entrySet()) {
        cache.call("SELECT", database.getKey());
        cache.callInOrder(database.getValue(), isAtomic);
      }
    }
  }

  /** Returns the writes for each database. The writes that can wake a consumer come last. */
  private Map<Integer, List<List<?>>> writesOver(CacheData current) {
    Map<Integer, List<List<?>>> writes = new TreeMap<>();
    for (Key key : current.keys.keySet()) {
      if (!keys.containsKey(key)) {
        writes.computeIfAbsent(key.database, _ -> new ArrayList<>()).add(List.of("DEL", key.name));
      }
    }
    var entries = new ArrayList<>(keys.entrySet());
    entries.sort(Map.Entry.comparingByValue(Comparator.comparing(Value::canUnblock)));
    for (var entry : entries) {
      Key key = entry.getKey();
      Value value = entry.getValue();
      writes
          .computeIfAbsent(key.database, _ -> new ArrayList<>())
          .add(List.of("RESTORE", key.name, value.expiryMs, value.dump, "REPLACE", "ABSTTL"));
    }
    return writes;
  }
}
