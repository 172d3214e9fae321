package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request whose reply has not left yet, or a message behind one. */
final class PendingRequest {

  /** The virtual node of a request that is meant for a node. */
  static final int NO_VNODE = -1;

  private static final byte[] NOTHING = new byte[0];

  enum State {
    /** It has not run, or may run again; it is sent when it is its client's oldest. */
    UNSENT,
    /** It is with a proxy client. */
    SENT,
    /** It waits for a key here. */
    BLOCKED,
    /** It has run here, and its reply waits for {@link #condition}. */
    AWAITING,
    /** It stands for the requests before it, and {@link #then} makes its reply of theirs. */
    MERGING,
    DONE
  }

  /** What a reply waits for. */
  interface Condition {

    /** Whether the wait is over; may change the reply or the state of the request. */
    boolean isMet(PendingRequest request);
  }

  State state;
  final int vnode;
  final long sinceMs;

  /** Run together, and answered by the reply to the last; empty where they cannot run again. */
  List<Arguments> requests = List.of();

  boolean writes;
  boolean blocks;

  /** Its {@code EXEC} follows so many {@code WATCH}. */
  int watches;

  /** Whether no later request of its client begins before its reply. */
  boolean exclusive;

  boolean isBehindExclusive;

  /** Whether its reply goes to no client. */
  boolean silent;

  /** The epoch that it was last meant for; it goes only to a later one where it has come back. */
  int epoch;

  boolean cameBack;

  /** Milliseconds that a blocking request has waited before it was made. */
  long waitedMs;

  /** The slot for {@code MOVED}, where its client wants that; else negative. */
  int slot = RequestSlots.NONE;

  /** All of its session that it depends on. */
  byte[] context = NOTHING;

  @Nullable Primary primary;
  @Nullable Condition condition;
  @Nullable Runnable then;
  long notBeforeMs;
  byte[] reply = NOTHING;

  /** What it counts for in its client's queue. */
  long bytes;

  PendingRequest(State state, int vnode, long sinceMs) {
    this.state = state;
    this.vnode = vnode;
    this.sinceMs = sinceMs;
  }

  void done(byte[] answer) {
    state = State.DONE;
    reply = answer;
  }

  void fail(CommandException error) {
    done(ClusterErrors.bytes(error));
  }

  /** It has not run in its epoch, and never will. */
  void comeBack() {
    state = State.UNSENT;
    cameBack = true;
  }
}
