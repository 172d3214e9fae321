package dev.trimaran.client.cache;

import dev.trimaran.client.failure.TrimaranException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that have been unavailable for a whole timeout, and whose calls therefore fail at once.
 * A call in trouble puts its shard and its primary under suspicion, and any answered call clears
 * them. What is still suspected when the call times out is out, until a probe is answered. This
 * class is thread-safe.
 */
final class Outages {
  private static final int ALL_SHARDS = -1;

  /**
   * The keys of one shard, or of all shards of a primary. Reads can work while writes do not, so
   * each lane has its own scope.
   */
  record Scope(String primary, int shard, Lane lane) {}

  static final class Suspect {
    final Scope scope;

    /** The last key that a caller wanted. */
    volatile byte[] key;

    /** Null until a call has timed out. */
    private volatile @Nullable TrimaranException failure;

    Suspect(Scope scope, byte[] key) {
      this.scope = scope;
      this.key = key;
    }

    void confirm(TrimaranException cause) {
      failure = cause;
    }
  }

  private final Routes routes;
  private final Map<Scope, Suspect> suspects = new ConcurrentHashMap<>();

  Outages(Routes routes) {
    this.routes = routes;
  }

  private List<Scope> scopes(byte[] key, Lane lane) {
    var shard =
        new Scope(
            "", routes.shard(key), lane.tracks() ? new Lane(Lane.Kind.READ, lane.quorum()) : lane);
    return List.of(shard, new Scope(routes.servingPrimary(key), ALL_SHARDS, shard.lane));
  }

  List<Suspect> suspect(byte[] key, Lane lane) {
    return scopes(key, lane).stream()
        .map(scope -> suspects.computeIfAbsent(scope, _ -> new Suspect(scope, key)))
        .toList();
  }

  void answered(byte[] key, Lane lane) {
    if (!suspects.isEmpty()) {
      scopes(key, lane).forEach(suspects::remove);
    }
  }

  void end(Suspect outage) {
    suspects.remove(outage.scope, outage);
  }

  /**
   * Throws if a key is out. Nothing works where even a plain read does not, or where no node is
   * reachable.
   */
  void check(byte[] key, Lane lane) {
    if (suspects.isEmpty()) {
      return;
    }
    for (Lane other : Lane.ALL) {
      for (Scope scope : scopes(key, other)) {
        Suspect suspect = suspects.get(scope);
        TrimaranException failure = suspect == null ? null : suspect.failure;
        if (suspect != null
            && failure != null
            && (other.equals(lane)
                || other.equals(Lane.PLAIN_READS)
                || (other.isReadOnly() && lane.writes())
                || failure instanceof TrimaranException.Unreachable)
            && (scope.primary.isEmpty() || routes.hasFailed(scope.primary))) {
          suspect.key = key;
          throw CacheFailures.stillOut(failure);
        }
      }
    }
  }

  /** Throws if any key is out. */
  void checkAll() {
    for (Suspect suspect : suspects.values()) {
      TrimaranException failure = suspect.failure;
      if (failure != null) {
        throw CacheFailures.stillOut(failure);
      }
    }
  }

  List<Suspect> confirmed() {
    return suspects.values().stream().filter(suspect -> suspect.failure != null).toList();
  }
}
