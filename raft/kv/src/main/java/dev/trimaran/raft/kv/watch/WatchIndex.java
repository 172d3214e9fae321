package dev.trimaran.raft.kv.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A set of watches in insertion order, indexed by the keys that they watch. */
final class WatchIndex {

  private final Set<Watcher> all = new LinkedHashSet<>();
  private final Map<ByteString, Set<Watcher>> byKey = new HashMap<>();
  private final SpanIndex bySpan = new SpanIndex();

  static WatchIndex of(List<Watcher> watches) {
    var index = new WatchIndex();
    watches.forEach(index::add);
    return index;
  }

  Set<Watcher> all() {
    return all;
  }

  void add(Watcher watch) {
    if (!all.add(watch)) {
      return;
    }
    if (watch.spec.span().isSingleKey()) {
      byKey.computeIfAbsent(key(watch), _ -> new LinkedHashSet<>(2)).add(watch);
    } else {
      bySpan.add(watch);
    }
  }

  void remove(Watcher watch) {
    if (!all.remove(watch)) {
      return;
    }
    if (watch.spec.span().isSingleKey()) {
      byKey.computeIfPresent(
          key(watch),
          (key, same) -> {
            same.remove(watch);
            return same.isEmpty() ? null : same;
          });
    } else {
      bySpan.remove(watch);
    }
  }

  /** Moves a watch to the end of the iteration order. */
  void moveToEnd(Watcher watch) {
    if (all.remove(watch)) {
      all.add(watch);
    }
  }

  void covering(byte[] key, Consumer<Watcher> consumer) {
    Set<Watcher> exact = byKey.get(UnsafeByteOperations.unsafeWrap(key));
    if (exact != null) {
      exact.forEach(consumer);
    }
    bySpan.covering(key, consumer);
  }

  private static ByteString key(Watcher watch) {
    return UnsafeByteOperations.unsafeWrap(watch.spec.span().key());
  }
}
