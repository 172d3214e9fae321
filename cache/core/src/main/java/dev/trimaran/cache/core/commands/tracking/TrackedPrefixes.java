package dev.trimaran.cache.core.commands.tracking;

import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The key prefixes that clients track in broadcast mode. For each prefix, this class collects the
 * keys that have changed since the last invalidation message for that prefix.
 */
final class TrackedPrefixes {

  private static final long NO_CLIENT = 0;
  private static final long BYTES_PER_PREFIX = 400;
  private static final long BYTES_PER_CHANGE = 100;

  private static final class Prefix {
    final Set<ClientTracking> trackers = new LinkedHashSet<>();

    /** The changed keys in sorted order, each with the ID of the client that changed it last. */
    final TreeMap<Name, Long> changed = new TreeMap<>();

    /** Whether the changed keys did not fit, so that all keys must be invalidated. */
    boolean overflowed;
  }

  private final TreeMap<Name, Prefix> byPrefix = new TreeMap<>();
  private boolean pending;
  private long pendingBytes;

  /** Estimates the memory of tracked prefixes. */
  static long bytes(int prefixes, long prefixBytes) {
    return BYTES_PER_PREFIX * prefixes + 2 * prefixBytes;
  }

  /** Discards the changed keys if they use more than the given memory. */
  void limitPending(long maxBytes) {
    if (pendingBytes > maxBytes) {
      pendingBytes = 0;
      for (Prefix prefix : byPrefix.values()) {
        prefix.overflowed |= !prefix.changed.isEmpty();
        prefix.changed.clear();
      }
    }
  }

  int prefixes() {
    return byPrefix.size();
  }

  /** Returns whether any changes have not been broadcast yet. */
  boolean hasPending() {
    return pending;
  }

  void add(ClientTracking tracker, Name prefix) {
    byPrefix.computeIfAbsent(prefix, _ -> new Prefix()).trackers.add(tracker);
    if (tracker.prefixes.add(prefix)) {
      tracker.session.retain(bytes(1, prefix.bytes().length));
    }
  }

  void remove(ClientTracking tracker) {
    for (Name name : tracker.prefixes) {
      tracker.session.retain(-bytes(1, name.bytes().length));
      Prefix prefix = byPrefix.get(name);
      if (prefix != null && prefix.trackers.remove(tracker) && prefix.trackers.isEmpty()) {
        byPrefix.remove(name);
      }
    }
    tracker.prefixes.clear();
  }

  /** Records that a client changed a key. */
  void modified(Name key, ClientTracking writer) {
    modified(key, writer.session.id());
  }

  void modified(Name key) {
    modified(key, NO_CLIENT);
  }

  private void modified(Name key, long writer) {
    for (Map.Entry<Name, Prefix> each : byPrefix.entrySet()) {
      if (key.startsWith(each.getKey()) && !each.getValue().overflowed) {
        Long earlier = each.getValue().changed.put(key, writer);
        pendingBytes += earlier == null ? BYTES_PER_CHANGE + key.bytes().length : 0;
        pending = true;
      }
    }
  }

  /**
   * Sends the pending invalidations. Each client receives one message for each of its prefixes that
   * has changed keys, and the keys in a message are sorted.
   */
  void send(BiConsumer<ClientTracking, Consumer<Reply>> send) {
    pending = false;
    pendingBytes = 0;
    for (Prefix prefix : byPrefix.values()) {
      if (prefix.overflowed) {
        prefix.overflowed = false;
        prefix.trackers.forEach(tracker -> send.accept(tracker, Reply::nil));
      }
      if (prefix.changed.isEmpty()) {
        continue;
      }
      Reply all = message(prefix.changed, NO_CLIENT);
      for (ClientTracking tracker : prefix.trackers) {
        Reply message =
            tracker.options.noLoop() ? message(prefix.changed, tracker.session.id()) : all;
        if (message.length() > 0) {
          send.accept(tracker, reply -> reply.append(message));
        }
      }
      prefix.changed.clear();
    }
  }

  /**
   * Encodes the changed keys as an array, omitting the keys that were last changed by the client
   * with the ID {@code excludedClient}. The result is empty if no keys remain.
   */
  private static Reply message(Map<Name, Long> changed, long excludedClient) {
    Reply message = new Reply();
    int count = 0;
    for (long writer : changed.values()) {
      count += writer == NO_CLIENT || writer != excludedClient ? 1 : 0;
    }
    if (count > 0) {
      message.array(count);
      changed.forEach((key, writer) -> {
        if (writer == NO_CLIENT || writer != excludedClient) {
          message.bulk(key.bytes());
        }
      });
    }
    return message;
  }
}
