package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Optional;

/**
 * A {@link TypedMachine} that knows the time and has timers. The timers are part of its state, so
 * they survive a failover or a restart.
 *
 * <p>The time comes from the log: each command carries the time of the node that received it, in
 * milliseconds, and the machine sees the latest of those times. It therefore never decreases. A
 * node whose clock differs by more than a minute from the median of the voters' clocks uses that
 * median, and rejects commands unless a majority of those clocks is within a minute of it. If the
 * log's time is ahead anyway, it advances at nine tenths of the real speed until the clocks have
 * caught up.
 *
 * @param <C> the commands, including those of timers
 * @param <R> the results
 */
public interface TimedMachine<C, R> extends TypedMachine<C, R> {

  /** A command that is due at a time. */
  record Timer<C>(Instant time, C command) {
    public Timer {
      requireNonNull(time, "the time of a timer must not be null");
      requireNonNull(command, "the command of a timer must not be null");
    }
  }

  /**
   * Changes the state and returns a result, under the rules of {@link TypedMachine#apply}.
   *
   * @param now the time of the log. A timer's command sees the time at which it was due, unless the
   *     log had already passed that time when the timer was set.
   */
  R apply(C command, Instant now);

  /**
   * Returns the earliest timer, without changing the state. This method runs after every command,
   * so it should not search the whole state.
   *
   * <p>Once the timer is due, the leader appends the time to the log, and every node applies the
   * timer's command there. Timers that are due also fire before any other command, up to 1,000 at
   * once. The command must remove its timer, so that this method returns another time or command
   * afterward. If the command does not, or throws, the node logs an error, and all timers wait for
   * a minute before the command is applied again.
   */
  Optional<Timer<C>> nextTimer();

  /** Applies a command at the time {@link Instant#EPOCH}. Nodes do not call this method. */
  @Override
  default R apply(C command) {
    return apply(command, Instant.EPOCH);
  }
}
