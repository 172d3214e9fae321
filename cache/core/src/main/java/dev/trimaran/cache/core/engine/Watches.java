package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The keys that clients watch with {@code WATCH}. A client's transaction fails if any key that the
 * client watches has changed.
 */
final class Watches {

  private static final long BYTES_PER_KEY = 200;

  private final Map<DatabaseKey, List<Client>> watchers = new HashMap<>();

  /** Estimates the memory of watched keys. The table may hold another client's copy of a key. */
  static long bytes(int keys, long keyBytes) {
    return BYTES_PER_KEY * keys + 2 * keyBytes;
  }

  void watch(Client client, Keyspace keys, byte[] array, int offset, int length) {
    DatabaseKey key = DatabaseKey.of(keys.number(), array, offset, length);
    if (watchers.getOrDefault(key, List.of()).contains(client)) {
      return;
    }
    boolean existed = keys.find(array, offset, length, Access.PEEK) != Keyspace.ABSENT;
    client.watched.add(new WatchedKey(key, existed));
    watchers.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(client);
    client.session.retain(bytes(1, length));
  }

  void unwatch(Client client) {
    for (WatchedKey watched : client.watched) {
      client.session.retain(-bytes(1, watched.key().bytes().length));
      List<Client> clients = watchers.get(watched.key());
      if (clients != null && clients.remove(client) && clients.isEmpty()) {
        watchers.remove(watched.key());
      }
    }
    client.watched.clear();
    client.watched.trimToSize();
  }

  void modified(Keyspace keys, byte[] array, int offset, int length) {
    if (watchers.isEmpty()) {
      return;
    }
    List<Client> clients = watchers.get(DatabaseKey.of(keys.number(), array, offset, length));
    if (clients != null) {
      clients.forEach(client -> client.watchedKeyChanged = true);
    }
  }

  /** Called before a database is flushed or swapped with another database. */
  void beforeFlush(Keyspace keys, Keyspace replacement) {
    watchers.forEach((key, clients) -> {
      if (key.database() == keys.number() && (exists(keys, key) || exists(replacement, key))) {
        clients.forEach(client -> client.watchedKeyChanged = true);
      }
    });
  }

  private static boolean exists(Keyspace keys, DatabaseKey key) {
    byte[] bytes = key.bytes();
    return keys.find(bytes, 0, bytes.length, Access.PEEK) != Keyspace.ABSENT;
  }

  /** Returns whether a watched key has expired, even if the store has not removed it yet. */
  static boolean anyExpired(Client client, IntFunction<Keyspace> databases) {
    for (WatchedKey watched : client.watched) {
      Keyspace keys = databases.apply(watched.key().database());
      if (watched.existed() && !exists(keys, watched.key())) {
        return true;
      }
    }
    return false;
  }
}
