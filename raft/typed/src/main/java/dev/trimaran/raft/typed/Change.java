package dev.trimaran.raft.typed;

/**
 * A change of a node's state, as a listener of {@link TypedNode#onChange} receives it.
 *
 * @param <M> the state machine
 * @param <C> its commands
 * @param <R> its results
 */
public sealed interface Change<M, C, R> {

  /**
   * A command has been applied. It may come from any node, or from a timer. Commands that have
   * thrown an exception or repeated an ID change nothing, and are not reported.
   *
   * @param index the position in the log, which is the same on every node. Timers have the index of
   *     the entry that made them due, so several commands can have the same index.
   */
  record Applied<M, C, R>(long index, C command, R result) implements Change<M, C, R> {}

  /**
   * Commands are missing: they preceded the subscription, the node has loaded a snapshot instead of
   * applying them, or the listener was too slow.
   *
   * @param state the listener's own copy of the state. It includes all missing commands, and none
   *     of the commands that the listener receives afterward.
   */
  record Gap<M, C, R>(M state) implements Change<M, C, R> {}
}
