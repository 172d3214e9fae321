package dev.trimaran.cache.node;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The sequential specification against which Lincheck checks the embedded cache. It has two
 * databases and the keys 0 and 1, which start with the value "0". All keys with a TTL share one
 * expiry time, which {@link #passExpiryTime} passes. Lincheck requires public classes and methods.
 */
public final class SequentialCache {

  static final String ABSENT = "absent";

  private record Entry(String value, boolean hasTtl) {}

  private Map<Integer, Entry> keys =
      new HashMap<>(Map.of(0, new Entry("0", false), 1, new Entry("0", false)));
  private Map<Integer, Entry> otherDatabase = new HashMap<>();
  private boolean isAfterExpiry;

  public String get(int key) {
    Entry entry = keys.get(key);
    return entry == null ? ABSENT : entry.value();
  }

  public String getBoth() {
    return get(0) + " " + get(1);
  }

  public boolean contains(int key) {
    return keys.containsKey(key);
  }

  public void put(int key, int value) {
    set(key, value);
  }

  public boolean putIfAbsent(int key, int value) {
    return keys.putIfAbsent(key, new Entry("" + value, false)) == null;
  }

  public void putBoth(int value) {
    transaction(value);
  }

  public boolean remove(int key) {
    return keys.remove(key) != null;
  }

  /** The new TTL is longer than any scenario. */
  public boolean extendTtl(int key) {
    return keys.computeIfPresent(key, (_, old) -> new Entry(old.value(), false)) != null;
  }

  public String compute(int key, int value) {
    append(key, value);
    extendTtl(key);
    return get(key);
  }

  public void clear() {
    keys.clear();
  }

  public String getOrLoad(int key, int value) {
    putIfAbsent(key, value);
    return get(key);
  }

  public String getOrRefresh(int key, int value) {
    return getOrLoad(key, value);
  }

  public String getThroughPort(int key) {
    return get(key);
  }

  public void set(int key, int value) {
    keys.put(key, new Entry("" + value, false));
  }

  public void setWithTtl(int key, int value) {
    keys.put(key, new Entry("" + value, true));
    removeExpired();
  }

  public void append(int key, int value) {
    keys.merge(
        key,
        new Entry("" + value, false),
        (old, added) -> new Entry(old.value() + added.value(), old.hasTtl()));
  }

  public void setRange(int key, int value) {
    keys.merge(
        key,
        new Entry("" + value, false),
        (old, first) -> new Entry(first.value() + old.value().substring(1), old.hasTtl()));
  }

  public void transaction(int value) {
    set(0, value);
    set(1, value);
  }

  public void script(int value) {
    transaction(value);
  }

  public void rename(int key) {
    Entry entry = keys.remove(key);
    if (entry != null) {
      keys.put(1 - key, entry);
    }
  }

  public void swapDatabases() {
    Map<Integer, Entry> first = keys;
    keys = otherDatabase;
    otherDatabase = first;
  }

  public void flush() {
    keys.clear();
    otherDatabase.clear();
  }

  public void evictAll() {
    flush();
  }

  public void resizeIndex() {}

  public void passExpiryTime() {
    isAfterExpiry = true;
    removeExpired();
  }

  private void removeExpired() {
    Stream.of(keys, otherDatabase)
        .forEach(each -> each.values().removeIf(entry -> isAfterExpiry && entry.hasTtl()));
  }
}
