package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LocalCopy;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapChange;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.client.api.Registration;
import dev.trimaran.client.codec.Codecs;
import dev.trimaran.client.codec.KeyChanges;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A map whose entries are the keys with one prefix. */
final class StoredMap<K, V> implements DistributedMap<K, V> {
  private final Maps maps;
  private final MapLayout<K, V> layout;
  private final Writer writer;
  private final @Nullable KeyChanges keyChanges;

  StoredMap(Maps maps, MapLayout<K, V> layout, Writer writer) {
    this.maps = maps;
    this.layout = layout;
    this.writer = writer;
    this.keyChanges = KeyChanges.of(layout.keys()).orElse(null);
  }

  private ByteString find(K key, boolean isWrite) {
    return checked(key, layout.encodeKey(key), isWrite);
  }

  private ByteString newKey(K key) {
    return checked(key, layout.encodeNewKey(key), true);
  }

  private ByteString checked(K key, ByteString name, boolean isWrite) {
    if (keyChanges != null) {
      maps.keyClasses.check(layout.prefix(), keyChanges, key, name, isWrite);
    }
    return name;
  }

  @Override
  public Optional<V> get(K key) {
    return writer.read(find(key, false)).map(layout::decodeValue);
  }

  @Override
  public void put(K key, V value) {
    writer.write(putting(key, value));
  }

  private RequestOp putting(K key, V value) {
    return Requests.put(newKey(key), layout.encodeValue(value), 0);
  }

  private RequestOp updating(K key, Optional<KeyValue> current, V value) {
    byte[] stored = current.map(entry -> entry.getValue().toByteArray()).orElse(null);
    ByteString name = layout.encodeNewKey(key);
    ByteString bytes = ByteString.copyFrom(Codecs.forUpdate(layout.values(), stored, value));
    if (current.isPresent() && current.get().getLease() != 0) {
      return Requests.putKeepingLease(name, bytes);
    }
    // A registered entry is absent between the loss of the session and its restoration.
    boolean isRegistered = current.isEmpty() && maps.registrations.containsKey(name);
    return Requests.put(name, bytes, isRegistered ? maps.session.lease().id() : 0);
  }

  @Override
  public boolean putIfAbsent(K key, V value) {
    return writeIf(key, Optional::isEmpty, putting(key, value));
  }

  @Override
  public boolean replace(K key, V expected, V value) {
    Objects.requireNonNull(value, "value");
    Predicate<Optional<KeyValue>> isExpected = hasValue(expected);
    return writer.update(
        find(key, true),
        current ->
            isExpected.test(current)
                ? new Writer.Step<>(Optional.of(updating(key, current, value)), true)
                : new Writer.Step<>(Optional.empty(), false));
  }

  @Override
  public boolean remove(K key) {
    return writeIf(key, Optional::isPresent, Requests.delete(find(key, true)));
  }

  @Override
  public boolean remove(K key, V expected) {
    return writeIf(key, hasValue(expected), Requests.delete(find(key, true)));
  }

  /**
   * Equal values can have different JSON, and a class may lack {@code equals}, so any match counts.
   */
  private Predicate<Optional<KeyValue>> hasValue(V expected) {
    ByteString bytes =
        ByteString.copyFrom(
            Codecs.forComparison(layout.values(), Objects.requireNonNull(expected, "expected")));
    return current ->
        current
            .filter(entry ->
                entry.getValue().equals(bytes) || isEqual(expected, layout.decodeValue(entry)))
            .isPresent();
  }

  private static boolean isEqual(Object expected, Object stored) {
    return expected.equals(stored)
        || Comparison.between(expected, stored, Comparison.Rules.DEFAULT) == null;
  }

  Optional<V> getAndPut(K key, V value) {
    RequestOp put = putting(key, value);
    return getAndWrite(key, current -> Optional.of(put));
  }

  /** Returns the existing value, or stores the given value and returns empty. */
  Optional<V> getOrPut(K key, V value) {
    RequestOp put = putting(key, value);
    return getAndWrite(key, current -> current.isEmpty() ? Optional.of(put) : Optional.empty());
  }

  Optional<V> getAndReplace(K key, V value) {
    return getAndWrite(key, current -> current.map(entry -> updating(key, current, value)));
  }

  Optional<V> getAndRemove(K key) {
    return getAndWrite(key, current -> current.map(entry -> Requests.delete(entry.getKey())));
  }

  /** Decodes the previous value before the write, so that a failure to decode it has no effect. */
  private Optional<V> getAndWrite(K key, Function<Optional<KeyValue>, Optional<RequestOp>> write) {
    return writer.update(
        find(key, true),
        current -> new Writer.Step<>(write.apply(current), current.map(layout::decodeValue)));
  }

  private boolean writeIf(K key, Predicate<Optional<KeyValue>> condition, RequestOp write) {
    return writer.update(
        find(key, true),
        current ->
            condition.test(current)
                ? new Writer.Step<>(Optional.of(write), true)
                : new Writer.Step<>(Optional.empty(), false));
  }

  @Override
  public Optional<V> compute(K key, BiFunction<? super K, @Nullable V, @Nullable V> function) {
    return writer.change(
        find(key, true),
        current -> {
          Optional<V> next =
              Optional.ofNullable(
                  function.apply(key, current.map(layout::decodeValue).orElse(null)));
          return new Writer.Step<>(
              next.map(value -> updating(key, current, value))
                  .or(() -> current.map(entry -> Requests.delete(entry.getKey()))),
              next);
        });
  }

  @Override
  public long size() {
    return maps.store.range(layout.range().setCountOnly(true).build()).getCount();
  }

  @Override
  public void clear() {
    writer.write(
        RequestOp.newBuilder()
            .setRequestDeleteRange(
                DeleteRangeRequest.newBuilder().setKey(layout.prefix()).setRangeEnd(layout.end()))
            .build());
  }

  @Override
  public Iterator<Map.Entry<K, V>> iterator() {
    var listing = new Listing(maps.store, layout.range());
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return listing.hasNext();
      }

      @Override
      public Map.Entry<K, V> next() {
        return layout.decodeEntry(listing.next());
      }
    };
  }

  @Override
  public DistributedMap<K, V> fencedBy(LockHandle lock) {
    return new StoredMap<>(maps, layout, writer.fencedBy(lock));
  }

  @Override
  public Registration register(K key, V value) {
    return SessionEntry.register(maps, writer, newKey(key), layout.encodeValue(value));
  }

  @Override
  public MapWatch watch(Consumer<MapChange<K, V>> listener) {
    Objects.requireNonNull(listener, "listener");
    MapWatcher.Listener decoding =
        (entry, isRemoved, revision) -> {
          Optional<V> value = isRemoved ? Optional.empty() : Optional.of(layout.decodeValue(entry));
          listener.accept(new MapChange<>(layout.decodeKey(entry), value, revision));
        };
    RunningWatch watch = RunningWatch.start(maps, layout, decoding);
    watch.awaitFirstListing(maps, layout.prefix());
    return watch;
  }

  @Override
  public ConcurrentMap<K, V> asMap() {
    return new MapView<>(this, layout);
  }

  @Override
  public LocalCopy<K, V> localCopy() {
    return new WatchedCopy<>(maps, layout);
  }

  @Override
  public String toString() {
    return "DistributedMap[" + layout.prefix().toStringUtf8() + "]";
  }
}
