package dev.trimaran.server.dashboard;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.kv.machine.KeyPage;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.server.http.HttpReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * The data browser's routes for the key-value store.
 *
 * <p>Lists and histories come from this node's state machine, because the etcd API cannot provide
 * them with bounded work: a range read counts every key in its range, and a key's deletions are
 * visible only to a watch. Revisions are sent as strings, since JavaScript rounds large integers.
 */
record KeyBrowser(KeyRoutes api, KvReader reader) {

  private static final int PAGE_KEYS = 50;
  private static final int PAGE_VERSIONS = 20;

  /** The maximum number of keys, including deleted keys, that one request examines. */
  private static final int MAX_EXAMINED_KEYS = 20_000;

  /** The same for each lock that a response shows. The holder of a larger lock is omitted. */
  private static final int MAX_LOCK_KEYS = 1_000;

  Map<String, Route> routes() {
    return Map.of(
        "GET /api/data/keys", this::list,
        "GET /api/data/key", this::show,
        "POST /api/data/key", this::write,
        "POST /api/data/key/delete", this::delete);
  }

  private static byte[] head(ByteString value, int maxBytes) {
    return value.substring(0, Math.min(value.size(), maxBytes)).toByteArray();
  }

  /** Returns a page of the keys that start with {@code prefix} and contain {@code contains}. */
  private Object list(Request request) throws RejectedRequestException, InterruptedException {
    byte[] prefix = request.bytes("prefix");
    byte[] cursor = request.bytes("cursor");
    var span =
        new KeySpan(Arrays.compareUnsigned(cursor, prefix) > 0 ? cursor : prefix, endOf(prefix));
    var filter = ByteText.containing(request.bytes("contains"));
    Map<Version, LockQueues.Place> places = new HashMap<>();
    KeyPage page =
        read(() -> {
          KeyPage keys = reader.list(span, filter, PAGE_KEYS, MAX_EXAMINED_KEYS);
          places.putAll(lockPlaces(keys.versions()));
          return keys;
        });
    Map<Long, Object> leases = leases(page.versions());
    List<Object> items = new ArrayList<>();
    for (Version version : page.versions()) {
      Map<String, Object> item = describe(version, ByteText.MAX_PREVIEW_BYTES, leases);
      item.putAll(ByteText.key(version.key()));
      if (places.containsKey(version)) {
        item.put("lock", places.get(version));
      }
      items.add(item);
    }
    byte[] next = page.next();
    return Map.of(
        "items",
        items,
        "next",
        next == null ? "" : ByteText.escape(next),
        "total",
        reader.keyCount());
  }

  private Map<Version, LockQueues.Place> lockPlaces(List<Version> versions) {
    var queues =
        new LockQueues(prefix ->
            reader.list(
                new KeySpan(prefix, endOf(prefix)), key -> true, MAX_LOCK_KEYS, MAX_LOCK_KEYS));
    Map<Version, LockQueues.Place> places = new HashMap<>();
    for (Version version : versions) {
      queues.placeOf(version).ifPresent(place -> places.put(version, place));
    }
    return places;
  }

  /** Returns the first key after all keys with this prefix, or no bytes if there is none. */
  private static byte[] endOf(byte[] prefix) {
    int length = prefix.length;
    while (length > 0 && prefix[length - 1] == (byte) 0xff) {
      length--;
    }
    byte[] end = Arrays.copyOf(prefix, length);
    if (length > 0) {
      end[length - 1]++;
    }
    return end;
  }

  /**
   * Returns a key as it was at {@code revision} (by default now), and a page of its history that
   * starts at the revision {@code cursor}.
   */
  private Object show(Request request) throws RejectedRequestException, InterruptedException {
    byte[] key = request.key();
    long revision = request.number("revision", Long.MAX_VALUE);
    long cursor = request.number("cursor", Long.MAX_VALUE);
    record Versions(List<Version> latest, List<Version> shown, List<Version> history) {}
    Map<String, Object> reply = new HashMap<>();
    Versions found =
        read(() -> {
          List<Version> shown = reader.history(key, revision, 1);
          lockPlaces(shown).values().forEach(place -> reply.put("lock", place));
          return new Versions(
              reader.history(key, Long.MAX_VALUE, 1),
              shown,
              reader.history(key, cursor, PAGE_VERSIONS + 1));
        });
    for (Version shown : found.shown()) {
      boolean isLatest = found.latest().contains(shown);
      Map<Long, Object> leases = isLatest ? leases(found.shown()) : Map.of();
      reply.put("shown", describe(shown, ByteText.MAX_VALUE_BYTES, leases));
      reply.put("isLatest", isLatest);
    }
    List<Version> history = found.history();
    reply.put(
        "items",
        history.stream()
            .limit(PAGE_VERSIONS)
            .map(version -> describe(version, ByteText.MAX_PREVIEW_BYTES, Map.of()))
            .toList());
    boolean hasMore = history.size() > PAGE_VERSIONS;
    reply.put("next", hasMore ? Long.toString(history.getLast().modRevision()) : "");
    long compacted = reader.compactedRevision();
    reply.put("compacted", compacted > 0 ? Long.toString(compacted) : "");
    return reply;
  }

