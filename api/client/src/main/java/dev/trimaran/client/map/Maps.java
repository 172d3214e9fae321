package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.session.Workers;
import dev.trimaran.client.text.Names;
import dev.trimaran.raft.client.KvClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Creates the maps and counters of one client, and holds what they share. This class is
 * thread-safe.
 */
public final class Maps {
  private static final int COUNTER_STRIPES = 64;

  final Store store;
  final Session session;
  final Workers workers;

  /** The latest registration of each key. */
  final Map<ByteString, SessionEntry> registrations = new ConcurrentHashMap<>();

  private final String namespace;
  private final List<ReentrantLock> counterTurns =
      Stream.generate(() -> new ReentrantLock(true)).limit(COUNTER_STRIPES).toList();

  public Maps(Store store, Session session, Workers workers, String namespace) {
    this.store = store;
    this.session = session;
    this.workers = workers;
    this.namespace = namespace;
  }

  public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
    var layout =
        new MapLayout<>(
            KvClient.bytes(namespace + "maps/" + Names.escape(name) + "/"),
            Objects.requireNonNull(keys, "keys"),
            Objects.requireNonNull(values, "values"));
    return new StoredMap<>(this, layout, new Writer(store, List.of()));
  }

  public Counter counter(String name) {
    return new StoredCounter(
        store,
        KvClient.bytes(namespace + "counters/" + Names.escape(name)),
        counterTurns.get(Math.floorMod(name.hashCode(), COUNTER_STRIPES)));
  }
}
