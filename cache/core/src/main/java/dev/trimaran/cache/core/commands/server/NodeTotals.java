package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.session.Sessions;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The statistics that {@code INFO} adds up over the nodes of a cluster.
 *
 * @param databases the databases that contain keys, by number
 */
public record NodeTotals(long blockedClients, SortedMap<Integer, Keys> databases) {

  public static final NodeTotals NONE = new NodeTotals(0, Collections.emptySortedMap());

  /**
   * The keys of one database.
   *
   * @param expires the number of keys that have a TTL
   */
  public record Keys(long count, long expires, long averageTtlMs) {

    Keys plus(Keys other) {
      long withTtl = expires + other.expires;
      double shift = (double) (other.averageTtlMs - averageTtlMs) * other.expires;
      return new Keys(
          count + other.count, withTtl, withTtl == 0 ? 0 : averageTtlMs + (long) (shift / withTtl));
    }

    /** Returns the value of the database's line in {@code INFO keyspace}. */
    public String infoValue() {
      return "keys=" + count + ",expires=" + expires + ",avg_ttl=" + averageTtlMs;
    }
  }

  /** Returns the totals of this node. */
  public static NodeTotals of(Sessions sessions, Databases all) {
    return new NodeTotals(sessions.all().stream().filter(Session::isBlocked).count(), keys(all));
  }

  static SortedMap<Integer, Keys> keys(Databases all) {
    SortedMap<Integer, Keys> byNumber = new TreeMap<>();
    for (int number = 0; number < all.count(); number++) {
      Keyspace keys = all.database(number);
      if (keys.size() > 0) {
        byNumber.put(number, new Keys(keys.size(), keys.volatileSize(), keys.averageTtlMs()));
      }
    }
    return byNumber;
  }

  public NodeTotals plus(NodeTotals other) {
    SortedMap<Integer, Keys> sum = new TreeMap<>(databases);
    other.databases.forEach((number, keys) -> sum.merge(number, keys, Keys::plus));
    return new NodeTotals(blockedClients + other.blockedClients, sum);
  }
}
