package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.codec.KeyChanges;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices that the class of a map's keys has changed. Keys are found by their bytes, so a new
 * getter or another order of the components would hide all existing entries, and {@code
 * putIfAbsent} would create a second entry for an equal key.
 *
 * <p>Before a class is first used with a map, some stored keys are decoded and encoded again. An
 * empty map proves nothing, so it is examined again later. This class is thread-safe.
 */
final class KeyClasses {
  static final int SAMPLED_KEYS = 16;

  /** An application can compute the names of its maps. Discarding a result only repeats a check. */
  private static final int MAX_RESULTS = 10_000;

  private static final Duration EMPTY_MAP_INTERVAL = Duration.ofSeconds(1);

  private record Use(ByteString map, Class<?> keyClass, boolean isWrite) {}

  private record Result(boolean wasEmpty, long atNanos) {
    boolean holds() {
      return !wasEmpty || System.nanoTime() - atNanos < EMPTY_MAP_INTERVAL.toNanos();
    }
  }

  private final Store store;
  private final Map<Use, Result> results = new ConcurrentHashMap<>();

  KeyClasses(Store store) {
    this.store = store;
  }

  /**
   * Throws if the map has a key that lookups would miss.
   *
   * @param name the full name of the key in the store
   */
  void check(ByteString map, KeyChanges changes, Object key, ByteString name, boolean isWrite) {
    var use = new Use(map, key.getClass(), isWrite);
    if (results.get(use) instanceof Result result && result.holds()) {
      return;
    }
    boolean isEmpty = false;
    try {
      List<ByteString> sample = new ArrayList<>(firstKeys(map));
      String subtype = KeyChanges.subtypePrefix(name.substring(map.size()).toStringUtf8());
      if (sample.size() == SAMPLED_KEYS && !subtype.isEmpty()) {
        sample.addAll(firstKeys(map.concat(KvClient.bytes(subtype))));
      }
      compare(map, changes, key, name, sample);
      isEmpty = sample.isEmpty();
    } catch (TrimaranException.Denied e) {
      // The user may have permission for single keys, or only for writes.
    }
    if (results.size() >= MAX_RESULTS) {
      results.clear();
    }
    results.put(use, new Result(isEmpty, System.nanoTime()));
  }

  /** Like {@link #check}, for stored keys that the caller already has. */
  static void compare(
      ByteString map,
      KeyChanges changes,
      Object key,
      ByteString name,
      Iterable<ByteString> stored) {
    ByteString own = name.substring(map.size());
    for (ByteString each : stored) {
      if (changes.wouldMiss(each.substring(map.size()).toByteArray(), own.toByteArray())) {
        throw changed(each, key, own);
      }
    }
  }

  private List<ByteString> firstKeys(ByteString prefix) {
    var request =
        RangeRequest.newBuilder()
            .setKey(prefix)
            .setRangeEnd(Requests.endOf(prefix))
            .setLimit(SAMPLED_KEYS)
            .setKeysOnly(true);
    return store.range(request.build()).getKvsList().stream().map(KeyValue::getKey).toList();
  }

  private static TrimaranException changed(ByteString stored, Object key, ByteString own) {
    return TrimaranException.wrongState(
        "KEY_CLASS_CHANGED",
        "lookups would miss the stored key %s, because %s now writes keys such as %s"
            .formatted(stored.toStringUtf8(), key.getClass().getName(), own.toStringUtf8()),
        "restore the JSON with @JsonIgnore on a new getter, @JsonProperty(\"oldName\") or"
            + " @JsonPropertyOrder; or open the map with String keys, and move its entries to a new"
            + " map or remove the old ones");
  }
}
