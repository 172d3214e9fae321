package dev.trimaran.cache.core.commands.tracking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.session.Sessions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the invalidation messages of {@code CLIENT TRACKING}. As in Redis, keys are tracked by
 * name, regardless of their database. A client that has read a key receives one message when the
 * key next changes. It receives no further messages for the key until it reads the key again.
 *
 * <p>If the recipient's own request is running (between {@link #begin} and {@link #end}), the
 * message is held back until the reply has been written. A message therefore never appears in the
 * middle of a reply, even in a transaction. Other clients receive their messages immediately.
 */
public final class Tracking {

  /** The default maximum number of tracked keys ({@code tracking-table-max-keys}). */
  public static final long DEFAULT_LIMIT = 1_000_000;

  private static final byte[] INVALIDATE = "invalidate".getBytes(US_ASCII);
  private static final byte[] REDIRECT_BROKEN = "tracking-redir-broken".getBytes(US_ASCII);
  private static final byte[] MESSAGE = "message".getBytes(US_ASCII);
  private static final byte[] CHANNEL = "__redis__:invalidate".getBytes(US_ASCII);

  private static final long BYTES_PER_KEY = 150;
  private static final long MIN_PENDING_BYTES = 256 << 10;

  private record Deferred(ClientTracking tracker, Consumer<Reply> keys) {}

  private final Sessions sessions;
  private final Map<Long, ClientTracking> trackers = new HashMap<>();
  private LinkedHashMap<Name, Readers> readers = new LinkedHashMap<>();
  private final TrackedPrefixes broadcasts = new TrackedPrefixes();
  private final List<Deferred> deferred = new ArrayList<>();

  /** The clients whose deferred messages did not fit. All of their keys are invalidated instead. */
  private final Set<ClientTracking> deferredFlushes = new LinkedHashSet<>();

  private long deferredBytes;
  private long bytes;
  private long limitBytes = Long.MAX_VALUE;
  private @Nullable ClientTracking latest;

  /** Whether the request of {@link #latest} has not ended yet. */
  private boolean inRequest;

  private boolean active;
  private long limit = DEFAULT_LIMIT;
  private long items;

  public Tracking(Sessions sessions) {
    this.sessions = sessions;
  }

  // Enabling and disabling tracking.

  void enable(ClientTracking tracker, TrackingOptions options) {
    options.check(tracker);
    active = true;
    trackers.put(tracker.session.id(), tracker);
    tracker.on = true;
    tracker.redirectBroken = false;
    tracker.options = options;
    options.prefixes().forEach(prefix -> broadcasts.add(tracker, prefix));
    if (options.broadcast() && options.prefixes().isEmpty()) {
      broadcasts.add(tracker, new Name(new byte[0]));
    }
  }

  /** Turns tracking off for a client. */
  public void disable(ClientTracking tracker) {
    if (tracker.on) {
      broadcasts.remove(tracker);
      trackers.remove(tracker.session.id());
      tracker.on = false;
      tracker.redirectBroken = false;
      tracker.caching = false;
      tracker.options = TrackingOptions.NONE;
    }
  }

  /**
   * Stops tracking for a client that has disconnected. If no other client has tracking enabled,
   * also clears the table of tracked keys.
   */
  public void close(ClientTracking tracker) {
    disable(tracker);
    if (trackers.isEmpty()) {
      clearReaders();
      active = false;
    }
  }

  // Requests and key changes.

  /** Marks the start of a request from this client. */
  public void begin(ClientTracking tracker) {
    if (latest != tracker) { // An unnecessary store costs a memory fence with G1.
      latest = tracker;
    }
    inRequest = true;
  }

  /**
   * Marks the end of a client's request, and sends the messages that were held back during the
   * request. Also ends the effect of a preceding {@code CLIENT CACHING}, unless a transaction is
   * still open or this request was itself a {@code CLIENT} command.
   *
   * @param queueing whether the client's transaction is still open
   * @param spec the request's command, or null if the command is unknown
   */
  public void end(ClientTracking tracker, boolean queueing, @Nullable CommandSpec spec) {
    inRequest = false;
    if (tracker.caching) {
      tracker.caching = queueing || (spec != null && spec.isSubcommandOf("client"));
    }
    if (!deferred.isEmpty()) {
      List<Deferred> messages = List.copyOf(deferred);
      deferred.clear();
      deferredBytes = 0;
      messages.forEach(each -> send(each.tracker, each.keys, 0));
      deferredFlushes.forEach(each -> send(each, Reply::nil, 0));
      deferredFlushes.clear();
    }
  }

  /** Tracks the keys of a read-only command that the client has run. */
  public void read(ClientTracking tracker, CommandSpec spec, Arguments request) {
    if (!tracker.shouldTrackReads()) {
      return;
    }
    for (KeyArgument key : KeyPositions.of(spec, request)) {
      Name name = Name.of(request, key.index());
      Readers keyReaders = readers.computeIfAbsent(name, _ -> new Readers());
      long before = keyReaders.count() == 0 ? 0 : bytes(name, keyReaders);
      items += keyReaders.add(tracker.session.id(), trackers::containsKey);
      bytes += bytes(name, keyReaders) - before;
      if (bytes > limitBytes) {
        shrink();
      }
    }
    shrink();
  }

