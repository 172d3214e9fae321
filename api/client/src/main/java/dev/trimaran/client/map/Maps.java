package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.base.value.Codec;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.queue.Turns;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.session.Workers;
import dev.trimaran.client.text.Names;
import dev.trimaran.raft.client.KvClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates the maps and counters of one client, and holds what they share. This class is
 * thread-safe.
 */
public final class Maps {

  final Store store;
  final Session session;
  final Workers workers;

  /** The latest registration of each key. */
  final Map<ByteString, SessionEntry> registrations = new ConcurrentHashMap<>();

  final KeyClasses keyClasses;
  final Turns turns = new Turns();

  /** The first listings of new watches, with the prefixes of their maps. */
  private final Map<CompletableFuture<?>, ByteString> startingWatches = new ConcurrentHashMap<>();

  private final String namespace;

  public Maps(Store store, Session session, Workers workers, String namespace) {
    this.store = store;
    this.session = session;
    this.workers = workers;
    this.namespace = namespace;
    this.keyClasses = new KeyClasses(store);
  }

  public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
    var layout =
        new MapLayout<>(
            KvClient.bytes(namespace + "maps/" + Names.escape(name) + "/"),
            Objects.requireNonNull(keys, "keys"),
            Objects.requireNonNull(values, "values"));
    return new StoredMap<>(this, layout, new Writer(this, List.of()));
  }

  public Counter counter(String name) {
    return new StoredCounter(
        new Writer(this, List.of()), KvClient.bytes(namespace + "counters/" + Names.escape(name)));
  }

  /**
   * Makes writes to a map wait for a watch's first attempt to list it, so that the watch sees each
   * of them.
   */
  void holdWrites(ByteString prefix, CompletableFuture<?> listed) {
    startingWatches.put(listed, prefix);
    var _ = listed.whenComplete((result, failure) -> startingWatches.remove(listed));
  }

  void awaitWatchesOf(ByteString key) {
    try {
      for (var watch : startingWatches.entrySet()) {
        if (key.startsWith(watch.getValue())) {
          Store.completes(watch.getKey(), store.timeout().toNanos());
        }
      }
    } catch (InterruptedException e) {
      throw Store.interrupted();
    }
  }
}