  /**
   * Reads the state machine between two requests to the API. The first request waits until this
   * node has applied every committed write. Both check the permissions, so that a value that was
   * written just after authentication was enabled is not returned.
   */
  private <T> T read(Supplier<T> reading) throws RejectedRequestException, InterruptedException {
    api.call("kv/range", Map.of("key", new byte[1], "count_only", true));
    T result = reading.get();
    api.call("kv/range", Map.of("key", new byte[1], "count_only", true, "serializable", true));
    return result;
  }

  /** Returns the remaining and granted times of the leases. Unavailable times are omitted. */
  private Map<Long, Object> leases(List<Version> versions) throws InterruptedException {
    Map<Long, CompletableFuture<HttpReply>> calls = new HashMap<>();
    for (Version version : versions) {
      if (version.lease() != 0) {
        calls.computeIfAbsent(
            version.lease(), id -> api.send("lease/timetolive", Map.of("ID", Long.toString(id))));
      }
    }
    Map<Long, Object> leases = new HashMap<>();
    try {
      for (var call : calls.entrySet()) {
        JsonNode lease = KeyRoutes.body(Request.await(call.getValue()));
        long seconds = Math.max(0, lease.path("TTL").asLong(0));
        long granted = lease.path("grantedTTL").asLong(0);
        leases.put(call.getKey(), Map.of("ttlMs", seconds * 1000, "grantedMs", granted * 1000));
      }
    } catch (RejectedRequestException e) {
      // Only the leader knows the times. The keys are still worth showing during an election.
    }
    return leases;
  }

  private static Map<String, Object> describe(
      Version version, int maxBytes, Map<Long, Object> leases) {
    Map<String, Object> fields = new HashMap<>();
    fields.put("revision", Long.toString(version.modRevision()));
    ByteString value = version.value();
    if (value != null) {
      fields.put("value", ByteText.value(head(value, maxBytes), value.size(), maxBytes));
      fields.put("created", Long.toString(version.createRevision()));
      fields.put("version", version.count());
    }
    if (version.lease() != 0) {
      fields.put("lease", Long.toHexString(version.lease()));
      fields.put("expiry", leases.getOrDefault(version.lease(), Map.of()));
    }
    return fields;
  }

  /**
   * Writes a key if it was last modified at the revision {@code seen}, where 0 means that it must
   * not exist. The key gets a new lease if {@code ttlSeconds} is given, and otherwise keeps its
   * lease.
   */
  private Object write(Request request) throws RejectedRequestException, InterruptedException {
    byte[] key = request.key();
    long expected = request.number("seen", 0);
    Map<String, Object> put = new HashMap<>(Map.of("key", key, "value", request.value()));
    long seconds = request.ttlSeconds();
    String lease =
        seconds == 0 ? "" : api.call("lease/grant", Map.of("TTL", seconds)).path("ID").asString();
    put.putAll(lease.isEmpty() ? Map.of("ignore_lease", expected != 0) : Map.of("lease", lease));
    JsonNode result = ifUnchanged(key, expected, Map.of("request_put", put));
    if (result.path("succeeded").asBoolean(false)) {
      return Map.of(
          "said", "Written at revision " + result.at("/header/revision").asString() + ".");
    }
    if (!lease.isEmpty()) {
      api.call("lease/revoke", Map.of("ID", lease));
    }
    return conflict(current(key), expected);
  }

  private Object delete(Request request) throws RejectedRequestException, InterruptedException {
    byte[] key = request.key();
    long expected = request.number("seen", 0);
    JsonNode result =
        ifUnchanged(key, expected, Map.of("request_delete_range", Map.of("key", key)));
    if (expected != 0 && result.path("succeeded").asBoolean(false)) {
      return Map.of(
          "said", "Deleted at revision " + result.at("/header/revision").asString() + ".");
    }
    Map<String, Object> current = current(key);
    if (!current.containsKey("value")) {
      throw new RejectedRequestException(404, "nothing was deleted: the key does not exist");
    }
    return conflict(current, expected);
  }

  private JsonNode ifUnchanged(byte[] key, long revision, Map<String, Object> operation)
      throws RejectedRequestException, InterruptedException {
    var unchanged = Map.of("key", key, "target", "MOD", "mod_revision", Long.toString(revision));
    return api.call("kv/txn", Map.of("compare", List.of(unchanged), "success", List.of(operation)));
  }

  private Map<String, Object> current(byte[] key)
      throws RejectedRequestException, InterruptedException {
    Map<String, Object> current = new HashMap<>(Map.of("seen", "0"));
    for (Version latest : read(() -> reader.history(key, Long.MAX_VALUE, 1))) {
      if (latest.value() != null) {
        current.putAll(describe(latest, ByteText.MAX_VALUE_BYTES, Map.of()));
        current.put("seen", Long.toString(latest.modRevision()));
      }
    }
    return current;
  }

  private static Conflict conflict(Map<String, Object> current, long expected) {
    String reason =
        !current.containsKey("value")
            ? "has expired or was deleted"
            : expected == 0 ? "already exists" : "has changed since revision " + expected;
    return new Conflict("nothing was changed, because the key " + reason, current);
  }
}