  private static long bytes(Name key, Readers keyReaders) {
    return BYTES_PER_KEY + key.bytes().length + keyReaders.bytes();
  }

  /** Invalidates a key that was changed or deleted. */
  public void modified(byte[] array, int offset, int length) {
    if (!active) {
      return;
    }
    Name key = Name.of(array, offset, length);
    ClientTracking writer = inRequest ? latest : null;
    if (writer == null) {
      broadcasts.modified(key);
    } else {
      broadcasts.modified(key, writer);
    }
    broadcasts.limitPending(maxPendingBytes());
    Readers keyReaders = readers.remove(key);
    if (keyReaders != null) {
      invalidate(key, keyReaders, writer);
    }
  }

  private void invalidate(Name key, Readers keyReaders, @Nullable ClientTracking writer) {
    items -= keyReaders.count();
    bytes -= bytes(key, keyReaders);
    keyReaders.forEach(id -> {
      ClientTracking tracker = trackers.get(id);
      boolean isOwnChange = tracker == writer && writer != null && writer.options.noLoop();
      if (tracker != null && !tracker.options.broadcast() && !isOwnChange) {
        send(
            tracker,
            reply -> {
              reply.array(1);
              reply.bulk(key.bytes());
            },
            key.bytes().length);
      }
    });
  }

  /**
   * Notifies all tracking clients that databases were flushed. The message has null in place of the
   * keys, which means that all keys are invalid.
   */
  public void flushed() {
    for (ClientTracking tracker : List.copyOf(trackers.values())) {
      send(tracker, Reply::nil, 0);
    }
    clearReaders();
  }

  private void clearReaders() {
    readers = new LinkedHashMap<>();
    bytes = 0;
    items = 0;
  }

  /**
   * Sends the invalidation messages that have been collected for clients in broadcast mode. Called
   * at the end of a batch of requests.
   */
  public void endBatch() {
    if (broadcasts.hasPending()) {
      broadcasts.send((tracker, keys) -> send(tracker, keys, 0));
    }
  }

  // Limits and statistics.

  /**
   * Sets the maximum number of tracked keys, or 0 for no limit. If more keys are tracked, the
   * oldest keys are dropped from the table and invalidated.
   */
  public void limit(long max) {
    limit = max;
    shrink();
  }

  /** Like {@link #limit}, but for the memory of the table. */
  public void limitBytes(long max) {
    limitBytes = max;
    shrink();
  }

  /** Returns the estimated memory of the table. */
  public long usedBytes() {
    return bytes;
  }

  /** Returns the limit for the keys that wait for the end of a request or batch. */
  private long maxPendingBytes() {
    return Math.max(MIN_PENDING_BYTES, limitBytes / 4);
  }

  /**
   * Drops the oldest keys from the table of tracked keys until the table is within its limit. The
   * clients that have read a dropped key receive an invalidation message.
   */
  private void shrink() {
    while ((limit > 0 && readers.size() > limit) || bytes > limitBytes) {
      Iterator<Map.Entry<Name, Readers>> oldest = readers.entrySet().iterator();
      Map.Entry<Name, Readers> evicted = oldest.next();
      oldest.remove();
      invalidate(evicted.getKey(), evicted.getValue(), null);
    }
  }

  /** Returns the number of clients with tracking enabled. */
  public int clients() {
    return trackers.size();
  }

  /** Returns the number of tracked keys. */
  public int keys() {
    return readers.size();
  }

  /** Returns the number of tracked (key, client) pairs. */
  public long items() {
    return items;
  }

  /** Returns the number of tracked prefixes. */
  public int prefixes() {
    return broadcasts.prefixes();
  }

  // Messages.

  private void send(ClientTracking tracker, Consumer<Reply> keys, int keyBytes) {
    long redirect = tracker.options.redirect();
    Session recipient = redirect == 0 ? tracker.session : sessions.byId(redirect);
    ClientTracking writer = inRequest ? latest : null;
    if (writer != null && (writer == tracker || writer.session == recipient)) {
      if (deferredBytes > maxPendingBytes()) {
        deferredFlushes.add(tracker);
      } else {
        deferred.add(new Deferred(tracker, keys));
        deferredBytes += BYTES_PER_KEY + keyBytes;
      }
      return;
    }
    if (recipient == null) {
      sendRedirectBroken(tracker);
      return;
    }
    Reply reply = recipient.outbox().reply();
    if (reply.resp3()) {
      reply.push(2);
      reply.bulk(INVALIDATE);
    } else if (redirect != 0 && recipient.isSubscribed()) {
      reply.push(3);
      reply.bulk(MESSAGE);
      reply.bulk(CHANNEL);
    } else {
      return;
    }
    keys.accept(reply);
    recipient.outbox().wrote();
  }

  private static void sendRedirectBroken(ClientTracking tracker) {
    tracker.redirectBroken = true;
    Reply reply = tracker.session.outbox().reply();
    if (reply.resp3()) {
      reply.push(2);
      reply.bulk(REDIRECT_BROKEN);
      reply.integer(tracker.options.redirect());
      tracker.session.outbox().wrote();
    }
  }
}
