package dev.trimaran.client.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** One attempt to send consecutive commands on a {@link Link}, and their replies. */
final class Exchange {

  /** The commands certainly had no effect if, and only if, the final state is {@code UNSENT}. */
  enum State {
    QUEUED,
    SENT,
    ANSWERED,
    UNSENT,
    UNANSWERED
  }

  final List<byte[]> commands;

  /** The caller may read this list only in the state {@code ANSWERED}. */
  final List<Object> replies;

  private final Thread caller = Thread.currentThread();
  private final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);

  Exchange(List<byte[]> commands) {
    this.commands = commands;
    replies = new ArrayList<>(commands.size());
  }

  long bytes() {
    long bytes = 0;
    for (byte[] command : commands) {
      bytes += command.length;
    }
    return bytes;
  }

  State state() {
    return Objects.requireNonNull(state.get());
  }

  boolean isOpen() {
    State now = state();
    return now == State.QUEUED || now == State.SENT;
  }

  /** Returns whether the commands may be sent. */
  boolean markSent() {
    return state.compareAndSet(State.QUEUED, State.SENT);
  }

  /** Returns whether the commands will never be sent. */
  boolean withdraw() {
    return state.compareAndSet(State.QUEUED, State.UNSENT);
  }

  /** Adds a reply, and returns whether it was the last. */
  boolean add(Object reply) {
    replies.add(reply);
    boolean isLast = replies.size() == commands.size();
    if (isLast && state.compareAndSet(State.SENT, State.ANSWERED)) {
      wake();
    }
    return isLast;
  }

  /** Ends the exchange if it is still open. */
  void abandon() {
    if (withdraw() || state.compareAndSet(State.SENT, State.UNANSWERED)) {
      wake();
    }
  }

  void wake() {
    if (!caller.equals(Thread.currentThread())) {
      LockSupport.unpark(caller);
    }
  }
}
