package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LocalCopy;
import dev.trimaran.client.codec.KeyChanges;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the encoded entries of a map. Decoding on each read means that callers share no mutable
 * value, and that an entry which cannot be decoded fails its reads instead of appearing unchanged.
 */
final class WatchedCopy<K, V> implements LocalCopy<K, V> {

  private final MapLayout<K, V> layout;
  private final Map<ByteString, KeyValue> entries = new ConcurrentHashMap<>();
  private final RunningWatch watch;

  /** Whether a miss has been checked for a change of the {@linkplain KeyClasses key's class}. */
  private volatile boolean areKeysChecked;

  WatchedCopy(Maps maps, MapLayout<K, V> layout) {
    this.layout = layout;
    MapWatcher.Listener listener =
        (entry, isRemoved, revision) ->
            entries.compute(entry.getKey(), (key, old) -> isRemoved ? null : entry);
    watch = RunningWatch.start(maps, layout, listener);
  }

  @Override
  public boolean isReady() {
    return watch.watcher().caughtUp.isDone() && !watch.worker().isStopped();
  }

  @Override
  public boolean awaitReady(Duration timeout) throws InterruptedException {
    boolean isReady = watch.awaitReady(timeout);
    checkOpen();
    return isReady;
  }

  private void checkOpen() {
    if (watch.worker().isStopped()) {
      throw TrimaranException.wrongState(
          "CLOSED", this + " or its client is closed", "create another copy with an open client");
    }
  }

  private Map<ByteString, KeyValue> current() {
    checkOpen();
    if (!watch.watcher().caughtUp.isDone()) {
      throw new TrimaranException.Rejected(
          TrimaranException.Rejected.Reason.UNAVAILABLE,
          "NOT_READY",
          this + " has not received the map's entries yet",
          "call awaitReady first, and check health() if it times out");
    }
    return entries;
  }

  @Override
  public Optional<V> get(K key) {
    ByteString name = layout.encodeKey(key);
    KeyValue entry = current().get(name);
    if (entry == null && !areKeysChecked) {
      List<ByteString> sample = entries.keySet().stream().limit(KeyClasses.SAMPLED_KEYS).toList();
      KeyChanges.of(layout.keys())
          .ifPresent(changes -> KeyClasses.compare(layout.prefix(), changes, key, name, sample));
      areKeysChecked = !sample.isEmpty();
    }
    return Optional.ofNullable(entry).map(layout::decodeValue);
  }

  @Override
  public Map<K, V> asMap() {
    return Collections.unmodifiableMap(new View());
  }

  private final class View extends AbstractMap<K, V> {
    @Override
    public @Nullable V get(Object key) {
      return layout.asKey(key).flatMap(WatchedCopy.this::get).orElse(null);
    }

    @Override
    public boolean containsKey(Object key) {
      return get(key) != null;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Entry<K, V>> iterator() {
          return current().values().stream().map(layout::decodeEntry).iterator();
        }

        @Override
        public Spliterator<Entry<K, V>> spliterator() {
          return MapView.unsized(iterator());
        }

        @Override
        public int size() {
          return current().size();
        }
      };
    }

    @Override
    public Set<K> keySet() {
      return new MapView.Keys<>(this);
    }

    @Override
    public Collection<V> values() {
      return new MapView.Values<>(this);
    }
  }

  @Override
  public void close() {
    watch.close();
  }

  @Override
  public String toString() {
    return "LocalCopy[" + layout.prefix().toStringUtf8() + "]";
  }
}
