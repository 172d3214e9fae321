package dev.trimaran.client.cache;

import dev.trimaran.base.codec.Reservations;
import dev.trimaran.base.resp.RespParser;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The encoded entries of one named cache. All reads and writes pass here, to keep the near caches
 * current.
 */
final class Entries {
  /** The maximum number of keys in one round trip. Each round trip has its own timeout. */
  private static final int PAGE_KEYS = 512;

  private static final byte[] MULTI = Resp.command("MULTI");
  private static final byte[] EXEC = Resp.command("EXEC");

  final Region region;
  final CacheOptions options;
  final @Nullable NearCache near;

  private final Nodes nodes;
  private final Lane reads;
  private final Lane trackedReads;
  private final Lane writes;

  Entries(Nodes nodes, Region region, CacheOptions options) {
    this.nodes = nodes;
    this.region = region;
    this.options = options;
    near = region.nearCache(options);
    boolean quorum = options.reads() == CacheOptions.Reads.QUORUM;
    reads = new Lane(Lane.Kind.READ, quorum);
    trackedReads = new Lane(Lane.Kind.TRACKED_READ, quorum);
    writes = new Lane(Lane.Kind.WRITE, quorum);
  }

  /** Sends a command that may be repeated, and whose first argument is a key. */
  Object read(Object... words) {
    return nodes.call(reads, words);
  }

  /** Sends {@code GETLEASE} or {@code DELLEASE}. */
  Object lease(Object... words) {
    return nodes.call(new Lane(Lane.Kind.LEASE, reads.quorum()), words);
  }

  /** Returns the server's value or {@link Resp#NIL} for each key of a page. */
  List<Object> fetch(List<Key> page) {
    if (near != null) {
      try {
        return fetchInto(near, page);
      } catch (Rejected e) {
        // When it is full, Redis up to 7.2 rejects even the reads of a transaction.
        if (!e.code().equals("CACHE_FULL")) {
          throw e;
        }
      }
    }
    List<byte[]> commands = new ArrayList<>(page.size());
    page.forEach(key -> commands.add(Resp.command("GET", region.name(key))));
    return nodes.callAll(reads, region.name(page.getFirst()), commands);
  }

  private List<Object> fetchInto(NearCache cache, List<Key> page) {
    List<byte[]> commands = new ArrayList<>();
    for (Key key : page) {
      // Outside a transaction, the TTL could belong to a later value.
      byte[] name = region.name(key);
      Collections.addAll(
          commands, MULTI, Resp.command("GET", name), Resp.command("PTTL", name), EXEC);
    }
    List<NearCache.Read> reserved = page.stream().map(cache::reserve).toList();
    try {
      List<Object> replies = nodes.callAll(trackedReads, region.name(page.getFirst()), commands);
      List<Object> values = new ArrayList<>();
      for (int i = 0; i < page.size(); i++) {
        List<?> result = (List<?>) replies.get(4 * i + 3);
        if (result.get(0) instanceof RespParser.Failure(String text)) {
          throw CacheFailures.ofReply("the cache", text);
        }
        if (result.get(0) instanceof byte[] value
            && !Reservations.isReservation(value)
            && result.get(1) instanceof Long ttlMs) {
          cache.complete(reserved.get(i), value, ttlMs);
        }
        values.add(result.get(0));
      }
      return values;
    } finally {
      reserved.forEach(cache::release);
    }
  }

  /** Sends a command that must run at most once, and returns whether it changed the key. */
  boolean write(String command, Key key, List<?> arguments, List<?> expiry) {
    return write(List.of(key), each -> command(command, each, arguments, expiry)) == 1;
  }

  /** Sends a command for each key of a page, and returns the number of changed keys. */
  long write(List<Key> page, Function<Key, byte[]> command) {
    List<byte[]> commands = new ArrayList<>(page.size());
    page.forEach(key -> commands.add(command.apply(key)));
    try {
      long changed = 0;
      for (Object reply : nodes.callAll(writes, region.name(page.getFirst()), commands)) {
        changed += reply instanceof byte[] || reply.equals(1L) ? 1 : 0;
      }
      return changed;
    } finally {
      // Doing this before the write would let a concurrent read store the old value again.
      page.forEach(region::invalidate);
    }
  }

  byte[] command(String command, Key key, List<?> arguments, List<?> expiry) {
    List<Object> words = new ArrayList<>();
    Collections.addAll(words, command, region.name(key));
    words.addAll(arguments);
    words.addAll(expiry);
    return Resp.command(words.toArray());
  }

  /** Divides keys into pages whose keys have the same primary. */
  List<List<Key>> pages(Collection<Key> keys) {
    List<List<Key>> pages = new ArrayList<>();
    for (List<Key> group :
        keys.stream()
            .collect(Collectors.groupingBy(key -> nodes.nodeOf(region.name(key))))
            .values()) {
      for (int from = 0; from < group.size(); from += PAGE_KEYS) {
        pages.add(group.subList(from, Math.min(group.size(), from + PAGE_KEYS)));
      }
    }
    return pages;
  }

  /** Finds the keys that have entries. */
  void scan(Consumer<List<Key>> found) {
    scan("", keys -> found.accept(keys.filter(key -> !region.markers.isMarker(key)).toList()));
  }

  /** Finds the keys that are being loaded. */
  void scanLoads(Consumer<List<Key>> found) {
    LoadMarkers markers = region.markers;
    scan(
        LoadMarkers.LABEL,
        keys -> found.accept(keys.filter(markers::isMarker).map(markers::loadedKey).toList()));
  }

  private void scan(String start, Consumer<Stream<Key>> found) {
    Object cursor = "0";
    do {
      List<?> reply =
          (List<?>)
              nodes.callForAllKeys(
                  reads,
                  region.prefix,
                  "SCAN",
                  cursor,
                  "MATCH",
                  region.pattern(start),
                  "COUNT",
                  PAGE_KEYS);
      cursor = Resp.toText(reply.get(0));
      found.accept(((List<?>) reply.get(1)).stream().map(name -> region.key((byte[]) name)));
    } while (!cursor.equals("0"));
  }
}
