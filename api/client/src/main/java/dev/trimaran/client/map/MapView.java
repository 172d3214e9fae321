package dev.trimaran.client.map;

import static java.util.Objects.requireNonNull;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A stored map as a {@link ConcurrentMap}. The inherited methods that take a function are replaced,
 * because they would retry forever if the function modifies the value that it receives.
 */
final class MapView<K, V> extends AbstractMap<K, V> implements ConcurrentMap<K, V> {
  private final StoredMap<K, V> map;
  private final MapLayout<K, V> layout;

  MapView(StoredMap<K, V> map, MapLayout<K, V> layout) {
    this.map = map;
    this.layout = layout;
  }

  @Override
  public @Nullable V get(Object key) {
    return layout.asKey(key).flatMap(map::get).orElse(null);
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public @Nullable V put(K key, V value) {
    return map.getAndPut(key, value).orElse(null);
  }

  @Override
  public void putAll(Map<? extends K, ? extends V> entries) {
    entries.forEach(map::put);
  }

  @Override
  public @Nullable V putIfAbsent(K key, V value) {
    return map.getOrPut(key, value).orElse(null);
  }

  @Override
  public @Nullable V remove(Object key) {
    return layout.asKey(key).flatMap(map::getAndRemove).orElse(null);
  }

  @Override
  public boolean remove(Object key, Object value) {
    return layout
        .asKey(key)
        .flatMap(typed -> layout.asValue(value).map(expected -> map.remove(typed, expected)))
        .orElse(false);
  }

  @Override
  public @Nullable V replace(K key, V value) {
    return map.getAndReplace(key, requireNonNull(value, "value")).orElse(null);
  }

  @Override
  public boolean replace(K key, V expected, V value) {
    requireNonNull(value, "value");
    return layout.asValue(expected).isPresent() && map.replace(key, expected, value);
  }

  @Override
  public @Nullable V compute(
      K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
    return map.compute(key, function::apply).orElse(null);
  }

  @Override
  public @Nullable V computeIfPresent(
      K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
    requireNonNull(function, "function");
    return map.compute(key, (_, old) -> old == null ? null : function.apply(key, old)).orElse(null);
  }

  @Override
  public @Nullable V merge(
      K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
    requireNonNull(value, "value");
    requireNonNull(function, "function");
    return map.compute(key, (_, old) -> old == null ? value : function.apply(old, value))
        .orElse(null);
  }

  @Override
  public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
    requireNonNull(function, "function");
    for (K key : keySet()) {
      computeIfPresent(key, (_, old) -> requireNonNull(function.apply(key, old), "value"));
    }
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new Entries();
  }

  @Override
  public Set<K> keySet() {
    return new Keys<>(this);
  }

  @Override
  public Collection<V> values() {
    return new Values<>(this);
  }

  /** A stream fails if its source reports a size that a concurrent write then changes. */
  static <T> Spliterator<T> unsized(Iterator<T> elements) {
    return Spliterators.spliteratorUnknownSize(
        elements, Spliterator.CONCURRENT | Spliterator.NONNULL);
  }

  private static <S, T> Iterator<T> mapped(
      Iterator<S> source, Function<S, T> function, Consumer<S> remover) {
    return new Iterator<>() {
      private @Nullable S last;

      @Override
      public boolean hasNext() {
        return source.hasNext();
      }

      @Override
      public T next() {
        S next = source.next();
        last = next;
        return function.apply(next);
      }

      @Override
      public void remove() {
        if (last == null) {
          throw new IllegalStateException("call next before each remove");
        }
        remover.accept(last);
        last = null;
      }
    };
  }

  private final class Entries extends AbstractSet<Entry<K, V>> {
    @Override
    public Iterator<Entry<K, V>> iterator() {
      return mapped(map.iterator(), WritableEntry::new, entry -> map.remove(entry.getKey()));
    }

    @Override
    public Spliterator<Entry<K, V>> spliterator() {
      return unsized(iterator());
    }

    @Override
    public int size() {
      return Math.clamp(map.size(), 0, Integer.MAX_VALUE);
    }

    @Override
    public boolean contains(Object other) {
      return other instanceof Entry<?, ?> entry
          && entry.getValue() != null
          && entry.getValue().equals(get(entry.getKey()));
    }

    @Override
    public boolean remove(Object other) {
      return other instanceof Entry<?, ?> entry
          && MapView.this.remove(entry.getKey(), entry.getValue());
    }

    /** Keeps an entry that another writer has changed since the filter saw it. */
    @Override
    public boolean removeIf(Predicate<? super Entry<K, V>> filter) {
      boolean hasRemoved = false;
      for (Entry<K, V> entry : map) {
        hasRemoved |= filter.test(entry) && remove(entry);
      }
      return hasRemoved;
    }

    @Override
    public void clear() {
      map.clear();
    }
  }

  private final class WritableEntry extends SimpleEntry<K, V> {
    private static final long serialVersionUID = 1;

    WritableEntry(Entry<K, V> entry) {
      super(entry);
    }

    @Override
    public V setValue(V value) {
      requireNonNull(value, "value");
      map.compute(getKey(), (_, _) -> value);
      return super.setValue(value);
    }
  }

  /** The keys of a map that can change at any time. */
  static final class Keys<K, V> extends AbstractSet<K> {
    private final Map<K, V> map;

    Keys(Map<K, V> map) {
      this.map = map;
    }

    @Override
    public Iterator<K> iterator() {
      Iterator<Entry<K, V>> entries = map.entrySet().iterator();
      return mapped(entries, Entry::getKey, _ -> entries.remove());
    }

    @Override
    public Spliterator<K> spliterator() {
      return unsized(iterator());
    }

    @Override
    public int size() {
      return map.size();
    }

    @Override
    public boolean contains(Object key) {
      return map.containsKey(key);
    }

    @Override
    public boolean remove(Object key) {
      return map.remove(key) != null;
    }

    @Override
    public void clear() {
      map.clear();
    }
  }

  /** The values of a map that can change at any time. */
  static final class Values<K, V> extends AbstractCollection<V> {
    private final Map<K, V> map;

    Values(Map<K, V> map) {
      this.map = map;
    }

    @Override
    public Iterator<V> iterator() {
      Iterator<Entry<K, V>> entries = map.entrySet().iterator();
      return mapped(entries, Entry::getValue, _ -> entries.remove());
    }

    @Override
    public Spliterator<V> spliterator() {
      return unsized(iterator());
    }

    @Override
    public int size() {
      return map.size();
    }

    @Override
    public boolean removeIf(Predicate<? super V> filter) {
      return map.entrySet().removeIf(entry -> filter.test(entry.getValue()));
    }

    @Override
    public void clear() {
      map.clear();
    }
  }
}
