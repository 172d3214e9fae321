package dev.trimaran.raft.core.session;

/** The result of looking up a command in the session table before it is applied. */
public sealed interface Lookup<R> {

  /** The command is new. The caller applies it and then calls {@link SessionTable#record}. */
  record Fresh<R>() implements Lookup<R> {}

  /** The command is a duplicate, and its first application produced {@code result}. */
  record Previous<R>(R result) implements Lookup<R> {}

  /**
   * The proposer is no longer waiting for the result. The caller neither applies the command nor
   * responds.
   */
  record Stale<R>() implements Lookup<R> {}

  /**
   * The session has reached its limit of unacknowledged results. The caller rejects the command.
   */
  record Full<R>() implements Lookup<R> {}
}
