package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.cache.node.persistence.Persistence;
import org.jspecify.annotations.Nullable;

/** Collects the statistics of a node. */
final class Stats {

  private Stats() {}

  static CacheStats of(
      Store store, CacheListener listener, @Nullable Persistence persistence, long commands) {
    long keys = 0;
    long volatileKeys = 0;
    for (int i = 0; i < store.count(); i++) {
      keys += store.database(i).size();
      volatileKeys += store.database(i).volatileSize();
    }
    return new CacheStats(
        listener.connections().size(),
        listener.accepted(),
        listener.rejected(),
        commands,
        keys,
        volatileKeys,
        store.usedBytes(),
        store.effectiveMaxBytes(),
        store.hits(),
        store.misses(),
        store.expired(),
        store.evicted(),
        persistence == null ? 0 : persistence.log().bytes(),
        persistence == null ? 0 : persistence.saved().lastMs());
  }
}
