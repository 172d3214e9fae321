package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapChange;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.client.api.Registration;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A map whose entries are the keys with one prefix. */
final class StoredMap<K, V> implements DistributedMap<K, V> {
  private final Maps maps;
  private final MapLayout<K, V> layout;
  private final Writer writer;

  StoredMap(Maps maps, MapLayout<K, V> layout, Writer writer) {
    this.maps = maps;
    this.layout = layout;
    this.writer = writer;
  }

  @Override
  public Optional<V> get(K key) {
    return writer.read(layout.encodeKey(key)).map(layout::decodeValue);
  }

  @Override
  public void put(K key, V value) {
    writer.write(putting(key, value));
  }

  private RequestOp putting(K key, V value) {
    return Requests.put(layout.encodeKey(key), layout.encodeValue(value), 0);
  }

  @Override
  public boolean putIfAbsent(K key, V value) {
    return writeIf(key, Optional::isEmpty, putting(key, value));
  }

  @Override
  public boolean replace(K key, V expected, V value) {
    return writeIf(key, hasValue(expected), putting(key, value));
  }

  @Override
  public boolean remove(K key) {
    return writeIf(key, Optional::isPresent, Requests.delete(layout.encodeKey(key)));
  }

  @Override
  public boolean remove(K key, V expected) {
    return writeIf(key, hasValue(expected), Requests.delete(layout.encodeKey(key)));
  }

  /**
   * Equal values can have different JSON, and a class may lack {@code equals}, so either match
   * counts.
   */
  private Predicate<Optional<KeyValue>> hasValue(V expected) {
    ByteString bytes = layout.encodeValue(expected);
    return current ->
        current
            .filter(entry ->
                entry.getValue().equals(bytes)
                    || Objects.deepEquals(expected, layout.decodeValue(entry)))
            .isPresent();
  }

  private boolean writeIf(K key, Predicate<Optional<KeyValue>> condition, RequestOp write) {
    return writer.update(
        layout.encodeKey(key),
        current ->
            condition.test(current)
                ? new Writer.Step<>(Optional.of(write), true)
                : new Writer.Step<>(Optional.empty(), false));
  }

  @Override
  public Optional<V> compute(K key, BiFunction<? super K, @Nullable V, @Nullable V> function) {
    return writer.update(
        layout.encodeKey(key),
        current -> {
          Optional<V> next =
              Optional.ofNullable(
                  function.apply(key, current.map(layout::decodeValue).orElse(null)));
          return new Writer.Step<>(
              next.map(value -> putting(key, value))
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
        KeyValue entry = listing.next();
        return Map.entry(layout.decodeKey(entry), layout.decodeValue(entry));
      }
    };
  }

  @Override
  public DistributedMap<K, V> fencedBy(LockHandle lock) {
    return new StoredMap<>(maps, layout, writer.fencedBy(lock));
  }

  @Override
  public Registration register(K key, V value) {
    return SessionEntry.register(maps, writer, layout.encodeKey(key), layout.encodeValue(value));
  }

  @Override
  public MapWatch watch(Consumer<MapChange<K, V>> listener) {
    var watcher =
        new MapWatcher<>(maps.store, layout, Objects.requireNonNull(listener, "listener"));
    watcher.list();
    return maps.workers.start("watch of " + layout.prefix().toStringUtf8(), watcher)::close;
  }

  @Override
  public String toString() {
    return "DistributedMap[" + layout.prefix().toStringUtf8() + "]";
  }
}
