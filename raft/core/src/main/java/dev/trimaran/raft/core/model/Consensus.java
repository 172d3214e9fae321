package dev.trimaran.raft.core.model;

import java.util.List;
import java.util.Optional;

/**
 * The consensus algorithm of one node: either the production core or your own implementation. The
 * methods are called from one thread at a time.
 *
 * <p>The algorithm performs no I/O. Instead, {@link #step} returns effects, which describe the
 * actions to perform. The driver, which is the code that calls {@link #step}, must follow these
 * rules:
 *
 * <ul>
 *   <li>It executes effects in the order in which they are returned.
 *   <li>It responds to each {@link Effect.Persist}, in order, with an {@link Input.Persisted} once
 *       the data is durable. The algorithm itself is responsible for holding back messages that
 *       depend on the write.
 *   <li>It delivers {@link Effect.Send} on a best-effort basis.
 *   <li>It persists, sends and applies only what an effect requests.
 * </ul>
 */
public interface Consensus {

  /** Processes one input and returns the effects to execute. */
  List<Effect> step(Input input);

  /** Returns an immutable view of the current state. */
  View view();

  /**
   * Returns the state of the election timer, for display in traces. The result is empty if no timer
   * is running, as on a leader, or if the implementation does not report its timer. An
   * implementation that wraps another one should pass this call on.
   */
  default Optional<TimerView> electionTimer() {
    return Optional.empty();
  }

  /**
   * Begins to change the group's members, and returns the effects to execute, as {@link #step}
   * does. The change is complete when an {@link Effect.Apply} contains the configuration {@code
   * target}. If {@code target} is already the committed configuration, nothing is appended.
   *
   * <p>The default implementation rejects every change. An implementation that wraps another one
   * must pass this call on.
   *
   * @param seen the view on which the caller based its decision. The change is rejected if the term
   *     or the configuration has changed since.
   * @param target the voters and learners that the group should have; not a joint configuration
   * @throws MemberChangeException if the change is rejected, in which case the state is unchanged
   */
  default List<Effect> changeMembers(View seen, Configuration target) {
    throw new MemberChangeException(
        MemberChangeException.Reason.UNSUPPORTED,
        "the members cannot be changed, because this node runs a custom consensus implementation"
            + " without membership changes; run the built-in implementation on the leader");
  }
}
