package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.commands.spec.Timeout;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The requests that are blocked on keys, such as {@code BLPOP}. Requests on the same key are served
 * in the order in which they blocked.
 */
final class BlockedRequests {

  private static final long BYTES_PER_KEY = 200;
  private static final Comparator<BlockedRequest> IN_ORDER =
      Comparator.comparingLong(BlockedRequest::order);
  private static final Comparator<BlockedRequest> BY_DEADLINE =
      Comparator.comparingLong(BlockedRequest::deadlineMs).thenComparing(IN_ORDER);

  private final Map<DatabaseKey, TreeSet<BlockedRequest>> byKey = new HashMap<>();
  private final TreeSet<BlockedRequest> byDeadline = new TreeSet<>(BY_DEADLINE);
  private final TreeSet<BlockedRequest> ready = new TreeSet<>(IN_ORDER);
  private long nextOrder;

  long nextOrder() {
    return nextOrder++;
  }

  /**
   * Estimates the memory of a blocked request, assuming that each argument is a key. The bytes are
   * in the request and in the keys, and large arrays waste space.
   */
  static long bytes(Arguments request) {
    return BYTES_PER_KEY * request.count() + 3L * request.span();
  }

  void add(BlockedRequest waiting) {
    waiting.client().session.retain(bytes(waiting.request()));
    for (DatabaseKey key : waiting.keys()) {
      byKey.computeIfAbsent(key, _ -> new TreeSet<>(IN_ORDER)).add(waiting);
    }
    if (waiting.deadlineMs() > 0) {
      byDeadline.add(waiting);
    }
    waiting.client().blockedRequest = waiting;
  }

  void remove(BlockedRequest waiting) {
    waiting.client().session.retain(-bytes(waiting.request()));
    for (DatabaseKey key : waiting.keys()) {
      TreeSet<BlockedRequest> others = byKey.get(key);
      if (others != null && others.remove(waiting) && others.isEmpty()) {
        byKey.remove(key);
      }
    }
    byDeadline.remove(waiting);
    ready.remove(waiting);
    waiting.client().blockedRequest = null;
  }

  /** Marks the requests that are blocked on a changed key as ready to run again. */
  void modified(Keyspace keys, byte[] array, int offset, int length) {
    if (byKey.isEmpty()) {
      return;
    }
    TreeSet<BlockedRequest> waiting =
        byKey.get(DatabaseKey.of(keys.number(), array, offset, length));
    if (waiting != null) {
      ready.addAll(waiting);
    }
  }

  void beforeFlush(int database) {
    byKey.forEach((key, waiting) -> {
      if (key.database() == database) {
        ready.addAll(waiting);
      }
    });
  }

  /** Removes and returns the requests that are ready to run again, oldest first. */
  List<BlockedRequest> takeReady() {
    List<BlockedRequest> taken = new ArrayList<>(ready);
    ready.clear();
    return taken;
  }

  boolean hasReady() {
    return !ready.isEmpty();
  }

  /** Returns a request that has timed out, if there is one. */
  java.util.Optional<BlockedRequest> firstTimedOut(long nowMs) {
    return byDeadline.isEmpty() || byDeadline.first().deadlineMs() > nowMs
        ? java.util.Optional.empty()
        : java.util.Optional.of(byDeadline.first());
  }

  /** Moves all timeouts by {@code ms}. */
  void shift(long ms) {
    for (BlockedRequest waiting : List.copyOf(byDeadline)) {
      boolean isReady = ready.contains(waiting);
      BlockedRequest moved = waiting.withDeadline(Timeout.shifted(waiting.deadlineMs(), ms));
      remove(waiting);
      add(moved);
      if (isReady) {
        ready.add(moved);
      }
    }
  }

  long nextDeadline() {
    return byDeadline.isEmpty() ? Keyspace.NO_EXPIRY : byDeadline.first().deadlineMs();
  }

  /** Returns the keys of a request. */
  static List<DatabaseKey> keys(CommandSpec spec, Arguments request, int database) {
    List<DatabaseKey> keys = new ArrayList<>();
    for (KeyArgument key : KeyPositions.of(spec, request)) {
      keys.add(new DatabaseKey(database, request.copy(key.index())));
    }
    return keys;
  }
}
