package dev.trimaran.client.api;

import java.util.Optional;
import java.util.function.Consumer;

/** A lock whose holder, the leader, publishes a value such as its address. */
public interface Election {
  /** The work of a leader. */
  @FunctionalInterface
  interface Task {
    /** Leads until this method returns. The thread is interrupted if leadership is lost. */
    void run(LockHandle leadership) throws Exception;
  }

  /** This instance's participation in an election. */
  interface Candidate extends AutoCloseable {
    /** Returns whether this candidate leads. See {@link LockHandle#isHeld} for the limits. */
    boolean isLeader();

    /**
     * Stops campaigning. Unless the task itself calls this, interrupts a running task and waits for
     * it, up to the client's timeout. Leadership ends when the task returns.
     */
    @Override
    void close();
  }

  /** A running observation of the leader. */
  interface Observation extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Campaigns in the background, and runs the task each time that this candidate is elected. When
   * the task returns or throws, the candidate resigns, and campaigns again a second later. While
   * another namespace uses the name, the client's {@code health()} reports a problem.
   */
  Candidate campaign(String value, Task task);

  /** Returns the value of the current leader, from a linearizable read. */
  Optional<String> leader();

  /**
   * Reports the current leader's value and then its changes, in order, on a dedicated thread. Empty
   * means that there is no leader. A leader that is replaced quickly may be omitted.
   */
  Observation observe(Consumer<Optional<String>> listener);
}
