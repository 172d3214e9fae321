package dev.trimaran.learn.parts;

import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Makes a command take effect once, however often a client's retries put it into the log (Raft
 * dissertation, section 6.3). Every node has its own instance, which is part of its state machine.
 * Your class needs a public constructor without parameters.
 */
public interface Sessions {

  /**
   * Handles a committed command. Commands arrive in log order.
   *
   * @param client the ID of the client, which may be any value
   * @param sequence the number of the client's command, from 1 upward. A retry repeats the number,
   *     and a client uses the next number only after it has received a result.
   * @param command executes the command and returns its result, which may be any value
   * @return the result for the client, or an empty value if the client has already sent a later
   *     command
   */
  OptionalLong apply(long client, long sequence, LongSupplier command);

  /** Returns the state of this instance, in a format of your choice, without changing it. */
  byte[] snapshot();

  /** Replaces the state of this instance with a {@link #snapshot}, possibly of another node. */
  void restore(byte[] snapshot);
}
