package dev.trimaran.cache.cluster.routing;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a client's reply queue: a request whose reply has not been sent yet, or a push
 * message that waits behind such a request.
 *
 * <pre>{@code
 *             +--- forwarded ---> SENT ------ reply ------+
 *             |                                           v
 * UNSENT -----+--- ran here ----> AWAITING -- condition -> DONE
 * RETURNED    |                      ^                    ^
 *             +--- blocked here -> BLOCKED                |
 *             +--- has parts ---> MERGING ----------------+
 *
 * SENT, BLOCKED, AWAITING -- the primary changed --> RETURNED
 * SENT -------------------- the link was lost ----> UNSENT
 * }</pre>
 *
 * A request goes back to {@code UNSENT} or {@code RETURNED} only if it has changed no data. A
 * request in any state can fail, which makes it {@code DONE}.
 */
final class PendingRequest {

  /** The shard of a request that is addressed to a node. */
  static final int NO_SHARD = -1;

  private static final byte[] NO_REPLY = new byte[0];

  /** In place of a reply that is in {@link #buffer}. */
  private static final byte[] BUFFERED = new byte[0];

  enum State {
    /** The request may be sent to the current primary. */
    UNSENT,
    /** The primary of {@link #epoch} will never answer, so the request waits for a later epoch. */
    RETURNED,
    /** The request is at a proxy client. */
    SENT,
    /** The request waits for a key on this node. */
    BLOCKED,
    /** The request has run on this node, and its reply waits for a {@link Condition}. */
    AWAITING,
    /** The request waits for the replies to its parts, which precede it in the queue. */
    MERGING,
    /** The reply is final. */
    DONE
  }

  /** Whether the request names a stream position that depends on when the request runs. */
  private enum Position {
    /** The request names no such position. */
    ABSOLUTE,
    /** The request contains {@code $}, and no primary has confirmed which ID that means. */
    RELATIVE,
    /** The client sent {@code $}, and {@link #replay} contains the ID that it meant. */
    RESOLVED
  }

  /** An event that a reply waits for. It is polled while the request is first in its queue. */
  interface Condition {

    /**
     * Returns whether the wait is over. In that case, the method has called {@link #release},
     * {@link #done}, {@link #fail} or {@link #interrupt}.
     */
    boolean isMet(PendingRequest request);
  }

  private int shard;
  private final long sinceMs;
  private final boolean writes;
  private State state = State.UNSENT;
  private Position position = Position.ABSOLUTE;

  /** Not null while the state is {@code SENT}. */
  private @Nullable Replay replay;

  /** Not null exactly while the state is {@code AWAITING} or {@code MERGING}. */
  private @Nullable Condition condition;

  /** The epoch in which the request was last sent or run. */
  private int epoch;

  private byte[] reply = NO_REPLY;
  private long chargedBytes;
  private long countedBytes;

  /** Holds a long reply, which shares its memory with equal replies to other clients. */
  private @Nullable Reply buffer;

  /** Whether the request was routed before the cluster was sharded, so that its shard is void. */
  private boolean unsharded;

  // Properties that are set once and never cleared.
  private boolean blocking;
  private boolean exclusive;
  private boolean silent;
  private boolean part;

  /**
   * Creates an unsent request.
   *
   * @param sinceMs the time from which the request's timeout is measured
   */
  PendingRequest(int shard, long sinceMs, boolean writes) {
    this.shard = shard;
    this.sinceMs = sinceMs;
    this.writes = writes;
  }

  State state() {
    return state;
  }

  boolean isDone() {
    return state == State.DONE;
  }

  /** Returns whether the request must still be sent, for the first time or again. */
  boolean needsSending() {
    return state == State.UNSENT || state == State.RETURNED;
  }

  /** Returns whether this is a blocking command that has no result yet. */
  boolean waitsForKey() {
    return blocking && state != State.AWAITING && state != State.DONE;
  }

  int shard() {
    return shard;
  }

  long sinceMs() {
    return sinceMs;
  }

  boolean writes() {
    return writes;
  }

  int epoch() {
    return epoch;
  }

  Replay replay() {
    return requireNonNull(replay);
  }

  byte[] reply() {
    Reply buffered = bufferedReply();
    return buffered == null ? reply : buffered.copy(0, buffered.length());
  }

  int replyLength() {
    Reply buffered = bufferedReply();
    return buffered == null ? reply.length : buffered.length();
  }

  /** Returns the reply if it is in a buffer, and otherwise null. */
  @Nullable Reply bufferedReply() {
    return reply == BUFFERED ? buffer : null;
  }

  /**
   * Takes over a buffer. Returns the value that represents it in {@link #await} and {@link #done}.
   */
  byte[] buffer(Reply contents) {
    closeBuffer();
    buffer = contents;
    return BUFFERED;
  }

  void closeBuffer() {
    if (buffer != null) {
      buffer.close();
      buffer = null;
    }
  }

