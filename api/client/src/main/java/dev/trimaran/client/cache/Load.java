package dev.trimaran.client.cache;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call that may have to load its value, under a lease if the server has leases. */
final class Load {
  private static final Logger LOG = LoggerFactory.getLogger(Load.class);

  /** A reply to {@code GETLEASE}. Without a value or a token, another client is loading. */
  private record Lease(Object value, Object token) {}

  private final Caches caches;
  private final Entries entries;
  private final Key key;
  private final Key marker;
  private final byte[] name;
  private final List<?> expiry;
  private final Supplier<byte[]> loader;

  Load(Caches caches, Entries entries, Key key, List<?> expiry, Supplier<byte[]> loader) {
    this.caches = caches;
    this.entries = entries;
    this.key = key;
    this.marker = entries.region.markers.of(key);
    this.name = entries.region.name(key);
    this.expiry = expiry;
    this.loader = loader;
  }

  byte[] getOrLoad() {
    return caches.flights.share(name, entries.options, this::fetch);
  }

  byte[] getOrRefresh() {
    Lease lease = lease();
    if (!caches.hasLeases) {
      throw CacheFailures.unsupported(
          "getOrRefresh needs soft TTLs, which this server does not have",
          "use getOrLoad with Redis and Valkey");
    }
    Object token = lease == null ? RespParser.NIL : lease.token();
    if (lease != null && lease.value() instanceof byte[] value) {
      entries.region.remoteHits.increment();
      if (token instanceof byte[] granted) {
        caches.inBackground(() -> refresh(granted));
      }
      return value;
    }
    entries.region.misses.increment();
    if (token instanceof byte[] granted) {
      release(
          granted); // Only a flight may load, so that it can share a failure and detect a deadlock.
    }
    return getOrLoad();
  }

  private void refresh(byte[] token) {
    try {
      loadUnderLease(token);
    } catch (RuntimeException e) {
      LOG.warn("Cannot refresh a stale value; the next read will try again", e);
    }
  }

  /**
   * Polls while another client loads, because {@code GETLEASE WAIT} would block a shared
   * connection.
   */
  private byte[] fetch() {
    for (long polls = 1; ; Nodes.pause(polls++)) {
      Lease lease = lease();
      if (lease == null) {
        return fetchWithoutLease();
      }
      if (lease.value() instanceof byte[] value) {
        if (lease.token() instanceof byte[] token) {
          release(token);
        }
        return value;
      }
      if (lease.token() instanceof byte[] token) {
        return loadUnderLease(token);
      }
    }
  }

  /**
   * Returns null if the server has no leases, or cannot grant any, for example because its disk is
   * full.
   */
  private @Nullable Lease lease() {
    if (!caches.hasLeases) {
      return null;
    }
    try {
      List<?> reply =
          (List<?>) entries.lease("GETLEASE", name, entries.options.loadLease().toMillis());
      return new Lease(reply.get(1), reply.get(2));
    } catch (Rejected e) {
      switch (e.reason()) {
        case UNSUPPORTED -> {
          entries.read(
              "EXISTS", name); // Fails too if the connection's settings are what is unsupported.
          caches.hasLeases = false;
        }
        case FAILED -> caches.warnNotStored(e);
        default -> throw e;
      }
      return null;
    }
  }

  private byte[] fetchWithoutLease() {
    if (entries.read("GET", name) instanceof byte[] cached) {
      return cached;
    }
    byte[] value = loader.get();
    if (!caches.hasLeases) {
      store(() -> entries.write("SET", key, List.of(value, "NX"), expiry));
    }
    return value;
  }

  private byte[] loadUnderLease(byte[] token) {
    boolean isStored = false;
    try {
      // The marker must exist before the loader starts. It cannot share the lease's round trip,
      // because all requests for leases would then wait for its replication, and fail with it.
      List<?> lifetime = List.of("PX", entries.options.loadLease().toMillis());
      boolean isMarked = attempt(() -> entries.write("SET", marker, List.of(token), lifetime));
      byte[] value = loader.get();
      if (isMarked) {
        isStored = store(() -> fill(token, value));
      }
      return value;
    } finally {
      if (!isStored) {
        // This thread may be interrupted, or may have just waited for an unreachable cache.
        caches.inBackground(() -> {
          release(token);
          unmark(token);
        });
      }
    }
  }

  /** Stores the value and then removes the marker, in the order on which {@code clear} relies. */
  private boolean fill(byte[] token, byte[] value) {
    // If the marker was evicted, a clear may have missed this load.
    if (!(entries.read("GET", entries.region.name(marker)) instanceof byte[] marked)
        || !Arrays.equals(marked, token)) {
      return false;
    }
    byte[] set = entries.command("SETLEASE", key, List.of(token, value), expiry);
    byte[] unmark = entries.command("DELIFEQ", marker, List.of(token), List.of());
    return entries.write(List.of(key, marker), each -> each.equals(key) ? set : unmark) == 2;
  }

  private boolean store(BooleanSupplier write) {
    boolean isStored = attempt(write);
    if (isStored) {
      entries.region.puts.increment();
    }
    return isStored;
  }

  /** Returns false if the write failed, which is no reason to withhold the loaded value. */
  private boolean attempt(BooleanSupplier write) {
    try {
      return write.getAsBoolean();
    } catch (TrimaranException e) {
      // The removal of the marker makes a rejected write look partly applied.
      caches.warnNotStored(e.getCause() instanceof Rejected cause ? cause : e);
      return false;
    }
  }

  private void unmark(byte[] token) {
    try {
      entries.write("DELIFEQ", marker, List.of(token), List.of());
    } catch (TrimaranException e) {
      LOG.debug("Cannot remove the marker of a load; it will expire", e);
    }
  }

  private void release(byte[] token) {
    try {
      entries.lease("DELLEASE", name, token);
    } catch (TrimaranException e) {
      LOG.debug("Cannot release a load lease; it will expire", e);
    }
  }
}
