package dev.trimaran.base.memory;

import static dev.trimaran.base.memory.Purpose.Kind.DIRECT;
import static dev.trimaran.base.memory.Purpose.Kind.WORK;

import dev.trimaran.base.memory.Purpose.Kind;
import java.time.Duration;
import java.util.Set;

/** The timeouts and fractions that decide who waits, who is rejected and who is evicted. */
public final class Policy {

  /** How often timeouts and stalls are checked. */
  public static final Duration TICK = Duration.ofMillis(250);

  /**
   * How long a line of requests, or of replies that can be discarded, may stand still. It exceeds
   * the timeout of a stalled upload, so that a waiter gets what the upload held.
   */
  public static final Duration REQUEST_WAIT = Duration.ofSeconds(5);

  /** The same for other responses. It exceeds the timeout of every stall. */
  public static final Duration RESPONSE_WAIT = Duration.ofSeconds(25);

  /** How long slow clients can keep another call from sending a request of many messages. */
  public static final Duration UPLOAD_WAIT = Duration.ofMillis(500);

  /** The timeout of every stall while the node exceeds a limit. Replicated data cannot wait. */
  static final Duration EXCESS_STALL = Duration.ofSeconds(2);

  /** Where progress within a message is not visible, each MiB adds half a second. */
  private static final long NANOS_PER_UNSEEN_BYTE = 500;

  private Policy() {}

  /**
   * For how long a client may hold memory without progress while others need that kind of memory.
   */
  public enum Stall {
    /** A message or an HTTP body has stopped arriving. */
    UPLOAD(3, true, DIRECT),
    /** HTTP headers are incomplete. */
    HEADERS(3, true, WORK),
    /** The rest of a completed gRPC call is unread. */
    LAST_RESPONSE(4, true, WORK, DIRECT),
    /** An append is unfinished, or a page of events waits for its reader. */
    EVENTS(5, false, WORK),
    /** Events have been sent, and are unread. */
    SENT_EVENTS(5, false, DIRECT),
    /** A connection has unread replies or an incomplete frame. */
    CONNECTION(6, true, WORK, DIRECT),
    /** A gRPC call has no request, or requests that its service cannot take. */
    CALL(10, true, WORK, DIRECT),
    /** A response of the JSON gateway is unread. */
    JSON_RESPONSE(10, true, WORK, DIRECT),
    /** A watch, or another stream of the key-value store, is unread. */
    KV_STREAM(15, true, WORK, DIRECT);

    private final int seconds;
    private final boolean showsProgress;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    final Set<Kind> kinds;

    Stall(int seconds, boolean showsProgress, Kind... kinds) {
      this.seconds = seconds;
      this.showsProgress = showsProgress;
      this.kinds = Set.of(kinds);
    }

    public Duration timeout(long heldBytes) {
      return Duration.ofSeconds(seconds, showsProgress ? 0 : heldBytes * NANOS_PER_UNSEEN_BYTE);
    }
  }

  /** A fraction of a share. */
  public enum Part {
    // Of the planned share for work, or of that for direct memory:

    /** What large, small and essential reservations must leave free. */
    LARGE_MARGIN(3, 16),
    SMALL_MARGIN(2, 16),
    ESSENTIAL_MARGIN(1, 16),
    /** What each purpose gets whatever the others use, for ordinary and for essential requests. */
    GUARANTEED(1, 32),
    GUARANTEED_ESSENTIAL(3, 64),
    /** What stalled clients may keep together, because evicting them would not help. */
    STALLED(1, 16),
    /** What an eviction frees beyond the known need, for the requests that were rejected. */
    EVICTION_STEP(1, 8),

    // Of the planned share for work:

    /** Below this use, requests are not measured, and the cache's clients are not checked. */
    QUIET(1, 64),
    /** With this much free, an estimate can replace a reservation. */
    AMPLE(1, 4),
    /** Above this use by calls, streams and waiting calls leave room for short calls. */
    MANY_CALLS(1, 8),
    /** Half of the reserve for small reservations, or of that for essential reservations. */
    HALF_RESERVE(1, 32),
    /** What connections leave to their own requests and to other roles. */
    NOT_FOR_CONNECTIONS(1, 2),
    /** What watches and waiting calls keep when data takes its memory back. */
    KV_STREAMS(1, 4),
    KV_RESULTS(1, 8),
    KV_TOKENS(1, 32),
    EVENT_TABLE_RESERVE(1, 8),
    EVENT_PERMISSIONS(1, 48),
    CACHE_SPARE_BUFFERS(1, 16),
    CACHE_WRITE_BUFFERS(1, 4),
    RAFT_WINDOW(1, 16),
    RAFT_WRITE_BATCH(1, 80),

    // Of the current limit for work:

    /** The maximum for open calls, and for connections once there are many. */
    CALLS(1, 2),
    MIN_RAFT_LOG(1, 10),
    EVENT_INDEX_BACKLOG(1, 16),

    // Of what the holder's pool may have now:

    /** What idle connections of the cache, or idle persistent subscriptions, may have. */
    IDLE(3, 4),
    RAFT_LOG(1, 4),
    /** The same while a follower receives a snapshot, and will need the entries after it. */
    RAFT_LOG_FOR_FOLLOWER(2, 5),
    EVENT_PAGES(1, 3),
    EVENT_LINK_TARGETS(1, 4),
    EVENT_RESPONSES(1, 2),
    EVENTS_RECEIVED(1, 2),
    EVENT_WRITES(1, 3),
    EVENT_SUBSCRIBERS(1, 2),
    EVENT_TASKS(1, 3),
    EVENT_MESSAGES(1, 4),

    // Of the share for direct memory:

    /** Above this size, one reply of the key-value store may exceed the limit. */
    OVERSIZED_REPLY(1, 2),
    /** What other messages may use meanwhile. */
    BESIDE_OVERSIZED_REPLY(1, 8),
    /** What the waiting requests of one connection may have sent. */
    WAITING_INPUT(1, 4),
    CACHE_UNSENT_REPLIES(1, 32),

    // Of the heap:

    /** The log entries since the last snapshot. */
    RAFT_SNAPSHOT_TRIGGER(1, 16),
    /** The excess up to which the cache closes no small clients. */
    CACHE_TOLERATED_EXCESS(1, 32);

    private final int numerator;
    private final int denominator;

    Part(int numerator, int denominator) {
      this.numerator = numerator;
      this.denominator = denominator;
    }

    public long of(long bytes) {
      return bytes / denominator * numerator;
    }
  }
}