  /** Returns the memory that the client must release from the budget. A buffer counts itself. */
  long countedBytes() {
    return countedBytes;
  }

  /** Keeps the reply of a part when it leaves the queue. The {@link Scatter} releases it. */
  void markPart() {
    part = true;
  }

  boolean isPart() {
    return part;
  }

  /** Returns the memory that this entry adds to its client's output buffer size. */
  long chargedBytes() {
    return chargedBytes;
  }

  boolean isExclusive() {
    return exclusive;
  }

  boolean isSilent() {
    return silent;
  }

  /** Returns whether the client sent {@code $} and {@link #replay} has an ID in its place. */
  boolean isResolved() {
    return position == Position.RESOLVED;
  }

  // Properties.

  /** Marks a command that may wait for a key. */
  void markBlocking() {
    blocking = true;
  }

  /** Prevents later requests of the client from starting before this request is answered. */
  void markExclusive() {
    exclusive = true;
  }

  /** Withholds the reply from the client. */
  void markSilent() {
    silent = true;
  }

  /** Marks a blocking {@code XREAD} that contains {@code $}. */
  void markRelative() {
    position = Position.RELATIVE;
  }

  void markUnsharded() {
    unsharded = shard != NO_SHARD;
  }

  boolean isUnsharded() {
    return unsharded;
  }

  /** Gives an {@linkplain #isUnsharded unsharded} request its new shard. */
  void moveTo(int newShard) {
    shard = newShard;
    unsharded = false;
  }

  void charge(long bytes, long counted) {
    countedBytes += counted;
    chargedBytes += bytes;
  }

  /** Keeps what is needed to send the request to a primary. */
  void keep(Replay requests) {
    replay = requests;
  }

  /** Replaces a request that contains {@code $} with one that contains the ID that it meant. */
  void resolve(Arguments absolute) {
    Checks.that(position == Position.RELATIVE, "a relative position is resolved only once");
    position = Position.RESOLVED;
    replay = replay == null ? null : replay.withRequest(absolute);
  }

  // Transitions.

  void sent(int inEpoch) {
    state = State.SENT;
    epoch = inEpoch;
  }

  /** The request has run on this node and waits for a key. */
  void blocked(int inEpoch) {
    state = State.BLOCKED;
    epoch = inEpoch;
    blocking = true;
    exclusive = true;
  }

  /** The request has run on this node, and {@code result} may be sent once a condition is met. */
  void await(int inEpoch, byte[] result, Condition until) {
    state = State.AWAITING;
    epoch = inEpoch;
    reply = result;
    condition = until;
  }

  /** The request waits for a condition, which supplies the reply. */
  void await(Condition until) {
    await(epoch, NO_REPLY, until);
  }

  /** The request has been split, and {@code merge} builds its reply from those of its parts. */
  void mergeWith(Condition merge) {
    state = State.MERGING;
    condition = merge;
  }

  /** Evaluates the condition that the request waits for, if there is one. */
  void poll() {
    if (condition != null) {
      condition.isMet(this);
    }
  }

  /** Makes the reply that was given to {@link #await} final. */
  void release() {
    done(reply);
  }

  void done(byte[] answer) {
    state = State.DONE;
    reply = answer;
    condition = null;
  }

  /**
   * Ends the request with an error. A request that was sent with {@code $} and has already run gets
   * an error that clients do not retry automatically, because a retry could skip entries.
   */
  void fail(CommandException error) {
    done(ClusterErrors.bytes(isResolved() ? StreamPositions.LOST : error));
  }

  /** The primary has returned the request, which can safely run in a later epoch. */
  void returned() {
    state = State.RETURNED;
    reply = NO_REPLY;
    condition = null;
  }

  /** The request may have run without changing data, and its epoch ended before it was answered. */
  void interrupt() {
    if (position == Position.RELATIVE) {
      fail(StreamPositions.LOST);
    } else {
      returned();
    }
  }

  /** The link was lost after the request was sent, so whether the request ran is unknown. */
  void linkLost() {
    Checks.that(state == State.SENT, "only a forwarded request can be lost with its link");
    if (writes || shard == NO_SHARD) {
      fail(ClusterErrors.UNSURE);
    } else if (position == Position.RELATIVE) {
      fail(StreamPositions.LOST);
    } else {
      state = State.UNSENT;
    }
  }

  void check() {
    Checks.that(
        (condition != null) == (state == State.AWAITING || state == State.MERGING),
        "a request has a condition exactly while it is awaiting or merging");
    Checks.that(state != State.SENT || replay != null, "a forwarded request can be sent again");
    Checks.that(
        state != State.BLOCKED || (exclusive && shard != NO_SHARD),
        "a blocked request is exclusive and belongs to a shard");
    Checks.that(!writes || position == Position.ABSOLUTE, "only reads have a relative position");
  }
}
